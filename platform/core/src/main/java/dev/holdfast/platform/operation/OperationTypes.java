package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.Operation;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operation types of one feature. A service declares one bean per feature and passes them all to its engine.
 *
 * @param handlers by operation type; each creates the handler for an operation that this replica has acquired
 */
public record OperationTypes(Map<String, Function<Operation, OperationHandler<?>>> handlers) {

    public OperationTypes {
        handlers = Map.copyOf(handlers);
    }

    /** Returns types that share one kind of handler. */
    public static OperationTypes of(Function<Operation, OperationHandler<?>> handler, String... types) {
        return new OperationTypes(Stream.of(types).collect(Collectors.toMap(type -> type, _ -> handler)));
    }
}
