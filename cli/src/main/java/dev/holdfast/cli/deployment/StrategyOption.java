package dev.holdfast.cli.deployment;

import static dev.holdfast.cli.output.Json.text;

import dev.holdfast.cli.api.ApiClient;
import dev.holdfast.cli.resource.ResourceKind;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The option that changes the strategy of one deployment. */
final class StrategyOption {

    @Option(
            names = "--strategy",
            paramLabel = "TYPE",
            converter = TypeConverter.class,
            description =
                    "rolling, blue-green or canary. The rest of the rollout plan is kept. Default: that of the plan.")
    private @Nullable String type;

    /** A plan in a request replaces the application's as a whole, so this copies it, with its waves and thresholds. */
    void applyTo(ObjectNode request, ApiClient api) {
        if (type == null) {
            return;
        }
        if (!request.hasNonNull("rollout")) {
            JsonNode application = api.get(ResourceKind.APPLICATION.path(text(request, "application")));
            request.set("rollout", application.at("/spec/rollout"));
        }
        ObjectNode strategy = DeployCommand.objectIn(DeployCommand.objectIn(request, "rollout"), "strategy");
        if (strategy.hasNonNull("type") && !text(strategy, "type").equals(type)) {
            strategy.remove("steps"); // Each type has its own default steps.
        }
        strategy.put("type", type);
    }

    static final class TypeConverter implements ITypeConverter<String> {

        @Override
        public String convert(String name) {
            String type = name.toUpperCase(Locale.ROOT).replace('-', '_');
            if (!List.of("ROLLING", "BLUE_GREEN", "CANARY").contains(type)) {
                throw new TypeConversionException("must be rolling, blue-green or canary (got " + name + ")");
            }
            return type;
        }
    }
}
