package dev.holdfast.api.problem;

/**
 * A validation error for one field.
 *
 * @param field the path in the document, such as {@code nodes[2].address}, or the name of a parameter or header
 * @param message a human-readable description of the requirement
 */
public record FieldError(String field, String message) {}
