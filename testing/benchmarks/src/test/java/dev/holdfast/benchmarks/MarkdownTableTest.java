package dev.holdfast.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MarkdownTableTest {

    @Test
    void alignsColumns() {
        assertThat(new MarkdownTable("", "Errors")
                        .row("Holdfast", 0)
                        .row("nginx", "1,204")
                        .lines())
                .containsExactly(
                        "|          | Errors |", //
                        "|----------|--------|",
                        "| Holdfast | 0      |",
                        "| nginx    | 1,204  |");
    }

    @Test
    void rejectsRowWithWrongCellCount() {
        MarkdownTable table = new MarkdownTable("", "Errors");

        assertThatThrownBy(() -> table.row("Holdfast")).isInstanceOf(IllegalArgumentException.class);
    }
}
