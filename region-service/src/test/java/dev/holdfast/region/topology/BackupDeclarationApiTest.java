package dev.holdfast.region.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.S3Bucket;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.region.ApiTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import tools.jackson.databind.JsonNode;

/** Tests the declaration of {@code backup}. Every secret in this test contains {@code SECRET}. */
class BackupDeclarationApiTest extends ApiTest {

    private static final String PATH = "/api/v1/clusters/orders";
    private static final String FIELD = "backup.";
    private static final String KEY = "SECRET-encryption-key";
    private static final String S3 = """
            {"repository": {"encryptionKey": "SECRET-encryption-key", "s3": {"endpoint": "https://s3.example.com",
             "bucket": "backups", "accessKeyId": "id", "secretAccessKey": "SECRET-access-key"}}}""";

    @BeforeEach
    void declareRegion() {
        expectSuccess(put("/api/v1/regions/eu", EU));
    }

    private static String declaration(String backup) {
        return ORDERS.replace("\"listeners\"", "\"backup\": " + backup + ", \"listeners\"");
    }

    private MockMvcTester.MockMvcRequestBuilder patchBackup(String patch) {
        return patch(PATH, "{\"type\": \"POSTGRESQL\", \"backup\": " + patch + "}");
    }

    private Optional<BackupSettings> stored() {
        return store.read(view ->
                view.cluster(new ClusterId("orders")).orElseThrow().spec().backup());
    }

    private void assertStoredSecrets(String encryptionKey, String secretAccessKey) {
        BackupRepository repository = stored().orElseThrow().repository();
        assertThat(repository.encryptionKey()).contains(Secret.of(encryptionKey));
        assertThat(repository.s3().flatMap(S3Bucket::secretAccessKey)).contains(Secret.of(secretAccessKey));
    }

    @Test
    void appliesDefaults() {
        assertThat(expectSuccess(put(PATH, declaration("{\"repository\": {\"directory\": \"/mnt/backups\"}}"))))
                .bodyJson()
                .isLenientlyEqualTo("""
                        {"spec": {"type": "POSTGRESQL", "bootstrap": "INITDB", "backup": {"engine": "PGBACKREST",
                          "schedule": {"full": "0 1 * * 0", "differential": "0 1 * * 1-6", "timeZone": "UTC"},
                          "retention": {}}}}""");
    }

    @Test
    void masksSecretsInResponsesAndJournal() {
        List<MvcTestResult> responses = List.of(
                expectSuccess(put(PATH + "?dryRun=true", declaration(S3))),
                expectSuccess(put(PATH, declaration(S3))),
                expectSuccess(patchBackup("{\"parallelism\": 2}")),
                get(PATH),
                call(HttpMethod.GET, PATH).accept(MediaType.APPLICATION_YAML).exchange(),
                get("/api/v1/clusters"),
                get("/api/v1/journal"));

        assertThat(responses).allSatisfy(response -> assertThat(body(response)).doesNotContain("SECRET"));
        assertThat(body(get(PATH))).contains("\"encryptionKey\":\"***", "\"secretAccessKey\":\"***");
        assertStoredSecrets(KEY, "SECRET-access-key");
    }

    @Test
    void maskedDeclarationCanBeSentBackWithoutChange() {
        expectSuccess(put(PATH, declaration(S3)));
        Revision before = revision();

        expectSuccess(put(
                PATH,
                HoldfastJson.jsonMapper().readTree(body(get(PATH))).path("spec").toString()));

        assertThat(revision()).isEqualTo(before);
        assertStoredSecrets(KEY, "SECRET-access-key");
    }

