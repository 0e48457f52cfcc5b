package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.Operation;
import java.util.Map;
import java.util.function.Function;

/**
 * The operation types of one feature. A service declares one bean per feature and passes them all to its engine.
 *
 * @param handlers by operation type; each creates the handler for an operation that this replica has acquired
 */
public record OperationTypes(Map<String, Function<Operation, OperationHandler<?>>> handlers) {

    public OperationTypes {
        handlers = Map.copyOf(handlers);
    }
}
