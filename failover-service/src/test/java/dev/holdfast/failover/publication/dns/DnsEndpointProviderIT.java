package dev.holdfast.failover.publication.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublicationDecision;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/** Tests against a real BIND server. Each test uses its own cluster. */
@ExtendWith(BindAvailableCondition.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DnsEndpointProviderIT {

    @TempDir
    static Path directory;

    private BindServer bind;

    @BeforeAll
    void start() {
        bind = BindServer.start(directory);
    }

    @AfterAll
    void stop() {
        bind.close();
    }

    @Test
    void publishesPrimaryAndStandbysForIpv4AndIpv6() throws PublicationException {
        DnsEndpointProvider provider = provider("plain");
        DesiredEndpoints endpoints = endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432", "[fd00::3]:5432");

        assertThat(provider.read()).isEqualTo(emptyState());
        assertThat(provider.replace(emptyState(), endpoints)).isTrue();

        assertThat(bind.addresses("plain-rw.example.org.")).containsExactly("10.0.0.1");
        assertThat(bind.addresses("plain-ro.example.org.")).containsExactly("10.0.0.2", "fd00:0:0:0:0:0:0:3");
        assertThat(bind.ttl("plain-rw.example.org.")).isEqualTo(5);
        assertThat(bind.txtRecords("plain._holdfast.example.org."))
                .containsExactly(List.of(
                        "holdfast-epoch=1",
                        "holdfast-revision=10",
                        "name=plain-rw.example.org.",
                        "name=plain-ro.example.org."));
        assertThat(provider.read().content()).isEqualTo(provider.toContent(endpoints));
        assertThat(provider.read().version()).contains(new PublishedVersion(1, 10));
    }

    @Test
    void updateReplacesAllRecordsAndRemovesObsoleteNames() throws PublicationException {
        DnsEndpointProvider provider = provider("whole");
        provider.replace(emptyState(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        DnsEndpointProvider renamed = new DnsEndpointProvider(
                new ClusterId("whole"),
                new Publication.Dns(
                        DnsName.parse("example.org"),
                        Optional.of(DnsName.parse("new.example.org")),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(7)),
                bind.client(),
                () -> ClusterState.EMPTY);

        assertThat(renamed.replace(renamed.read(), endpoints(2, 20, "[fd00::2]:5432", "10.0.0.1:5432")))
                .isTrue();

        assertThat(bind.addresses("new.example.org.")).containsExactly("fd00:0:0:0:0:0:0:2");
        assertThat(bind.addresses("whole-rw.example.org.")).isEmpty();
        assertThat(bind.addresses("whole-ro.example.org.")).isEmpty();
    }

    @Test
    void rejectsUpdateBasedOnStaleState() throws PublicationException {
        DnsEndpointProvider provider = provider("contest");
        provider.replace(emptyState(), endpoints(7, 70, "10.0.0.7:5432"));
        PublishedState expected = provider.read();
        provider.replace(expected, endpoints(8, 80, "10.0.0.8:5432"));

        assertThat(provider.replace(emptyState(), endpoints(6, 60, "10.0.0.6:5432")))
                .isFalse();
        assertThat(provider.replace(expected, endpoints(7, 71, "10.0.0.7:5432")))
                .isFalse();
        assertThat(provider.withdraw(expected)).isFalse();

        assertThat(bind.addresses("contest-rw.example.org.")).containsExactly("10.0.0.8");
        assertThat(provider.read().version()).contains(new PublishedVersion(8, 80));
    }

    @Test
    void exactlyOneConcurrentUpdateSucceeds() throws Exception {
        PublishedState expected = provider("race").read();
        List<Callable<Boolean>> writers = IntStream.rangeClosed(1, 8)
                .<Callable<Boolean>>mapToObj(number ->
                        () -> provider("race").replace(expected, endpoints(number, number, "10.0.0." + number + ":1")))
                .toList();
        long succeeded = 0;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> writer : threads.invokeAll(writers)) {
                succeeded += writer.get() ? 1 : 0;
            }
        }

        assertThat(succeeded).isEqualTo(1);
        assertThat(bind.addresses("race-rw.example.org."))
                .containsExactly("10.0.0."
                        + provider("race").read().version().orElseThrow().epoch());
    }

    @Test
    void withdrawalRemovesOnlyOwnRecords() throws PublicationException {
        DnsEndpointProvider provider = provider("gone");
        provider.replace(emptyState(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        bind.updateExternally("example.org.", "gone-rw.example.org.", Type.TXT, "\"foreign\"");

        assertThat(provider.withdraw(provider.read())).isTrue();

        assertThat(provider.read()).isEqualTo(emptyState());
        assertThat(bind.addresses("gone-rw.example.org.")).isEmpty();
        assertThat(bind.txtRecords("gone-rw.example.org.")).containsExactly(List.of("foreign"));
    }

    @Test
    void removesUndeclaredNameWithoutAddressesFromOwnershipRecord() throws PublicationException {
        DesiredEndpoints primaryEndpoint = endpoints(1, 10, "10.0.0.1:5432");
        provider("lonely").replace(emptyState(), primaryEndpoint);
        DnsEndpointProvider without = provider("lonely", primaryOnly("lonely-rw"), ClusterState.EMPTY);

        assertThat(PublicationDecision.forDesired(
                        Optional.of(primaryEndpoint), without.toContent(primaryEndpoint), without.read()))
                .isEqualTo(new PublicationDecision.Replace());
        without.replace(without.read(), primaryEndpoint);

        assertThat(PublicationDecision.forDesired(
                        Optional.of(primaryEndpoint), without.toContent(primaryEndpoint), without.read()))
                .isEqualTo(new PublicationDecision.InEffect());
    }

    @Test
    void doesNotModifyNameTakenOverByAnotherCluster() throws PublicationException {
        DesiredEndpoints primaryEndpoint = endpoints(1, 10, "10.0.0.1:5432");
        provider("giver").replace(emptyState(), primaryEndpoint);
        Publication.Dns taken = primaryOnly("giver-ro");
        ClusterState state = stateWith("taker", taken);
        DnsEndpointProvider taker = provider("taker", taken, state);
        taker.replace(taker.read(), endpoints(1, 11, "10.0.0.9:5432"));

        DnsEndpointProvider giver = provider("giver", primaryOnly("giver-rw"), state);
        giver.replace(giver.read(), primaryEndpoint);
        assertThat(bind.addresses("giver-ro.example.org.")).containsExactly("10.0.0.9");

        // Simulates a replica that missed the redeclaration and saw only the deletion.
        DnsEndpointProvider former = provider("giver", declared("giver"), state);
        former.withdraw(former.read());
        assertThat(bind.addresses("giver-rw.example.org.")).isEmpty();
        assertThat(bind.addresses("giver-ro.example.org.")).containsExactly("10.0.0.9");
    }

    @Test
    void replacesConflictingCname() throws PublicationException {
        DnsEndpointProvider provider = provider("alias");
        bind.updateExternally("example.org.", "alias-rw.example.org.", Type.CNAME, "elsewhere.example.org.");

        assertThat(provider.replace(provider.read(), endpoints(1, 1, "10.0.0.1:5432")))
                .isTrue();

        assertThat(bind.addresses("alias-rw.example.org.")).containsExactly("10.0.0.1");
    }

    @Test
    void publishesAllNodesUnderOneNameWithoutPrimary() throws Exception {
        DnsEndpointProvider provider = new DnsEndpointProvider(
                new ClusterId("gateways"),
                new Publication.Dns(
                        DnsName.parse("example.org"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(DnsName.parse("www.example.org")),
                        Duration.ofSeconds(5)),
                bind.client(),
                () -> ClusterState.EMPTY);
        List<Endpoint> gateways = List.of(Endpoint.parse("10.1.0.1:8080"), Endpoint.parse("10.2.0.1:8080"));

        provider.replace(provider.read(), new DesiredEndpoints(new PublishedVersion(0, 1), Optional.empty(), gateways));
        assertThat(bind.addresses("www.example.org.")).containsExactlyInAnyOrder("10.1.0.1", "10.2.0.1");

        provider.replace(
                provider.read(),
                new DesiredEndpoints(new PublishedVersion(0, 2), Optional.empty(), gateways.subList(0, 1)));
        assertThat(bind.addresses("www.example.org.")).containsExactly("10.1.0.1");
        provider.withdraw(provider.read());
        assertThat(bind.addresses("www.example.org.")).isEmpty();
    }

    @Test
    void rejectsForeignTxtRecord() {
        bind.updateExternally("example.org.", "strange._holdfast.example.org.", Type.TXT, "\"v=spf1 -all\"");

        assertThatThrownBy(() -> provider("strange").read())
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("strange._holdfast.example.org.")
                .hasMessageContaining("remove it");
    }

    @Test
    void failsWithWrongSecretOrUnknownKey() {
        for (DnsClient client : List.of(bind.clientWithWrongSecret(), bind.clientWithUnknownKey())) {
            DnsEndpointProvider provider =
                    new DnsEndpointProvider(new ClusterId("key"), declared("key"), client, () -> ClusterState.EMPTY);

            assertThatThrownBy(provider::read)
                    .isInstanceOf(PublicationException.class)
                    .hasMessageContaining("DNS server 127.0.0.1:" + bind.port());
            assertThatThrownBy(() -> provider.replace(emptyState(), endpoints(1, 1, "10.0.0.1:5432")))
                    .isInstanceOf(PublicationException.class);
        }
        assertThat(bind.addresses("key-rw.example.org.")).isEmpty();
    }

    @Test
    void failsWhenServerDoesNotServeZone() {
        DnsEndpointProvider provider = new DnsEndpointProvider(
                new ClusterId("foreign"),
                new Publication.Dns(
                        DnsName.parse("example.com"),
                        Optional.of(DnsName.parse("rw.example.com")),
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofSeconds(5)),
                bind.client(),
                () -> ClusterState.EMPTY);

        assertThatThrownBy(provider::read).isInstanceOf(PublicationException.class);
        assertThatThrownBy(() -> provider.replace(emptyState(), endpoints(1, 1, "10.0.0.1:5432")))
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("rejected");
    }

    private DnsEndpointProvider provider(String cluster) {
        return new DnsEndpointProvider(
                new ClusterId(cluster), declared(cluster), bind.client(), () -> ClusterState.EMPTY);
    }

    private DnsEndpointProvider provider(String cluster, Publication.Dns declared, ClusterState state) {
        return new DnsEndpointProvider(new ClusterId(cluster), declared, bind.client(), () -> state);
    }

    private static ClusterState stateWith(String id, Publication.Dns dns) {
        Cluster plain = StoreFixtures.cluster(id);
        Cluster cluster = new Cluster(
                plain.id(),
                StoreFixtures.httpSpec(plain)
                        .with()
                        .publish(Optional.of(new Publication(Optional.of(dns), Optional.empty())))
                        .build(),
                plain.version());
        return new ClusterState(
                Revision.NONE,
                List.of(),
                Map.of(plain.id(), ClusterState.ClusterSnapshot.of(cluster, List.of(), List.of(), Optional.empty())));
    }

    private static Publication.Dns primaryOnly(String name) {
        return new Publication.Dns(
                DnsName.parse("example.org"),
                Optional.of(DnsName.parse(name + ".example.org")),
                Optional.empty(),
                Optional.empty(),
                Duration.ofSeconds(5));
    }

    private static Publication.Dns declared(String cluster) {
        return new Publication.Dns(
                DnsName.parse("example.org"),
                Optional.of(DnsName.parse(cluster + "-rw.example.org")),
                Optional.of(DnsName.parse(cluster + "-ro.example.org")),
                Optional.empty(),
                Duration.ofSeconds(5));
    }

    private static DesiredEndpoints endpoints(long epoch, long revision, String primary, String... standbys) {
        return new DesiredEndpoints(
                new PublishedVersion(epoch, revision),
                Endpoint.parse(primary),
                List.of(standbys).stream().map(Endpoint::parse).toList());
    }

    private static PublishedState emptyState() {
        return new PublishedState(Optional.empty(), new TreeMap<>(), Map.of());
    }
}
