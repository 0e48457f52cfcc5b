package dev.holdfast.api.access;

/** Defines the header with which a service identifies the user it acts for. */
public final class OnBehalfOf {

    /**
     * Contains the user name. Trusted only with the scope {@link Scope#SERVICE}, and never accepted from external
     * clients.
     */
    public static final String HEADER = "X-Holdfast-On-Behalf-Of";

    private OnBehalfOf() {}
}
