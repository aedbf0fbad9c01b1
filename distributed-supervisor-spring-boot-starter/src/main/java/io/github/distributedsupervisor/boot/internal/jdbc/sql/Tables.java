package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The names of the tables, as they stand in statements. Those from {@code StoreDatabase.tables} have their schemas.
 *
 * @param property the checked value of {@code store.table}
 * @param child the table with the children
 * @param group the table with the list of active nodes
 * @param member the table with the addresses of the members
 * @param message the table with the durable messages
 * @param receipt the table with the receipts of request keys
 */
public record Tables(String property, String child, String group, String member, String message, String receipt) {

    /** The table with the list of active nodes, without its schema. */
    public static final String GROUP = "supervisor_group";

    /** The names as the property gives them. Its schema, if it has one, holds all tables. */
    public Tables(String property) {
        this(
                property,
                property,
                prefixOf(property) + GROUP,
                prefixOf(property) + "supervisor_member",
                prefixOf(property) + "supervised_message",
                prefixOf(property) + "supervised_receipt");
    }

    Tables map(UnaryOperator<String> name) {
        return new Tables(
                property,
                name.apply(child),
                name.apply(group),
                name.apply(member),
                name.apply(message),
                name.apply(receipt));
    }

    /** The schema of the children's table and its dot; empty for the default schema. */
    public String prefix() {
        return prefixOf(child);
    }

    /** The names of the indexes begin with it. */
    public String childWithoutSchema() {
        return withoutSchema(child);
    }

    private static String prefixOf(String table) {
        return table.substring(0, table.lastIndexOf('.') + 1);
    }

    public static String withoutSchema(String table) {
        return table.substring(prefixOf(table).length());
    }

    /** Returns the schema without quotes, as the catalog has it. */
    public static @Nullable String schemaOf(String table) {
        int dot = table.lastIndexOf('.');
        String quote = table.substring(0, 1);
        if (quote.equals("\"") || quote.equals("`")) {
            return table.substring(1, dot - 1).replace(quote + quote, quote);
        }
        return dot < 0 ? null : table.substring(0, dot);
    }
}
