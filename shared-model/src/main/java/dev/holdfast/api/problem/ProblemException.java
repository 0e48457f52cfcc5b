package dev.holdfast.api.problem;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * Fails a request with a problem response. If thrown inside a store transaction, it also rolls the transaction back.
 */
public class ProblemException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient ProblemType code;

    private final transient List<FieldError> errors;

    private final transient Optional<Rejection.Code> rejection;

    public ProblemException(ProblemType code, String detail) {
        this(code, detail, List.of());
    }

    public ProblemException(ProblemType code, String detail, List<FieldError> errors) {
        this(code, detail, errors, Optional.empty());
    }

    private ProblemException(
            ProblemType code, String detail, List<FieldError> errors, Optional<Rejection.Code> rejection) {
        super(detail);
        this.code = code;
        this.errors = List.copyOf(errors);
        this.rejection = rejection;
    }

    /** Creates the problem for a request that the state of the primary does not allow. */
    public static ProblemException rejected(Rejection rejection) {
        return new ProblemException(
                ProblemCode.FAILOVER_REJECTED, rejection.reason() + ".", List.of(), Optional.of(rejection.code()));
    }

    /** Returns a {@code node-not-found} problem. */
    public static ProblemException notFound(NodeId node) {
        return new ProblemException(ProblemCode.NODE_NOT_FOUND, "Node " + node + " does not exist.");
    }

    /** Returns a {@code cluster-not-found} problem. */
    public static ProblemException notFound(ClusterId cluster) {
        return new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "Cluster " + cluster + " does not exist.");
    }

    /** Creates a problem for one field. The message is also used as the detail. */
    public static ProblemException ofField(ProblemType code, String field, String message) {
        return new ProblemException(code, field + ": " + message, List.of(new FieldError(field, message)));
    }

    public ProblemType code() {
        return code;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    public List<FieldError> errors() {
        return errors;
    }

    /** Returns the rejection code, if the state of the primary caused the problem. */
    public Optional<Rejection.Code> rejectionCode() {
        return rejection;
    }
}
