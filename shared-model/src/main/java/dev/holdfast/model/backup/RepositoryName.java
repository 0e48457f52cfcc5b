package dev.holdfast.model.backup;

/** Identifies one of the repositories of a cluster. */
public enum RepositoryName {
    FIRST("repository"),
    SECOND("secondRepository");

    private final String field;

    RepositoryName(String field) {
        this.field = field;
    }

    /** Returns the field of {@code backup} that declares this repository. */
    public String field() {
        return field;
    }
}
