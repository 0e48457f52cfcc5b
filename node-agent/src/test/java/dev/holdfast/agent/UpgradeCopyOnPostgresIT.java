package dev.holdfast.agent;

import static dev.holdfast.agent.UpgradeUnderTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a major upgrade gives an equal database. */
@Tag("system")
class UpgradeCopyOnPostgresIT {

    @Test
    void keepsTheDumpThroughCutoverAndRollback(@TempDir Path directory) throws Exception {
        try (UpgradeUnderTest upgrade = new UpgradeUnderTest(directory, 17).start()) {
            upgrade.source().sql("CREATE ROLE app LOGIN PASSWORD 'app' IN ROLE pg_monitor");
            upgrade.source().sql("CREATE DATABASE shop OWNER app");
            sql(upgrade.source(), "shop", """
                    SET ROLE app; CREATE TABLE items (id serial PRIMARY KEY, name text NOT NULL);
                    INSERT INTO items (name) VALUES ('a'), ('b')""");
            List<String> before = upgrade.dump(upgrade.source());
            assertThat(before).anyMatch(entry -> entry.contains("2\tb"));

            upgrade.copy();
            upgrade.cutOver();
            NormalizedDump.assertEqual(before, upgrade.dump(upgrade.target()));
            sql(upgrade.target(), "shop", "INSERT INTO items (name) VALUES ('c')");
            upgrade.rollBack();
            upgrade.assertEqualDumps();
            upgrade.cancel();
            upgrade.reset();

            upgrade.copy();
            upgrade.cutOver();
            upgrade.finish();
        }
    }
}
