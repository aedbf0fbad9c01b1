package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.ColumnMapRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An index that a table has or needs.
 *
 * @param columns in their order, each with its collation if the order of bytes matters
 * @param condition selects the rows of a partial index; otherwise empty
 * @param usable false if queries ignore it
 */
public record TableIndex(String name, List<String> columns, String condition, boolean unique, boolean usable) {

    static final String BYTEWISE = " COLLATE \"C\"";

    /** Each of these queries returns one row for each column of an index. */
    private static final String OF_POSTGRES = "SELECT c.relname AS name, a.attname AS part, i.indisunique AS is_unique,"
            + " i.indisvalid AS usable, pg_get_expr(i.indpred, i.indrelid) AS condition, o.collname = 'C' AS bytewise"
            + " FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid"
            + " JOIN pg_am m ON m.oid = c.relam AND m.amname = 'btree'"
            + " CROSS JOIN generate_series(0, i.indnatts - 1) AS place"
            + " LEFT JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[place]"
            + " LEFT JOIN pg_collation o ON o.oid = i.indcollation[place]"
            + " WHERE i.indrelid = to_regclass(?) ORDER BY place";

    private static final String OF_H2 = "SELECT INDEX_NAME AS name, COLUMN_NAME AS part, IS_UNIQUE"
            + " FROM INFORMATION_SCHEMA.INDEX_COLUMNS WHERE UPPER(TABLE_NAME) = UPPER(?)"
            + " AND UPPER(TABLE_SCHEMA) = UPPER(COALESCE(?, CURRENT_SCHEMA)) ORDER BY ORDINAL_POSITION";

    static TableIndex needed(String name, String condition, String... columns) {
        return new TableIndex(name, List.of(columns), condition, false, true);
    }

    /** Asks the catalog, which needs no special right. */
    static List<TableIndex> allOf(JdbcTemplate jdbc, Dialect dialect, String table) {
        List<TableIndex> parts = switch (dialect) {
            case POSTGRESQL -> jdbc.query(OF_POSTGRES, (row, number) -> ofPostgres(row), table);
            case MYSQL ->
                jdbc.queryForList("SHOW INDEX FROM " + table).stream()
                        .map(TableIndex::ofMysql)
                        .toList();
            case H2 ->
                jdbc.query(
                        OF_H2,
                        (row, number) -> new TableIndex(
                                row.getString(1), List.of(row.getString(2)), "", row.getBoolean(3), true),
                        Tables.withoutSchema(table),
                        Tables.schemaOf(table));
        };
        return merged(parts);
    }

    /** Asks MySQL on a connection of the store. */
    static List<TableIndex> allOfMysql(Statements.Runner reads, String table) {
        return merged(reads.query("SHOW INDEX FROM " + table, new ColumnMapRowMapper()).stream()
                .map(TableIndex::ofMysql)
                .toList());
    }

    /** Asks PostgreSQL on a connection of the store. */
    static List<TableIndex> allOfPostgres(Statements.Runner reads, String table) {
        return merged(reads.query(OF_POSTGRES, (row, number) -> ofPostgres(row), table));
    }

    private static TableIndex ofPostgres(ResultSet row) throws SQLException {
        return new TableIndex(
                row.getString("name"),
                List.of(row.getString("part") + (row.getBoolean("bytewise") ? BYTEWISE : "")),
                Objects.requireNonNullElse(row.getString("condition"), ""),
                row.getBoolean("is_unique"),
                row.getBoolean("usable"));
    }

    private static List<TableIndex> merged(List<TableIndex> parts) {
        Map<String, TableIndex> byName = new LinkedHashMap<>();
        parts.forEach(part -> byName.merge(part.name(), part, TableIndex::followedBy));
        return List.copyOf(byName.values());
    }

    /** MySQL and MariaDB have different columns for an index that is switched off. */
    private static TableIndex ofMysql(Map<String, ?> row) {
        return new TableIndex(
                String.valueOf(row.get("Key_name")),
                List.of(String.valueOf(row.get("Column_name"))),
                "",
                String.valueOf(row.get("Non_unique")).equals("0"),
                !"NO".equals(row.get("Visible")) && !"YES".equals(row.get("Ignored")));
    }

    TableIndex followedBy(TableIndex next) {
        List<String> all = new ArrayList<>(columns);
        all.addAll(next.columns);
        return new TableIndex(name, all, condition, unique, usable);
    }

    /** Whether this index can answer the queries of another, whatever its name is. It may have more columns and rows. */
    boolean serves(TableIndex needed) {
        if (!usable || columns.size() < needed.columns.size()) {
            return false;
        }
        for (int i = 0; i < needed.columns.size(); i++) {
            String wanted = needed.columns.get(i);
            if (!columns.get(i).equalsIgnoreCase(wanted) && !columns.get(i).equalsIgnoreCase(wanted + BYTEWISE)) {
                return false;
            }
        }
        return condition.isEmpty() || plain(condition).equals(plain(needed.condition));
    }

    /** Whether no two rows can have the same values in these columns, which are in lower case. */
    boolean makesUnique(List<String> key) {
        return unique
                && usable
                && condition.isEmpty()
                && columns.stream()
                        .allMatch(column ->
                                key.contains(column.replace(BYTEWISE, "").toLowerCase(Locale.ROOT)));
    }

    /** PostgreSQL adds casts and parentheses. */
    private static String plain(String condition) {
        return condition.replaceAll("::\\w+|[()\\s]", "").toLowerCase(Locale.ROOT);
    }

    /** The columns and the condition, as they end the statement that creates it. */
    String definition() {
        return " (" + String.join(", ", columns) + ")" + (condition.isEmpty() ? "" : " WHERE " + condition);
    }
}
