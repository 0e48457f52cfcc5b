package dev.holdfast.failover.publication.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.PublicationStep;
import dev.holdfast.failover.publication.plan.Stamp;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.StoreFixtures;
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

/** Names in a real BIND. Each test has a cluster of its own. */
@ExtendWith(NamedCondition.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DnsPlaceIT {

    @TempDir
    static Path directory;

    private Named named;

    @BeforeAll
    void start() {
        named = Named.start(directory);
    }

    @AfterAll
    void stop() {
        named.close();
    }

    @Test
    void theNamesLeadToThePrimaryAndToTheStandbysOfBothKinds() throws PublicationException {
        DnsPlace place = place("plain");
        Endpoints endpoints = endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432", "[fd00::3]:5432");

        assertThat(place.look()).isEqualTo(nothing());
        assertThat(place.replace(nothing(), endpoints)).isTrue();

        assertThat(named.addresses("plain-rw.example.org.")).containsExactly("10.0.0.1");
        assertThat(named.addresses("plain-ro.example.org.")).containsExactly("10.0.0.2", "fd00:0:0:0:0:0:0:3");
        assertThat(named.ttl("plain-rw.example.org.")).isEqualTo(5);
        assertThat(named.texts("plain._holdfast.example.org."))
                .containsExactly("\"holdfast-epoch=1\" \"holdfast-revision=10\" \"name=plain-rw.example.org.\""
                        + " \"name=plain-ro.example.org.\"");
        assertThat(place.look().content()).isEqualTo(place.content(endpoints));
        assertThat(place.look().stamp()).contains(new Stamp(1, 10));
    }

    @Test
    void oneUpdateReplacesAllAndTakesAwayWhatIsNoMore() throws PublicationException {
        DnsPlace place = place("whole");
        place.replace(nothing(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        DnsPlace renamed = new DnsPlace(
                new ClusterId("whole"),
                new Publication.Dns(
                        DnsName.parse("example.org"),
                        Optional.of(DnsName.parse("new.example.org")),
                        Optional.empty(),
                        Duration.ofSeconds(7)),
                named.server(),
                () -> ClusterState.EMPTY);

        assertThat(renamed.replace(renamed.look(), endpoints(2, 20, "[fd00::2]:5432", "10.0.0.1:5432")))
                .isTrue();

        assertThat(named.addresses("new.example.org.")).containsExactly("fd00:0:0:0:0:0:0:2");
        assertThat(named.addresses("whole-rw.example.org.")).isEmpty();
        assertThat(named.addresses("whole-ro.example.org.")).isEmpty();
    }

    @Test
    void whoeverHasNotSeenWhatStandsThereChangesNothing() throws PublicationException {
        DnsPlace place = place("contest");
        place.replace(nothing(), endpoints(7, 70, "10.0.0.7:5432"));
        Standing seen = place.look();
        place.replace(seen, endpoints(8, 80, "10.0.0.8:5432"));

        assertThat(place.replace(nothing(), endpoints(6, 60, "10.0.0.6:5432"))).isFalse();
        assertThat(place.replace(seen, endpoints(7, 71, "10.0.0.7:5432"))).isFalse();
        assertThat(place.withdraw(seen)).isFalse();

        assertThat(named.addresses("contest-rw.example.org.")).containsExactly("10.0.0.8");
        assertThat(place.look().stamp()).contains(new Stamp(8, 80));
    }

    @Test
    void ofManyAtOnceWhoSawTheSameExactlyOneGetsThrough() throws Exception {
        Standing seen = place("race").look();
        List<Callable<Boolean>> writers = IntStream.rangeClosed(1, 8)
                .<Callable<Boolean>>mapToObj(number ->
                        () -> place("race").replace(seen, endpoints(number, number, "10.0.0." + number + ":1")))
                .toList();
        long through = 0;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> writer : threads.invokeAll(writers)) {
                through += writer.get() ? 1 : 0;
            }
        }

        assertThat(through).isEqualTo(1);
        assertThat(named.addresses("race-rw.example.org."))
                .containsExactly(
                        "10.0.0." + place("race").look().stamp().orElseThrow().epoch());
    }

    @Test
    void whatIsWithdrawnIsGoneAndWhatOthersKeepThereStays() throws PublicationException {
        DnsPlace place = place("gone");
        place.replace(nothing(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        named.meddle("example.org.", "gone-rw.example.org.", Type.TXT, "\"somebody's\"");

        assertThat(place.withdraw(place.look())).isTrue();

        assertThat(place.look()).isEqualTo(nothing());
        assertThat(named.addresses("gone-rw.example.org.")).isEmpty();
        assertThat(named.texts("gone-rw.example.org.")).containsExactly("\"somebody's\"");
    }

    @Test
    void aNameThatIsGivenUpIsNotedNoMoreAlsoWhenItLedNowhere() throws PublicationException {
        Endpoints alone = endpoints(1, 10, "10.0.0.1:5432");
        place("lonely").replace(nothing(), alone);
        DnsPlace without = place("lonely", primaryOnly("lonely-rw"), ClusterState.EMPTY);

        assertThat(PublicationStep.towards(Optional.of(alone), without.content(alone), without.look()))
                .isEqualTo(new PublicationStep.Replace());
        without.replace(without.look(), alone);

        assertThat(PublicationStep.towards(Optional.of(alone), without.content(alone), without.look()))
                .isEqualTo(new PublicationStep.InForce());
    }

    @Test
    void aNameThatAnotherClusterHasNowIsLeftToIt() throws PublicationException {
        Endpoints alone = endpoints(1, 10, "10.0.0.1:5432");
        place("giver").replace(nothing(), alone);
        Publication.Dns taken = primaryOnly("giver-ro");
        ClusterState state = stateWith("taker", taken);
        DnsPlace taker = place("taker", taken, state);
        taker.replace(taker.look(), endpoints(1, 11, "10.0.0.9:5432"));

        DnsPlace giver = place("giver", primaryOnly("giver-rw"), state);
        giver.replace(giver.look(), alone);
        assertThat(named.addresses("giver-ro.example.org.")).containsExactly("10.0.0.9");

        // As who has heard of nothing but its end.
        DnsPlace former = place("giver", declared("giver"), state);
        former.withdraw(former.look());
        assertThat(named.addresses("giver-rw.example.org.")).isEmpty();
        assertThat(named.addresses("giver-ro.example.org.")).containsExactly("10.0.0.9");
    }

    @Test
    void anAliasThatStandsInTheWayIsReplaced() throws PublicationException {
        DnsPlace place = place("alias");
        named.meddle("example.org.", "alias-rw.example.org.", Type.CNAME, "elsewhere.example.org.");

        assertThat(place.replace(place.look(), endpoints(1, 1, "10.0.0.1:5432")))
                .isTrue();

        assertThat(named.addresses("alias-rw.example.org.")).containsExactly("10.0.0.1");
    }

    @Test
    void aClusterWithoutAPrimaryHasOneNameForAllItsNodes() throws Exception {
        DnsPlace place = new DnsPlace(
                new ClusterId("gateways"),
                new Publication.Dns(
                        DnsName.parse("example.org"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(DnsName.parse("www.example.org")),
                        Duration.ofSeconds(5)),
                named.server(),
                () -> ClusterState.EMPTY);
        List<Endpoint> gateways = List.of(Endpoint.parse("10.1.0.1:8080"), Endpoint.parse("10.2.0.1:8080"));

        place.replace(place.look(), new Endpoints(new Stamp(0, 1), Optional.empty(), gateways));
        assertThat(named.addresses("www.example.org.")).containsExactlyInAnyOrder("10.1.0.1", "10.2.0.1");

        place.replace(place.look(), new Endpoints(new Stamp(0, 2), Optional.empty(), gateways.subList(0, 1)));
        assertThat(named.addresses("www.example.org.")).containsExactly("10.1.0.1");
        place.withdraw(place.look());
        assertThat(named.addresses("www.example.org.")).isEmpty();
    }

    @Test
    void aNoteThatHoldfastDidNotWriteIsLeftAlone() {
        named.meddle("example.org.", "strange._holdfast.example.org.", Type.TXT, "\"v=spf1 -all\"");

        assertThatThrownBy(() -> place("strange").look())
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("strange._holdfast.example.org.")
                .hasMessageContaining("remove it");
    }

    @Test
    void aWrongSecretAndAnUnknownKeyAreRefusedAndSaySo() {
        for (DnsServer server : List.of(named.serverWithWrongSecret(), named.serverWithUnknownKey())) {
            DnsPlace place = new DnsPlace(new ClusterId("key"), declared("key"), server, () -> ClusterState.EMPTY);

            assertThatThrownBy(place::look)
                    .isInstanceOf(PublicationException.class)
                    .hasMessageContaining("the DNS server 127.0.0.1:" + named.port());
            assertThatThrownBy(() -> place.replace(nothing(), endpoints(1, 1, "10.0.0.1:5432")))
                    .isInstanceOf(PublicationException.class);
        }
        assertThat(named.addresses("key-rw.example.org.")).isEmpty();
    }

    @Test
    void aZoneThatTheServerDoesNotServeIsAFailure() {
        DnsPlace place = new DnsPlace(
                new ClusterId("foreign"),
                new Publication.Dns(
                        DnsName.parse("example.com"),
                        Optional.of(DnsName.parse("rw.example.com")),
                        Optional.empty(),
                        Duration.ofSeconds(5)),
                named.server(),
                () -> ClusterState.EMPTY);

        assertThatThrownBy(place::look).isInstanceOf(PublicationException.class);
        assertThatThrownBy(() -> place.replace(nothing(), endpoints(1, 1, "10.0.0.1:5432")))
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("refuses");
    }

    private DnsPlace place(String cluster) {
        return new DnsPlace(new ClusterId(cluster), declared(cluster), named.server(), () -> ClusterState.EMPTY);
    }

    private DnsPlace place(String cluster, Publication.Dns declared, ClusterState state) {
        return new DnsPlace(new ClusterId(cluster), declared, named.server(), () -> state);
    }

    private static ClusterState stateWith(String id, Publication.Dns dns) {
        Cluster plain = StoreFixtures.cluster(id);
        Cluster cluster = new Cluster(
                plain.id(),
                plain.settings()
                        .change()
                        .publish(Optional.of(new Publication(Optional.of(dns), Optional.empty())))
                        .build(),
                plain.version());
        return new ClusterState(
                Revision.NONE,
                List.of(),
                Map.of(plain.id(), ClusterState.Members.of(cluster, List.of(), List.of(), Optional.empty())));
    }

    private static Publication.Dns primaryOnly(String name) {
        return new Publication.Dns(
                DnsName.parse("example.org"),
                Optional.of(DnsName.parse(name + ".example.org")),
                Optional.empty(),
                Duration.ofSeconds(5));
    }

    private static Publication.Dns declared(String cluster) {
        return new Publication.Dns(
                DnsName.parse("example.org"),
                Optional.of(DnsName.parse(cluster + "-rw.example.org")),
                Optional.of(DnsName.parse(cluster + "-ro.example.org")),
                Duration.ofSeconds(5));
    }

    private static Endpoints endpoints(long epoch, long revision, String primary, String... standbys) {
        return new Endpoints(
                new Stamp(epoch, revision),
                Endpoint.parse(primary),
                List.of(standbys).stream().map(Endpoint::parse).toList());
    }

    private static Standing nothing() {
        return new Standing(Optional.empty(), new TreeMap<>(), Map.of());
    }
}
