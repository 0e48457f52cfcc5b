package dev.holdfast.region.model.deployment;

import dev.holdfast.model.secret.Secret;
import java.util.Map;

/** The environment variables and resources with which the instances of a release start in one region. */
public record InstanceSettings(Map<String, Secret> environment, Resources resources) {

    static final InstanceSettings NONE = new InstanceSettings(Map.of(), Resources.NONE);

    public InstanceSettings {
        environment = Map.copyOf(environment);
    }
}
