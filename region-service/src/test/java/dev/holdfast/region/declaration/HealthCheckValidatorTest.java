package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthCheckValidatorTest {

    private static final Region EU =
            new Region(new RegionId("eu"), "Europe", List.of(new ZoneId("a")), Map.of(), Revision.NONE);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {'type': 'TCP', 'http': {}}                                              | check.http            | applies only to check types HTTP and HTTPS; remove it
                    {'tcp': {'expect': 'x'}}                                                 | check.tcp             | applies only to check types TCP and TLS
                    {'grpc': {}}                                                             | check.grpc            | applies only to check type GRPC
                    {'redis': {}}                                                            | check.redis           | applies only to check type REDIS
                    {'dns': {'name': 'a.b'}}                                                 | check.dns             | applies only to check type DNS
                    {'type': 'DNS'}                                                          | check.dns             | is required for check type DNS
                    {'certificate': {}}                                                      | check.certificate     | applies only to TLS checks
                    {'type': 'GRPC', 'certificate': {}}                                      | check.certificate     | applies only to TLS checks
                    {'type': 'TCP', 'authorization': 'x'}                                    | check.authorization   | applies only to check types HTTP, HTTPS and REDIS
                    {'expectedStatus': '200,302-301'}                                        | check.expectedStatus  | must list the lower status first
                    {'serverName': 'shop.example.com'}                                       | check.serverName      | applies only to TLS checks
                    {'type': 'TCP', 'path': '/up'}                                           | check.path            | applies only to check types HTTP and HTTPS
                    {'tlsVerify': false}                                                     | check.tlsVerify       | applies only to TLS checks
                    {'postgresql': {'user': 'm'}}                                            | check.postgresql      | applies only to check type POSTGRESQL
                    {'type': 'POSTGRESQL', 'authorization': 'x'}                             | check.authorization   | and to check.postgresql
                    {'type': 'POSTGRESQL', 'postgresql': {'user': 'm', 'expected': 't'}}     | check.postgresql.query      | is required when expected is set
                    {'type': 'POSTGRESQL', 'postgresql': {'user': 'm', 'role': 'PRIMARY', 'maximumLag': 0}} | check.postgresql.maximumLag | applies only to standbys
                    {'type': 'TCP', 'tcp': {'send': 'x'}}                                    | check.tcp.expect      | is required when send is set
                    {'degradedAfter': '600ms'}                                               | check.degradedAfter   | must not be longer than timeout
                    {'http': {'method': 'HEAD', 'expectedText': 'x'}}                        | check.http.method     | must not be HEAD
                    {'http': {'headers': {'authorization': 'x'}}}                            | check.http.headers.authorization  | use check.authorization instead
                    {'http': {'headers': {'Content-Length': '1'}}}                           | check.http.headers.Content-Length | is set by the observers
                    {'http': {'expectedPattern': '(?=x)'}}                                   | check.http.expectedPattern | must be a valid RE2 regular expression
                    {'http': {'expectedPattern': '((a{100}){100}){100}'}}                    | check.http.expectedPattern | has too many repetitions
                    {'http': {'expectedJson': {'$..status': 'UP'}}}                          | check.http.expectedJson    | must select a single value
                    {'http': {'expectedJson': {'$.a[?(@.b =~ /(x+)+y/)]': 'UP'}}}            | check.http.expectedJson    | must select a single value
                    {'http': {'expectedJson': {'$.[': 'UP'}}}                                | check.http.expectedJson    | must be a valid JSONPath, such as $.status
                    {'regions': {'us': {}}}                                                  | check.regions.us            | region us is not declared
                    {'regions': {'eu': {'timeout': '2s'}}}                                   | check.regions.eu.timeout    | must not be longer than interval
                    {'fastInterval': '1s', 'regions': {'eu': {'interval': '600ms'}}}         | check.regions.eu.fastInterval | must not be longer than interval
                    {'type': 'TLS', 'certificate': {'degradedBefore': '1d', 'failedBefore': '2d'}} | check.certificate.failedBefore | must not be longer than degradedBefore
                    """)
    void rejectsInvalidCheck(String check, String field, String message) {
        assertThat(validate(check)).singleElement().satisfies(error -> {
            assertThat(error.field()).isEqualTo(field);
            assertThat(error.message()).contains(message);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type': 'GRPC', 'grpc': {'tls': true}, 'certificate': {'failedBefore': '1d'}}",
                "{'type': 'REDIS', 'authorization': 'pass', 'redis': {'role': 'REPLICA'}}",
                "{'type': 'POSTGRESQL', 'authorization': 'pass', 'postgresql': {'user': 'monitor', 'role': 'STANDBY', 'maximumLag': 0, 'query': 'SELECT 1', 'expected': '1'}}",
                "{'type': 'DNS', 'dns': {'name': '_sip._udp.example.com.', 'recordType': 'SRV'}}",
                "{'expectedStatus': '200, 301-302,404'}",
                "{'interval': '400ms', 'timeout': '300ms', 'regions': {'eu': {'interval': '2s', 'timeout': '1s'}}}",
                "{'type': 'TLS', 'tcp': {'expect': '220 '}, 'serverName': 'mail.example.com'}",
                "{'http': {'expectedJson': {'$.a[0].b': '1', '$[\\\"x y\\\"]': 'z'}, 'headers': {'Host': 'a'}}}"
            })
    void acceptsValidCheck(String check) {
        assertThat(validate(check)).isEmpty();
    }

    @Test
    void acceptsDocumentedExample() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "reference/clusters.md"));
        int begin = document.indexOf("```yaml\ncheck:") + "```yaml\n".length();
        ClusterSpec declared = HoldfastJson.yamlMapper()
                .readValue(document.substring(begin, document.indexOf("```", begin)), ClusterSpec.class);

        assertThat(validate(declared.check())).isEmpty();
        assertThat(declared.check().http().orElseThrow().expectedJson()).containsEntry("$.status", "UP");
    }

    private static List<FieldError> validate(String check) {
        return validate(declaration(check).check());
    }

    private static List<FieldError> validate(HealthCheck check) {
        Violations violations = new Violations();
        HealthCheckValidator.check(check, ExistingResources.of(List.of(EU), List.of(), List.of()), violations);
        return violations.all();
    }

    private static ClusterSpec declaration(String check) {
        return HoldfastJson.jsonMapper().readValue(("{'check': " + check + "}").replace('\'', '"'), ClusterSpec.class);
    }
}
