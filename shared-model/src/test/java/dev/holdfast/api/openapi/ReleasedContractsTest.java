package dev.holdfast.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects changes that are incompatible with the last release, whose contracts are in {@code deploy/release/contracts}. Other
 * tests ensure that the files compared here match the code. {@code deploy/release/set-version} replaces the released contracts.
 */
class ReleasedContractsTest {

    private static final Path CONTRACTS = Path.of("../deploy/release/contracts");
    private static final Path MIGRATIONS = Path.of("../platform/core/src/main/resources/db/migration");
    private static final JsonNode API = OpenApiDocument.YAML.readTree(Path.of("../docs/openapi.yaml"));

    /** Statements that the previous version does not notice: a new table, a plain index, or a column that it can omit. */
    private static final Pattern ADDITIVE_SQL = Pattern.compile("(?is)|(CREATE TABLE|CREATE INDEX|COMMENT ON) .*"
            + "|ALTER TABLE \\w+ ADD COLUMN \\w+ \\w+( COLLATE \\S+)?(( NOT NULL)? DEFAULT [^\\s,]+)?");

    @Test
    void apiIsCompatible() throws IOException {
        ApiContract api = new ApiContract(API);

        assertCompatible("api", api.elements(), api::isOnlyInResponses, List.of());
    }

    @Test
    void protocolFeedAndStoredFormatsAreCompatible() throws IOException {
        SortedMap<String, String> formats = new TreeMap<>();
        for (SourceTree tree : SourceTree.all()) {
            for (Path file : tree.files("test/resources/formats")) {
                String name = file.getFileName().toString().replace(".txt", "");
                read(file).forEach((path, type) -> formats.put(name + " " + path, type));
            }
        }

        assertCompatible("formats", formats, _ -> false, List.of());
    }

    @Test
    void releasedMigrationsAreUnchangedAndNewOnesOnlyAdd() throws IOException {
        Map<String, String> released = read(CONTRACTS.resolve("migrations.txt"));
        SortedMap<String, String> checksums = new TreeMap<>();
        List<String> breaking = new ArrayList<>();
        for (Path file : list(MIGRATIONS)) {
            String name = file.getFileName().toString();
            checksums.put(name, DigestUtils.md5DigestAsHex(Files.readAllBytes(file)));
            if (!released.isEmpty() && !released.containsKey(name) && isBreaking(Files.readString(file))) {
                breaking.add("breaking statement in " + name);
            }
        }

        assertCompatible("migrations", checksums, _ -> false, breaking);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a.n: long;                      a.n: long, a.m?: long, a.o?.p: long, b.n: long;
            a.e: "X";                       a.e: "X" | "Y";
            a(type=X): empty;               a(type=X).n?: long, a(type=Y).n: long;
            a@maximum: 5, a@minimum: 1;     a@maximum: 10, a@minimum: 0;
            a@maxLength: 10;                a@maxLength: 5;                 changed a@maxLength to 5
            a.n: long, a.m: long;           a.n: long;                      removed a.m
            a.n: long;                      a.n: string;                    changed a.n to string
            a.e: "X" | "Y";                 a.e: "X";                       changed a.e to "X"
            a.n: long;                      a.n: long, a.o.p?: long;        added a.o
            a.n: long;                      a.n: long, a.l[].p?: long;      added a.l[]
            a.n: long;                      a.n?: long;                     removed a.n
            a.n?: long;                     a.n?: long, a.n?@maximum: 5;    added a.n?@maximum
            """)
    void classifiesChanges(String released, String current, String expected) {
        List<String> changes = ContractChanges.findIncompatible(
                parse(Stream.of(released.split(", ", -1))), parse(Stream.of(current.split(", ", -1))), _ -> false);

        assertThat(changes)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @Test
    void detectsChangesToTheApiDocument() {
        JsonNode changed = API.deepCopy();
        changed.withObject("/paths/~1api~1v1~1regions").remove("get");
        changed.withObject("/components/schemas/Strategy/properties/maxSurge").put("type", "string");
        for (String schema : List.of("RegionSpec", "RegionView")) {
            ObjectNode object = changed.withObject("/components/schemas/" + schema);
            object.withObject("/properties/owner").put("type", "string");
            object.withArray("/required").add("owner");
        }
        ApiContract api = new ApiContract(changed);

        assertThat(ContractChanges.findIncompatible(
                        new ApiContract(API).elements(), api.elements(), api::isOnlyInResponses))
                .contains(
                        "removed GET /api/v1/regions", "changed Strategy.maxSurge? to string", "added RegionSpec.owner")
                .noneMatch(change -> change.contains("RegionView"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE lease",
                "ALTER TABLE lease RENAME holder TO owner",
                "ALTER TABLE lease ALTER holder TYPE bigint",
                "ALTER TABLE lease ADD COLUMN zone text NOT NULL",
                "ALTER TABLE lease ADD COLUMN zone text NOT NULL, ADD COLUMN rank int DEFAULT 0",
                "CREATE TABLE note (id text); CREATE UNIQUE INDEX ON lease (holder)",
                "UPDATE resource SET kind = 'note'"
            })
    void detectsBreakingMigration(String script) {
        assertThat(isBreaking(script)).isTrue();
    }

    @Test
    void acceptsMigrationThatOnlyAdds() {
        assertThat(isBreaking("""
                -- A later release can drop the old column.
                ALTER TABLE lease ADD COLUMN rank int NOT NULL DEFAULT 0;
                COMMENT ON COLUMN lease.rank IS 'The order; lowest first.';
                CREATE TABLE note (id text NOT NULL UNIQUE, type text CHECK (type <> ''));
                """)).isFalse();
    }

    private static boolean isBreaking(String script) {
        return Stream.of(script.replaceAll("--.*", "")
                        .replaceAll("'[^']*'", "''")
                        .split(";", -1))
                .map(statement -> statement.strip().replaceAll("\\s+", " "))
                .anyMatch(statement -> !ADDITIVE_SQL.matcher(statement).matches());
    }

    private static void assertCompatible(
            String contract, SortedMap<String, String> current, Predicate<String> mayBeAdded, List<String> otherChanges)
            throws IOException {
        Path file = CONTRACTS.resolve(contract + ".txt");
        List<String> changes = new ArrayList<>(otherChanges);
        changes.addAll(ContractChanges.findIncompatible(read(file), current, mayBeAdded));
        changes.removeAll(Files.readAllLines(CONTRACTS.resolve("accepted.txt")));

        assertThat(changes)
                .as("changes since the last release; see \"Compatibility\" in CONTRIBUTING.md")
                .isEmpty();
        if (Boolean.getBoolean("holdfast.contracts.write")) {
            Files.write(
                    file,
                    current.entrySet().stream()
                            .map(element -> element.getKey() + ": " + element.getValue())
                            .toList());
        }
        assertThat(file).isNotEmptyFile();
    }

    private static Map<String, String> read(Path file) throws IOException {
        return parse(Files.readAllLines(file).stream());
    }

    private static Map<String, String> parse(Stream<String> lines) {
        Map<String, String> elements = new TreeMap<>();
        lines.map(line -> line.split(": ", 2)).forEach(fields -> elements.put(fields[0], fields[1]));
        return elements;
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