    @Test
    void journalsReplacedSecretsWithoutTheirValues() {
        expectSuccess(put(PATH, declaration(S3)));

        expectSuccess(patchBackup("""
                {"repository": {"encryptionKey": "SECRET-second-key", "s3": {"path": "/new", "secretAccessKey": "SECRET-2"}}}"""));

        assertStoredSecrets("SECRET-second-key", "SECRET-2");
        assertThat(lastEvent().entry().toString())
                .contains(FIELD + "repository.encryptionKey", FIELD + "repository.s3.secretAccessKey")
                .doesNotContain("SECRET");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"encryptionKey\": \"SECRET-another-key\"} | encryptionKey | cannot be changed",
                "{\"encryptionKey\": null} | encryptionKey | cannot be changed",
                "{\"s3\": {\"endpoint\": \"https://elsewhere.example.com\"}} | s3.secretAccessKey | stored"
            })
    void rejectsChangeThatWouldLoseOrExposeASecret(String patch, String field, String message) {
        expectSuccess(put(PATH, declaration(S3)));

        MvcTestResult rejected = expectProblem(
                patchBackup("{\"repository\": " + patch + "}"),
                422,
                "validation-failed",
                FIELD + "repository." + field);

        assertThat(body(rejected)).contains(message).doesNotContain("SECRET");
        assertStoredSecrets(KEY, "SECRET-access-key");
    }

    @Test
    void keepsMaskedSecretsOfRepositoriesThatChangePlaces() {
        String azure = """
                {"azure": {"account": "abc", "container": "backups", "sasToken": "sig=SECRET"}}""";
        String gcs = """
                {"encryptionKey": "SECRET-encryption-key", "gcs": {"bucket": "backups", "serviceAccountKey":
                 "{\\"client_email\\": \\"a\\", \\"private_key\\": \\"SECRET\\", \\"token_uri\\": \\"b\\"}"}}""";
        String both = "{\"repository\": %s, \"secondRepository\": %s}";
        expectSuccess(put(PATH, declaration(both.formatted(azure, gcs))));
        BackupSettings before = stored().orElseThrow();
        JsonNode masked = HoldfastJson.jsonMapper().readTree(body(get(PATH))).at("/spec/backup");

        expectSuccess(put(PATH, declaration(both.formatted(masked.get("secondRepository"), masked.get("repository")))));

        assertThat(masked + body(get("/api/v1/journal"))).doesNotContain("SECRET");
        assertThat(stored().orElseThrow().secondRepository()).contains(before.repository());
        assertThat(before.secondRepository()).contains(stored().orElseThrow().repository());
    }

    @Test
    void listsAllowedPgBackRestOptions() {
        expectSuccess(put(PATH, declaration(S3)));

        MvcTestResult rejected = patchBackup("{\"pgbackrest\": {\"archive-push-queue-max\": \"1GB\"}}")
                .exchange();

        assertThat(rejected).hasStatus4xxClientError();
        assertThat(body(rejected)).contains("allowed fields: archiveAsync, compressLevel, compressType, stanza");
    }

    @Test
    void rejectsStanzaOfAnotherCluster() {
        expectSuccess(put(PATH, declaration(S3)));
        String backup = S3.replace("{\"repository", "{\"pgbackrest\": {\"stanza\": \"STANZA\"}, \"repository");
        String copy = "{\"type\": \"POSTGRESQL\", \"backup\": " + backup + "}";

        MvcTestResult rejected =
                put("/api/v1/clusters/copy", copy.replace("STANZA", "orders")).exchange();

        assertThat(rejected).hasStatus(422);
        assertThat(body(rejected)).contains(FIELD + "pgbackrest.stanza", "stanza of cluster orders");
        assertThat(body(put("/api/v1/clusters/copy", copy.replace("STANZA", "main"))
                        .exchange()))
                .doesNotContain(FIELD);
    }

    @Test
    void rejectsMaskWithoutStoredSecret() {
        expectProblem(
                put(PATH, declaration(S3.replace(KEY, "***"))),
                422,
                "validation-failed",
                FIELD + "repository.encryptionKey");
    }

    @Test
    void patchRemovesBackups() {
        expectSuccess(put(PATH, declaration(S3)));

        expectSuccess(patchBackup("null"));

        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"repository\": null} | repository | null",
                "{\"repository\": {\"s3\": null}} | repository | exactly one of directory, s3",
                "{\"repository\": {\"directory\": \"/b\"}} | repository | exactly one of directory, s3",
                "{\"repository\": {\"s3\": null, \"directory\": \"/b/../c\"}} | repository.directory | absolute path",
                "{\"repository\": {\"encryptionKey\": \"SECRET\"}} | repository.encryptionKey | at least 16",
                "{\"repository\": {\"encryptionKey\": \"SECRET with some spaces\"}} | repository.encryptionKey | without spaces",
                "{\"repository\": {\"s3\": {\"secretAccessKey\": \"SECRET 2\"}}} | repository.s3.secretAccessKey | without spaces",
                "{\"repository\": {\"s3\": {\"accessKeyId\": null}}} | repository.s3 | both accessKeyId and secretAccessKey",
                "{\"repository\": {\"s3\": {\"endpoint\": \"http://s3\"}}} | repository.s3.endpoint | https URL",
                "{\"repository\": {\"s3\": {\"endpoint\": null}}} | repository.s3.endpoint | null",
                "{\"repository\": {\"s3\": {\"bucket\": null}}} | repository.s3.bucket | null",
                "{\"engine\": \"BUILT_IN\"} | repository | directory without encryptionKey",
                "{\"pgbackrest\": {\"stanza\": \"../main\"}} | pgbackrest.stanza | letters",
                "{\"repository\": {\"s3\": {\"webIdentity\": {\"roleArn\": \"arn:aws:iam::1:role/r\"}}}} | repository.s3.webIdentity | accessKeyId",
                "{\"secondRepository\": {}} | secondRepository | exactly one of directory, s3",
                "{\"secondRepository\": {\"s3\": {\"endpoint\": \"https://s3.example.com\", \"bucket\": \"backups\"}}} | secondRepository | another location",
                "{\"secondRepository\": {\"azure\": {\"account\": \"abc\", \"container\": \"abc\"}}} | secondRepository.azure | accountKey and sasToken",
                "{\"secondRepository\": {\"azure\": {\"account\": \"abc\", \"container\": \"abc\", \"accountKey\": \"SECRET!\"}}} | secondRepository.azure.accountKey | Base64",
                "{\"secondRepository\": {\"azure\": {\"account\": \"abc\", \"container\": \"abc\", \"sasToken\": \"SECRET\"}}} | secondRepository.azure.sasToken | query string",
                "{\"secondRepository\": {\"gcs\": {\"bucket\": \"abc\", \"serviceAccountKey\": \"SECRET\"}}} | secondRepository.gcs.serviceAccountKey | JSON key file",
                "{\"schedule\": {\"full\": \"weekly\"}} | schedule.full | cron expression",
                "{\"schedule\": {\"verification\": \"0 0 30 2 *\"}} | schedule.verification | date that exists",
                "{\"schedule\": {\"timeZone\": \"Mars/Olympus\"}} | schedule.timeZone | time zone",
                "{\"retention\": {\"window\": \"0d\"}} | retention.window | 1",
                "{\"retention\": {\"window\": \"7d\", \"fullBackups\": 2}} | retention | at most one of",
                "{\"retention\": {\"fullBackups\": 0}} | retention.fullBackups | 1"
            })
    void rejectsInvalidField(String patch, String field, String message) {
        expectSuccess(put(PATH, declaration(S3)));

        MvcTestResult rejected = expectProblem(patchBackup(patch), 422, "validation-failed", FIELD + field);

        assertThat(body(rejected)).contains(message).doesNotContain("SECRET");
    }

    @Test
    void explicitNullsAreDefaultsOrViolations() {
        String nulls = """
                {"schedule": {"full": null, "timeZone": null}, "retention": {"fullBackups": null}, "parallelism": null,
                 "repository": {"directory": null, "encryptionKey": null, "s3": {"endpoint": "https://s3", "bucket": "abc",
                                "region": null, "path": null, "pathStyle": null, "caCertificate": null}}}""";

        expectSuccess(put(PATH, declaration(nulls)));
        expectProblem(
                put(PATH, declaration("{\"repository\": null, \"schedule\": null}")),
                422,
                "validation-failed",
                FIELD + "repository");
    }

    @Test
    void reservesArchivingParametersExceptTheTimeout() {
        expectSuccess(put(PATH, declaration(S3)));

        expectSuccess(patch(PATH, "{\"type\": \"POSTGRESQL\", \"parameters\": {\"archive_timeout\": \"10s\"}}"));
        expectProblem(
                patch(PATH, "{\"type\": \"POSTGRESQL\", \"parameters\": {\"archive_command\": \"true\"}}"),
                422,
                "validation-failed",
                "parameters.archive_command");
    }
}
