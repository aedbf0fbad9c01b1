package io.github.distributedsupervisor.boot.internal.jdbc;

/**
 * The names of the tables. Those of the mode lie in the same schema as that of the children.
 *
 * @param child the checked value of {@code store.table}
 */
public record Tables(String child) {

    /** The table with the list of active nodes, without its schema. */
    public static final String GROUP = "supervisor_group";

    /** The schema and its dot; empty for the default schema. */
    public String prefix() {
        return child.substring(0, child.lastIndexOf('.') + 1);
    }

    /** The names of the indexes begin with it. */
    String childWithoutSchema() {
        return child.substring(prefix().length());
    }

    /** The table with the list of active nodes. */
    public String group() {
        return prefix() + GROUP;
    }

    /** The table with the addresses of the members. */
    public String member() {
        return prefix() + "supervisor_member";
    }

    /** The table with the durable messages. */
    public String message() {
        return prefix() + "supervised_message";
    }

    /** The table with the receipts of request keys. */
    public String receipt() {
        return prefix() + "supervised_receipt";
    }
}
