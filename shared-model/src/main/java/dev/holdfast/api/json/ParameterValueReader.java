package dev.holdfast.api.json;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;

/** Reads a boolean in PostgreSQL's spelling. Helm and other YAML 1.1 parsers turn an unquoted {@code on} into true. */
final class ParameterValueReader extends ValueDeserializer<String> {

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) {
        if (parser.currentToken().isBoolean()) {
            return parser.getBooleanValue() ? "on" : "off";
        }
        return context.readValue(parser, String.class);
    }
}
