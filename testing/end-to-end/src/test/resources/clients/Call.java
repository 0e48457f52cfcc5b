import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiResponse;

/** Calls the generated Java client. See GeneratedClient for the protocol. */
class Call {

    private final ApiClient client = new ApiClient();
    private final ObjectMapper json = client.getObjectMapper();
    private final List<Method> methods = new ArrayList<>();

    void main() throws Exception {
        client.updateBaseUri(System.getenv("HOLDFAST_SERVER"));
        client.setReadTimeout(Duration.ofSeconds(20));
        client.setRequestInterceptor(
                request -> request.header("Authorization", "Bearer " + System.getenv("HOLDFAST_TOKEN")));
        for (String source : new File("src/main/java/org/openapitools/client/api").list()) {
            Class<?> api = Class.forName("org.openapitools.client.api." + source.replace(".java", ""));
            methods.addAll(Arrays.asList(api.getMethods()));
        }
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            try {
                IO.println(json.writeValueAsString(call(json.readTree(line))));
            } catch (InvocationTargetException e) {
                IO.println(json.writeValueAsString(Map.of("error", e.getCause().toString())));
            }
        }
    }

    private JsonNode call(JsonNode request) throws Exception {
        Method method = methods.stream()
                .filter(each -> each.getName().equals(request.get("operation").asText() + "WithHttpInfo"))
                .min(Comparator.comparing(Method::getParameterCount))
                .orElseThrow();
        List<Object> arguments = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            boolean isBody = parameter
                    .getType()
                    .getSimpleName()
                    .equals(request.path("requestModel").asText());
            JsonNode value =
                    isBody ? request.get("body") : request.get("parameters").get(parameter.getName());
            arguments.add(value == null ? null : json.treeToValue(value, parameter.getType()));
        }
        Object api = method.getDeclaringClass().getConstructor(ApiClient.class).newInstance(client);
        ApiResponse<?> response = (ApiResponse<?>) method.invoke(api, arguments.toArray());
        Object body = response.getData() instanceof File file ? Files.readString(file.toPath()) : response.getData();
        return json.createObjectNode()
                .put(
                        "etag",
                        response.getHeaders().getOrDefault("ETag", List.of("")).getFirst())
                .putPOJO("body", body);
    }
}
