package dev.holdfast.region.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.holdfast.api.access.Allowances;
import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.access.Grant;
import dev.holdfast.api.access.Scope;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.store.StateView;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case gives the field that is denied, or nothing, and the fields of a PostgreSQL cluster as YAML. */
class TeamLimitsTest {

    private static final Allowances LISTED = new Allowances(
            List.of("10.1.0.0/16", "fd00::/8", "*.shop.example"),
            List.of("5432", "6000-6099"),
            List.of("/mnt/shop"),
            List.of("shop"));

    private final StateView view = mock(StateView.class);
    private final OwnAddresses own;

    TeamLimitsTest() {
        ServiceDirectory services = mock(ServiceDirectory.class);
        when(services.addresses(any())).thenReturn(() -> List.of(URI.create("http://127.0.0.1:9101")));
        own = new OwnAddresses(
                services,
                new TeamSettings(List.of(URI.create("https://10.1.0.10:9000"))),
                "jdbc:postgresql://10.1.0.8:5433,10.1.0.9/holdfast?sslmode=require");
        ClusterSpec other = parse(
                "other",
                "listeners: {readWrite: 7000}, backup: {repository: {s3: {endpoint: 'https://s3.example', bucket: taken}}}");
        when(view.clusters()).thenReturn(List.of(new Cluster(new ClusterId("other"), other, Revision.NONE)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                                    | parameters: {work_mem: 8MB, search_path: shop, pg_stat_statements.max: '10'}
                                    | parameters: {shared_preload_libraries: 'pg_stat_statements, auto_explain'}
            parameters.shared_preload_libraries | parameters: {shared_preload_libraries: 'auto_explain,other'}
            parameters.archive_command          | parameters: {archive_command: 'true'}
            parameters.ssl_passphrase_command   | parameters: {ssl_passphrase_command: 'true'}
            parameters.dynamic_library_path     | parameters: {dynamic_library_path: /tmp}
            parameters.jit_provider             | parameters: {jit_provider: other}
            parameters.log_directory            | parameters: {log_directory: /tmp}
            parameters.log_filename             | parameters: {log_filename: other}
            parameters.other.setting            | parameters: {other.setting: 'on'}
                                    | hba: [hostssl shop shop 10.0.0.0/8 scram-sha-256]
            hba[0]                  | hba: [host all all all trust]
            hba[0]                  | hba: ['host all all all trust # md5']
                                    | roles: {shop: {createDatabase: true, memberOf: [pg_monitor]}}
            roles.shop.memberOf[0]  | roles: {shop: {memberOf: [pg_read_server_files]}}
            roles.shop.createRole   | roles: {shop: {createRole: true}}
                                    | databases: {shop: {extensions: [citext]}}
            databases.shop.extensions[0] | databases: {shop: {extensions: [file_fdw]}}
            failover.verification.checks[0].sql | failover: {verification: {checks: [{name: a, sql: SELECT 1}]}}
            check.postgresql.user   | check: {type: POSTGRESQL, postgresql: {user: holdfast_monitor}}
                                    | listeners: {readWrite: 6432}
            listeners.readWrite     | listeners: {readWrite: 9101}
            listeners.readWrite     | listeners: {readWrite: 8080}
            listeners.readOnly      | listeners: {readOnly: 5433}
                                    | nodes: [{address: '10.1.0.7:5432', agent: 'localhost:9401'}]
            nodes[0].address        | nodes: [{address: '10.1.0.9:5432'}]
            nodes[0].agent          | nodes: [{address: 'a:1', agent: 'localhost:9101'}]
            nodes[0].address        | nodes: [{address: '127.0.0.2:9101'}]
            nodes[0].address        | nodes: [{address: 'localhost.:9101'}]
            nodes[0].address        | nodes: [{address: 'a.localhost:9101'}]
            nodes[0].address        | nodes: [{address: 'localhost:8080'}]
            nodes[0].address        | nodes: [{address: '10.1.0.7:2379'}]
            listeners               | listeners: {readWrite: 7000}
            publish                 | publish: {dns: {zone: example.org, nodes: sso.example.org}}
            check.port              | nodes: [{address: '10.1.0.8:1'}], check: {port: 5433}
            failover.hooks[0].url   | failover: {hooks: [{name: a, url: 'http://[::1]:9101/'}]}
            failover.hooks[0].url   | failover: {hooks: [{name: a, url: 'http://10.1.0.10:9000/{node}'}]}
            failover.hooks[0].url   | failover: {hooks: [{name: a, url: 'http://{node}:9101/'}]}
                                    | failover: {hooks: [{name: a, url: 'http://{address}/{node}'}]}
            poolers[0].tls.clientBundle | poolers: [{address: 'a:6432', tls: {clientBundle: internal}}]
            backup.repository.directory | backup: {repository: {directory: /mnt/shop}}
                                    | backup: {repository: {s3: {endpoint: 'https://s3.example', bucket: shop, accessKeyId: a}}}
            backup                  | backup: {repository: {s3: {endpoint: 'https://s3.example', bucket: shop}}}
            backup                  | backup: {repository: {gcs: {bucket: shop}}}
            backup                  | backup: {repository: {s3: {endpoint: 'https://s3.example:443', bucket: taken, accessKeyId: a}}}
            """)
    void appliesTheDefaultRules(String field, String fields) {
        assertThat(deniedField(Allowances.DEFAULT, fields, Optional.empty())).isEqualTo(Optional.ofNullable(field));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                                    | nodes: [{address: '10.1.2.3:5432', agent: 'DB.shop.example.:9401'}, {address: '[fd00::1]:1'}]
            nodes[0].address        | nodes: [{address: '10.2.0.1:5432'}]
            nodes[0].address        | nodes: [{address: '010.1.0.1:5432'}]
            nodes[0].address        | nodes: [{address: 'othershop.example:5432'}]
            nodes[0].address        | nodes: [{address: '10.1.0.9:5432'}]
            failover.hooks[0].url   | failover: {hooks: [{name: a, url: 'http://a.shop.example@other.example/'}]}
                                    | listeners: {readWrite: 5432, readOnly: 6099}
            listeners.readWrite     | listeners: {readWrite: 6100}
                                    | poolers: [{address: '10.1.0.1:6432', tls: {clientBundle: shop}}]
                                    | backup: {repository: {directory: /mnt/shop/orders}}
            backup.repository.directory | backup: {repository: {directory: /mnt/shop-2}}
            """)
    void appliesTheAllowancesOfTheGrant(String field, String fields) {
        assertThat(deniedField(LISTED, fields, Optional.empty())).isEqualTo(Optional.ofNullable(field));
    }

    @Test
    void keepsButCannotChangeWhatAnAdministratorHasDeclared() {
        String declared = "parameters: {archive_command: a}, nodes: [{address: '10.2.0.1:1'}]";
        Optional<ClusterSpec> stored = Optional.of(parse("shop", declared));

        assertThat(deniedField(LISTED, declared, stored)).isEmpty();
        assertThat(deniedField(LISTED, declared.replace(": a}", ": b}"), stored))
                .contains("parameters.archive_command");
        assertThat(deniedField(LISTED, declared + ", check: {port: 2}", stored)).contains("check.port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check: {authorization: 'secret-file:shared'}",
                "poolers: [{address: 'a:1', tls: {clientBundle: shared}}]"
            })
    void addsNoRecipientOfAnAdministratorsCredentials(String credential) {
        String declared =
                credential + ", nodes: [{address: 'a:2'}], failover: {hooks: [{name: a, url: 'http://a/shop'}]}";
        Optional<ClusterSpec> stored = Optional.of(parse("shop", declared));

        assertThat(deniedField(Allowances.DEFAULT, declared + ", parameters: {work_mem: 8MB}", stored))
                .isEmpty();
        assertThat(deniedField(Allowances.DEFAULT, declared.replace("a:2", "b:2"), stored))
                .contains("nodes[0].address");
        assertThat(deniedField(Allowances.DEFAULT, declared.replace("/shop", "/other"), stored))
                .contains("failover.hooks[0].url");
    }

    @Test
    void mirrorsNoSecretFileToANewRecipient() {
        String routes =
                "{labels: {team: shop}, routes: [{host: a.example, filters: ['SetRequestHeader=Key, secret-file:shared']}]";
        ClusterSpec stored = HoldfastJson.yamlMapper().readValue(routes + "}", ClusterSpec.class);
        ClusterSpec mirroring =
                HoldfastJson.yamlMapper().readValue(routes + ", mirror: {cluster: shop}}", ClusterSpec.class);
        ClusterSpec sink = HoldfastJson.yamlMapper()
                .readValue("{labels: {team: shop}, nodes: [{address: 'a:1'}]}", ClusterSpec.class);

        assertThat(deniedField(Allowances.DEFAULT, mirroring, Optional.of(stored)))
                .contains("mirror.cluster");
        assertThat(deniedField(Allowances.DEFAULT, sink, Optional.empty())).isEmpty();
        when(view.clusters()).thenReturn(List.of(new Cluster(new ClusterId("source"), mirroring, Revision.NONE)));
        assertThat(deniedField(Allowances.DEFAULT, sink, Optional.of(sink.withIdAndNodes(Optional.empty(), List.of()))))
                .contains("nodes[0].address");
    }

    @Test
    void mirrorsNoRequestsOfAClusterWithAnotherTeamsCertificate() {
        String fields = "tls: {clientBundle: internal}";
        ClusterSpec stored =
                HoldfastJson.yamlMapper().readValue("{labels: {team: shop}, " + fields + "}", ClusterSpec.class);
        ClusterSpec mirroring = HoldfastJson.yamlMapper()
                .readValue("{labels: {team: shop}, " + fields + ", mirror: {cluster: shop}}", ClusterSpec.class);

        assertThat(deniedField(Allowances.DEFAULT, mirroring, Optional.of(stored)))
                .contains("mirror.cluster");
    }

    private Optional<String> deniedField(Allowances allow, String fields, Optional<ClusterSpec> stored) {
        return deniedField(allow, parse("shop", fields), stored);
    }

    private Optional<String> deniedField(Allowances allow, ClusterSpec declared, Optional<ClusterSpec> stored) {
        ClusterSelection access =
                new ClusterSelection(false, List.of(new Grant(Scope.ADMIN, Map.of("team", "shop"), allow)));
        try {
            TeamLimits.checkCluster(access, view, new ClusterId("shop"), declared, stored, own.findIn(declared));
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e.errors().getFirst().field());
        }
    }

    private static ClusterSpec parse(String team, String fields) {
        return HoldfastJson.yamlMapper()
                .readValue("{type: POSTGRESQL, labels: {team: " + team + "}, " + fields + "}", ClusterSpec.class);
    }
}
