package dev.holdfast.gateway.hints;

/**
 * The body of a hint to an observer.
 *
 * @param failures number of failed requests to the node since the last hint
 * @param lastFailure the kind of the last failure
 */
record NodeFailureHint(int failures, String lastFailure) {}
