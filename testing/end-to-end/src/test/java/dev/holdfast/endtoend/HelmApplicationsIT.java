package dev.holdfast.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the roles, databases and Secrets of applications. Needs no cluster. */
class HelmApplicationsIT {

    private static final Shell SHELL = new Shell(Map.of());
    private static final String TEMPLATE = "helm template holdfast helm/holdfast -n data --set image.registry=example"
            + " --set-json 'postgresClusters={\"db\": {\"postgresql\": {\"listeners\": {\"readWrite\": 5432}},"
            + " \"applications\": {\"shop\": {\"namespaces\": [\"web\"], \"extensions\": [\"citext\"]}}}}' ";
    private static final String LOCATION = "holdfast-postgres.data.svc:5432/shop";
    private static final String TLS = "?sslmode=verify-full&sslrootcert=/run/secrets/postgresql/shop/ca.crt";

    @BeforeAll
    static void requireHelm() throws Exception {
        SHELL.require("helm version", "Install Helm: micromamba install -c conda-forge kubernetes-helm");
    }

    private static String secretValue(String manifests, String namespace, String name, String key) {
        String secret = Stream.of(manifests.split("\n---\n", -1))
                .filter(manifest -> manifest.contains("\nkind: Secret\n")
                        && manifest.contains("name: %s\n  namespace: \"%s\"".formatted(name, namespace)))
                .findFirst()
                .orElseThrow();
        Matcher value =
                Pattern.compile("\n  " + Pattern.quote(key) + ": \"?([^\"\n]*)").matcher(secret);
        assertThat(value.find()).as(key).isTrue();
        return new String(Base64.getDecoder().decode(value.group(1)), StandardCharsets.UTF_8);
    }

    @Test
    void copyInAnotherNamespaceHasTheDeclaredPasswordAndTheAuthorityOfTheServers() throws Exception {
        String manifests = RenderedChart.render(TEMPLATE);

        String password = secretValue(manifests, "data", "holdfast-app-db-shop", "password");
        assertThat(secretValue(manifests, "web", "holdfast-app-db-shop", "uri"))
                .isEqualTo("postgresql://shop:" + password + "@" + LOCATION + TLS);
        assertThat(secretValue(manifests, "web", "holdfast-app-db-shop", "application.yaml"))
                .contains("url: jdbc:postgresql://" + LOCATION + TLS, "username: shop", "password: " + password);
        assertThat(secretValue(manifests, "web", "holdfast-app-db-shop", "ca.crt"))
                .startsWith("-----BEGIN CERTIFICATE-----")
                .isEqualTo(secretValue(manifests, "data", "holdfast-tls-pg-db", "ca.crt"));
        assertThat(manifests)
                .doesNotContain(password)
                .containsIgnoringWhitespaces("databases: shop: extensions: - citext owner: shop")
                .containsIgnoringWhitespaces("roles: shop: password: ${DECLARED_SECRET_0}")
                .contains("\"DECLARED_SECRET_0\":{\"key\":\"password\",\"name\":\"holdfast-app-db-shop\"}");
    }

    @Test
    void applicationOfAnotherDatabaseActsAsItsOwner() throws Exception {
        String manifests = RenderedChart.render(TEMPLATE + "--set tls.enabled=false"
                + ",postgresClusters.db.applications.shop_b.database=shop"
                + ",postgresClusters.db.applications.blog.database=news");

        assertThat(secretValue(manifests, "data", "holdfast-app-db-shop-b", "jdbc-url"))
                .isEqualTo("jdbc:postgresql://" + LOCATION + "?options=-c%20role%3Dshop");
        assertThat(manifests)
                .containsIgnoringWhitespaces(
                        "news: login: false shop: password: ${DECLARED_SECRET_1} shop_b: memberOf: - shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresClusters.db.applications.holdfast_agent.database=shop   | reserved name holdfast_agent
            postgresClusters.db.applications.shop.database=postgres         | reserved name postgres
            postgresClusters.db.postgresql.roles.dba.password=plain         | roles.dba.password would be stored
            postgresClusters.db.postgresql.roles.shop.password=secret-file:a | generates the password
            postgresClusters.db.applications.shop.database=a,postgresClusters.db.applications.b.database=shop | privileges
            tls.issuer=external                                             | tls.issuerAuthorities
            """)
    void rejectsInvalidValue(String value, String message) throws Exception {
        assertThat(SHELL.attempt(TEMPLATE + "--set " + value).errors()).contains(message);
    }
}
