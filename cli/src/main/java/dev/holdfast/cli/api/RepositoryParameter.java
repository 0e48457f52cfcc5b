package dev.holdfast.cli.api;

/** One of the backup repositories of a cluster, as the API names it. */
public enum RepositoryParameter {
    FIRST,
    SECOND
}
