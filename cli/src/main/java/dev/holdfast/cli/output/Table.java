package dev.holdfast.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A table with aligned columns and one line per row. An empty cell is shown as a hyphen, so that awk can split rows. */
public final class Table {

    private static final int GAP = 3;

    private static final Pattern TIMESTAMP = Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d)\\.\\d+Z");

    private final List<List<String>> rows = new ArrayList<>();

    public Table(List<String> headers) {
        rows.add(headers);
    }

    /** Returns a table with one row for each item. */
    public static Table of(List<Column> columns, Iterable<JsonNode> items) {
        Table table = new Table(columns.stream().map(Column::header).toList());
        for (JsonNode item : items) {
            table.add(columns.stream()
                    .map(column -> withoutFraction(column.valueOf(item)))
                    .toList());
        }
        return table;
    }

    /** Adds a row with one cell for each header. */
    public void add(List<String> cells) {
        rows.add(cells.stream()
                .map(cell -> cell.isEmpty() ? "-" : cell.replace('\n', ' '))
                .toList());
    }

    private static String withoutFraction(String cell) {
        Matcher timestamp = TIMESTAMP.matcher(cell);
        return timestamp.matches() ? timestamp.group(1) + "Z" : cell;
    }

    /** Returns the lines of the table, without a final line break. */
    @Override
    public String toString() {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        StringJoiner lines = new StringJoiner("\n");
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length - 1; column++) {
                String cell = row.get(column);
                line.append(cell).repeat(' ', widths[column] - cell.length() + GAP);
            }
            lines.add(line.append(row.getLast()));
        }
        return lines.toString();
    }
}
