package dev.holdfast.api.json;

import dev.holdfast.model.secret.Secret;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Writes JSON as a later version of Holdfast might: every record, at any depth, has a field that this one lacks. */
public final class LaterVersion {

    public static final String FIELD = "addedLater";

    public static final JsonMapper JSON = HoldfastJson.writingSecrets(HoldfastJson.tolerantMapper(), Secret::storedForm)
            .rebuild()
            .addModule(module())
            .build();

    private LaterVersion() {}

    /** Returns the module that adds the field. Maps are left alone, because their keys are data. */
    public static JacksonModule module() {
        return new SimpleModule("later-version").setSerializerModifier(new ValueSerializerModifier() {
            @Override
            public List<BeanPropertyWriter> changeProperties(
                    SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
                List<BeanPropertyWriter> all = new ArrayList<>(properties);
                if (!properties.isEmpty() && bean.getBeanClass().getName().startsWith("dev.holdfast.")) {
                    all.add(new AddedField(properties.getFirst()));
                }
                return all;
            }
        });
    }

    public static String write(Object value) {
        return JSON.writeValueAsString(value);
    }

    /** Returns how many objects of the JSON text have the added field. */
    public static int countFields(String json) {
        return JSON.readTree(json).findValues(FIELD).size();
    }

    private static final class AddedField extends BeanPropertyWriter {

        AddedField(BeanPropertyWriter template) {
            super(template, PropertyName.construct(FIELD));
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator generator, SerializationContext context) {
            generator.writeName(FIELD).writeRawValue("{\"items\": [1, {\"nested\": true}]}");
        }
    }
}
