package dev.holdfast.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretNotation;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The shared JSON and YAML configuration. Parsing is strict: unknown fields, duplicate keys, wrong types and trailing
 * text are errors. Durations use a short form ({@code 500ms}, {@code 2s}); ISO-8601 is also accepted. An absent or
 * null {@code Optional} field is read as empty. What another Holdfast process wrote is read with
 * {@link #tolerantMapper()} instead.
 */
public final class HoldfastJson {

    private HoldfastJson() {}

    public static JsonMapper jsonMapper() {
        return configure(JsonMapper.builder()).build();
    }

    /**
     * Returns a mapper for reports, responses and stored documents, which a later version may have written. It ignores
     * unknown fields. An unknown enum constant is read as the constant annotated with {@code @JsonEnumDefaultValue}, and
     * is an error if there is none. Never use it for user input or commands.
     */
    public static JsonMapper tolerantMapper() {
        return configure(JsonMapper.builder())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .build();
    }

    public static YAMLMapper yamlMapper() {
        return configure(YAMLMapper.builder(new AliasRejectingYamlFactory())).build();
    }

    /**
     * Returns a copy of the mapper that does not mask secrets.
     *
     * @param form returns the text to write, such as {@link Secret#storedForm}
     */
    public static JsonMapper writingSecrets(JsonMapper mapper, Function<Secret, String> form) {
        return mapper.rebuild()
                .addModule(new SimpleModule("holdfast-secret-writer")
                        .addSerializer(SecretNotation.class, new SecretWriter(form)))
                .build();
    }

    /** Enables strict parsing and registers the project's types on a mapper of any format. */
    public static <B extends MapperBuilder<?, B>> B configure(B builder) {
        return builder.addModule(durationModule())
                .addModule(new SimpleModule("holdfast-secrets").addDeserializer(Secret.class, new SecretReader()))
                .addMixIn(ClusterSpec.class, NoFallbackType.class)
                .addMixIn(PostgresClusterSpec.class, ParameterValues.class)
                .addHandler(new MissingTypeHandler())
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DeserializationFeature.USE_NULL_FOR_MISSING_REFERENCE_VALUES)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
                .changeDefaultPropertyInclusion(
                        inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_ABSENT));
    }

    private static SimpleModule durationModule() {
        return new SimpleModule("holdfast-durations")
                .addSerializer(Duration.class, new DurationWriter())
                .addDeserializer(Duration.class, new DurationReader());
    }

    private static final class SecretWriter extends StdSerializer<SecretNotation> {

        private final Function<Secret, String> form;

        SecretWriter(Function<Secret, String> form) {
            super(SecretNotation.class);
            this.form = form;
        }

        @Override
        public void serialize(SecretNotation value, JsonGenerator generator, SerializationContext context) {
            context.writeValue(generator, value.toNotation(form));
        }
    }

    /** Accepts what a string accepts, such as an unquoted number in YAML. */
    private static final class SecretReader extends StdDeserializer<Secret> {

        SecretReader() {
            super(Secret.class);
        }

        @Override
        public Secret deserialize(JsonParser parser, DeserializationContext context) {
            return Secret.of(context.readValue(parser, String.class));
        }
    }

    /** The model does not depend on Jackson's implementation, so it cannot name a reader itself. */
    interface ParameterValues {
        @JsonDeserialize(contentUsing = ParameterValueReader.class)
        Map<String, String> parameters();
    }

    /** Jackson would also use the default subtype for an unknown type, and so read it as a different kind. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface NoFallbackType {}

    /** Uses the default subtype only for a document that names no type. */
    private static final class MissingTypeHandler extends DeserializationProblemHandler {
        @Override
        public @Nullable JavaType handleMissingTypeId(
                DeserializationContext context, JavaType base, TypeIdResolver resolver, String message) {
            JsonTypeInfo info = base.getRawClass().getAnnotation(JsonTypeInfo.class);
            return info == null || info.defaultImpl() == JsonTypeInfo.class
                    ? null
                    : context.constructType(info.defaultImpl());
        }
    }

    private static final class DurationWriter extends StdSerializer<Duration> {

        DurationWriter() {
            super(Duration.class);
        }

        @Override
        public void serialize(Duration value, JsonGenerator generator, SerializationContext context) {
            generator.writeString(format(value));
        }

        private static String format(Duration value) {
            long millis = value.toMillis();
            if (!Duration.ofMillis(millis).equals(value)) {
                return value.toString();
            }
            return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
        }
    }

    private static final class DurationReader extends StdDeserializer<Duration> {

        DurationReader() {
            super(Duration.class);
        }

        @Override
        public Duration deserialize(JsonParser parser, DeserializationContext context) {
            String text = parser.getString();
            if (parser.currentToken().isScalarValue() && !parser.currentToken().isNumeric()) {
                try {
                    return DurationStyle.detectAndParse(text);
                } catch (IllegalArgumentException | ArithmeticException e) {
                    // Fall through to the error that explains the duration format.
                }
            }
            throw context.weirdStringException(
                    text,
                    Duration.class,
                    "a duration must be a number and a unit, such as \"500ms\", \"2s\" or \"5m\"");
        }
    }
}
