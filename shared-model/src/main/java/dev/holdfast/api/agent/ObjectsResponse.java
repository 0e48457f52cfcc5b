package dev.holdfast.api.agent;

import java.util.List;
import java.util.Optional;

/**
 * The result of an {@link ObjectsRequest}. The request is in effect if nothing is pending and there are no errors. No
 * text contains a password.
 *
 * @param pending why the request could not be completed yet, such as a server that is not running
 * @param changes what this request changed, such as {@code created role shop}
 * @param errors the objects that failed, each as its field in the declaration and PostgreSQL's error
 * @param rejected whether an error is one that new parameters or binaries cannot resolve
 */
public record ObjectsResponse(Optional<String> pending, List<String> changes, List<String> errors, boolean rejected) {

    /** The start of each error that concerns the {@code pg_hba.conf} records. */
    public static final String HBA = "hba";

    public ObjectsResponse {
        changes = List.copyOf(changes);
        errors = List.copyOf(errors);
    }

    /** Returns the response of a node that has done nothing. */
    public static ObjectsResponse notYet(String reason) {
        return new ObjectsResponse(Optional.of(reason), List.of(), List.of(), false);
    }
}
