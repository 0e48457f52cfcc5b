package dev.holdfast.platform.client;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.version.Since;
import dev.holdfast.api.version.Version;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.RestClientException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Converts the JSON that is exchanged with a Holdfast process of any version (ADR 59). A response may have unknown
 * fields. A request omits the {@link Since} fields that the peer does not support.
 */
final class PeerJsonConverter extends JacksonJsonHttpMessageConverter {

    private static final JsonMapper MASKING = HoldfastJson.tolerantMapper()
            .rebuild()
            .addModule(new SimpleModule("holdfast-since").setSerializerModifier(new SinceModifier()))
            .build();

    private static final JsonMapper REVEALING = HoldfastJson.writingSecrets(MASKING, Secret::reveal);

    private final Peer peer;
    private final Optional<SecretFiles> secrets;

    /** @param secrets empty to send masks instead of secrets */
    PeerJsonConverter(Peer peer, Optional<SecretFiles> secrets) {
        super(secrets.isPresent() ? REVEALING : MASKING);
        this.peer = peer;
        this.secrets = secrets;
    }

    @Override
    protected void writeInternal(
            Object body, ResolvableType type, HttpOutputMessage request, @Nullable Map<String, Object> hints)
            throws IOException {
        try {
            super.writeInternal(secrets.map(files -> files.resolve(body)).orElse(body), type, request, hints);
        } catch (SecretFileException e) {
            throw new RestClientException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    protected ObjectWriter customizeWriter(
            ObjectWriter writer, @Nullable JavaType type, @Nullable MediaType contentType) {
        return peer.version()
                .map(version -> writer.withAttribute(Version.class, version))
                .orElse(writer);
    }

    private static final class SinceModifier extends ValueSerializerModifier {

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
            List<BeanPropertyWriter> changed = new ArrayList<>();
            for (BeanPropertyWriter property : properties) {
                Since since = property.getAnnotation(Since.class);
                changed.add(since == null ? property : new SinceWriter(property, new Version(since.value())));
            }
            return changed;
        }
    }

    private static final class SinceWriter extends BeanPropertyWriter {

        private final Version since;

        SinceWriter(BeanPropertyWriter property, Version since) {
            super(property);
            this.since = since;
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context)
                throws Exception {
            if (context.getAttribute(Version.class) instanceof Version receiver && receiver.isAtLeast(since)) {
                super.serializeAsProperty(bean, generator, context);
            }
        }
    }
}
