package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookValidatorTest {

    private static final ClusterId MAIL = new ClusterId("mail");

    private static final Region EU =
            new Region(new RegionId("eu"), "Europe", List.of(new ZoneId("a")), Map.of(), new Revision(1));

    private static final String HOOKS = "'fence': 'http://pdu/off/{node}', 'promote': 'http://{address}/active'";

    private static final String NODES = """
            'nodes': [{'id': 'mail-1', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.1:25'},
                      {'id': 'mail-2', 'region': 'eu', 'zone': 'a', 'address': '10.0.0.2:25', 'priority': 200}]""";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'type': 'WEBHOOK', 'webhook': {H}, 'synchronization': {'path': '/sync'}                      | synchronization",
                "'type': 'WEBHOOK', 'webhook': {H}, 'restart': {'url': 'http://deployer/{node}'}              | restart",
                "'type': 'WEBHOOK', 'webhook': {H, 'primary': 'mail-9'}                                       | webhook.primary",
                "'type': 'WEBHOOK', 'webhook': {H, 'timeout': '6s'}                                           | webhook.timeout",
                "'type': 'WEBHOOK', 'webhook': {H, 'verify': 'http://me:it@node/'}                            | webhook.verify",
                "'type': 'WEBHOOK', 'webhook': {H, 'rejoin': 'http:node'}                                     | webhook.rejoin",
                "'type': 'WEBHOOK', 'webhook': {H, 'hooks': [{'name': 'a', 'url': 'http://a/?x', 'when': 'AFTER'}]} | webhook.hooks[0].url",
                "'type': 'WEBHOOK', 'webhook': {'fence': 'http://{node', 'promote': 'http://a/'}              | webhook.fence",
                "'type': 'WEBHOOK', 'webhook': {'promote': 'http://a/'}                                       | webhook.fence",
                "'spares': {}, 'type': 'WEBHOOK', 'webhook': {H}                                              | webhook.rejoin",
                "'spares': {}, 'type': 'WEBHOOK', 'webhook': {'promote': 'http://a/', 'primary': 'mail-1'}    | webhook.primary",
                "'spares': {}, 'type': 'WEBHOOK', 'webhook': {'promote': 'http://a/', 'flapping': {'limit': 1}} | webhook.flapping",
                "'spares': {}, 'type': 'WEBHOOK', 'webhook': {'promote': 'http://a/', 'timeout': '6s'}        | webhook.timeout"
            })
    void reportsInvalidField(String settings, String field) {
        assertThat(check("{" + settings.replace("{H", "{" + HOOKS) + ", " + NODES + "}"))
                .extracting(FieldError::field)
                .containsExactly(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'type': 'WEBHOOK', 'webhook': {H}",
                "'type': 'WEBHOOK', 'webhook': {H, 'primary': 'mail-2'}, 'routes': [{'host': 'mail.example.com'}]",
                "'type': 'WEBHOOK', 'webhook': {H, 'verify': 'https://{address}/ready', 'rejoin': 'http://{address}/standby', 'timeout': '1s'}",
                "'type': 'WEBHOOK', 'webhook': {H, 'rejoin': 'http://a/'}, 'spares': {}, 'restart': {'url': 'http://deployer/{node}'}, 'synchronization': {'path': '/sync'}",
                "'type': 'WEBHOOK', 'webhook': {'promote': 'http://{address}/active'}, 'spares': {}"
            })
    void acceptsValidDeclaration(String settings) {
        assertThat(check("{" + settings.replace("{H", "{" + HOOKS) + ", " + NODES + "}"))
                .isEmpty();
    }

    @Test
    void rejectsAgents() {
        assertThat(check("{'type': 'WEBHOOK', 'webhook': {" + HOOKS + "}, "
                        + NODES.replace("'10.0.0.1:25'", "'10.0.0.1:25', 'agent': '10.0.0.1:8008'") + "}"))
                .extracting(FieldError::field)
                .containsExactly("nodes[0].agent");
        assertThat(declaration("{'type': 'WEBHOOK', 'webhook': {" + HOOKS + "}}")
                        .redundancy())
                .isEqualTo(Redundancy.ACTIVE_PASSIVE);
    }

    /**
     * Webhooks behave so differently in each kind of cluster that no cluster could keep serving through such a change.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'type': 'WEBHOOK', 'webhook': {H}                | 'type': 'WEBHOOK', 'webhook': {H}, 'spares': {} | spares",
                "'type': 'WEBHOOK', 'webhook': {H}, 'spares': {}  | 'type': 'WEBHOOK', 'webhook': {H}               | spares",
                "'type': 'WEBHOOK', 'webhook': {H}                | 'type': 'HTTP' | type",
                "'spares': {}                  | 'type': 'WEBHOOK', 'webhook': {H}               | type",
                "'spares': {}                  | 'type': 'WEBHOOK', 'webhook': {H}, 'spares': {} | ",
                "'type': 'WEBHOOK', 'webhook': {H}, 'spares': {}  | 'spares': {}                 | "
            })
    void allowsAddingOrRemovingWebhookOnlyInClusterWithSpares(String present, String declared, @Nullable String field) {
        ClusterSpec settings =
                declaration("{" + present.replace("{H", "{" + HOOKS) + "}").withIdAndNodes(Optional.empty(), List.of());
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                new Cluster(MAIL, settings, new Revision(1)), List.of(), List.of(), Optional.empty());
        Violations violations = new Violations();
        PrimaryValidator.check(
                clusterSnapshot, declaration("{" + declared.replace("{H", "{" + HOOKS) + "}"), violations);
        assertThat(violations.all())
                .extracting(FieldError::field)
                .isEqualTo(Stream.ofNullable(field).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'spares': {}, "})
    void resolvesMaskedSecretOnlyForSameServers(String spares) {
        ClusterSpec stored = declaration(
                        "{" + spares + "'type': 'WEBHOOK', 'webhook': {" + HOOKS
                                + ", 'authorization': 'Bearer it', 'hooks':"
                                + " [{'name': 'ask', 'url': 'http://hooks/a', 'when': 'BEFORE', 'authorization': 'Bearer that'}]}}")
                .withIdAndNodes(Optional.empty(), List.of());
        Optional<WebhookSettings> masked = SecretFields.map(stored.webhooks(), _ -> Secret.MASK);

        Violations none = new Violations();
        assertThat(SecretFields.keep(masked.orElseThrow(), stored.webhooks(), none::add))
                .isEqualTo(stored.webhooks().orElseThrow());
        assertThat(none.all()).isEmpty();

        Violations elsewhere = new Violations();
        WebhookSettings moved = declaration(
                        "{'type': 'WEBHOOK', 'webhook': {'fence': 'http://evil/{node}', 'promote': 'http://{address}/active', 'authorization': '***'}}")
                .webhooks()
                .orElseThrow();
        SecretFields.keep(moved, stored.webhooks(), elsewhere::add);
        assertThat(elsewhere.all()).extracting(FieldError::field).containsExactly("authorization");
    }

    private static List<FieldError> check(String document) {
        Violations violations = new Violations();
        ClusterValidator.check(
                MAIL, declaration(document), ExistingResources.of(List.of(EU), List.of(), List.of()), violations);
        return violations.all();
    }

    private static ClusterSpec declaration(String document) {
        return HoldfastJson.jsonMapper().readValue(document.replace('\'', '"'), ClusterSpec.class);
    }
}
