package dev.holdfast.api.problem;

/**
 * A validation error for one field.
 *
 * @param field field path such as {@code nodes[2].address}, or the name of a parameter or header
 * @param message rule that the value violates
 */
public record FieldError(String field, String message) {}
