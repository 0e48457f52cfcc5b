package dev.holdfast.region.request;

import org.springframework.http.MediaType;

/** The media types of declarations. */
public final class DocumentMediaTypes {

    public static final String JSON = MediaType.APPLICATION_JSON_VALUE;

    public static final String MERGE_PATCH = "application/merge-patch+json";

    public static final String YAML = MediaType.APPLICATION_YAML_VALUE;

    /** A legacy type from before {@link #YAML} was registered, like {@link #TEXT_YAML}. */
    public static final String X_YAML = "application/x-yaml";

    public static final String TEXT_YAML = "text/yaml";

    private DocumentMediaTypes() {}
}
