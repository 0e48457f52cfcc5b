package dev.holdfast.endtoend;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client that openapi-generator has generated from {@code docs/openapi.yaml}, running in its own process.
 *
 * <p>A program in {@code resources/clients} reads one call per line, as JSON. It converts the body to the client's model,
 * calls the operation's method, and prints the model that it returns. Every value therefore passes through generated code.
 */
final class GeneratedClient implements AutoCloseable {

    static final String INSTALL = "run .ci/install-api-tools DIRECTORY, and add DIRECTORY/bin to the PATH";

    private static final String GENERATE = """
            openapi-generator-cli generate -i docs/openapi.yaml -o "$CLIENT" \
            --global-property apiDocs=false,modelDocs=false,apiTests=false,modelTests=false\s""";

    /** No option affects which fields a client sends. */
    enum Language {
        JAVA(
                "Call.java",
                GENERATE + """
                        -g java --library native -p useJakartaEe=true
                        cd "$CLIENT"
                        "$JAVA_HOME/bin/javac" -proc:none -parameters -d compiled Call.java $(find src/main -name '*.java')""",
                "exec \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -cp \"compiled:$CLASSPATH\" Call"),
        TYPESCRIPT("call.js", GENERATE + """
                        -g typescript-fetch
                        cd "$CLIENT"
                        tsc --strict --target es2022 --module node16 --outDir compiled index.ts""", "exec node call.js");

        private final String program;
        private final String build;
        private final String run;

        Language(String program, String build, String run) {
            this.program = program;
            this.build = build;
            this.run = run;
        }
    }

    /**
     * The result of a call.
     *
     * @param etag the {@code ETag} header, or an empty string
     */
    record Response(String etag, JsonNode body) {}

    private final Process process;
    private final BufferedWriter calls;
    private final BufferedReader results;

    private GeneratedClient(Process process) {
        this.process = process;
        this.calls = process.outputWriter();
        this.results = process.inputReader();
    }

    /** Generates, compiles and starts a client. Skips the test if a tool is missing. */
    static GeneratedClient start(Language language, Path directory, ControlApi api)
            throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(
                "CLIENT", directory.toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "CLASSPATH", System.getProperty("java.class.path"));
        Shell shell = new Shell(environment);
        shell.require("command -v openapi-generator-cli && command -v tsc", INSTALL);
        try (InputStream program = GeneratedClient.class.getResourceAsStream("/clients/" + language.program)) {
            Files.copy(Objects.requireNonNull(program), directory.resolve(language.program));
        }
        shell.run(language.build);
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", language.run)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        builder.environment().putAll(api.commandEnvironment());
        return new GeneratedClient(builder.start());
    }

    /**
     * Calls an operation that has no request body.
     *
     * @param parameters values by their name in the client, such as {@code ifMatch}; others than the operation's are ignored
     * @throws IOException if the call fails
     */
    Response call(ApiOperation operation, Map<String, ?> parameters) throws IOException {
        return send(request(operation, parameters));
    }

    /** Calls an operation with a body. The client cannot omit a discriminator, so the default one is added. */
    Response call(ApiOperation operation, Map<String, ?> parameters, JsonNode body) throws IOException {
        JsonNode reference = operation.definition().at("/requestBody/content").findValue("schema");
        JsonNode schema = operation.resolve(reference);
        ObjectNode request = request(operation, parameters).put("requestModel", modelName(reference));
        ObjectNode fields = request.putObject("body");
        schema.optional("x-default-type")
                .ifPresent(type ->
                        fields.set(schema.at("/discriminator/propertyName").asString(), type));
        fields.setAll((ObjectNode) body);
        return send(request);
    }

    private static ObjectNode request(ApiOperation operation, Map<String, ?> parameters) {
        JsonNode response = operation.definition().at("/responses/200/content/application~1json/schema");
        return JsonMapper.shared()
                .createObjectNode()
                .put("operation", operation.id())
                .put("responseModel", modelName(response))
                .set("parameters", JsonMapper.shared().valueToTree(parameters));
    }

    private static String modelName(JsonNode schema) {
        return schema.path("$ref").asString("").replaceFirst(".*/", "");
    }

    private Response send(JsonNode request) throws IOException {
        calls.write(request + "\n");
        calls.flush();
        String line = results.readLine();
        if (line == null) {
            throw new IOException("the client exited during " + request);
        }
        JsonNode result = JsonMapper.shared().readTree(line);
        if (result.has("error")) {
            throw new IOException(request + " failed: " + result.path("error").asString());
        }
        return new Response(result.path("etag").asString(), result.path("body"));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
