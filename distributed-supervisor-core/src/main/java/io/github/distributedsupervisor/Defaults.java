package io.github.distributedsupervisor;

import java.util.List;

/**
 * The version whose default behaviour a supervisor has. An upgrade of the library does not change how an application
 * behaves until the application chooses the newer defaults. A setting that is given explicitly always wins.
 *
 * <pre>{@code
 * DistributedSupervisor.builder(hazelcast).defaults(Defaults.V0_6).build();
 * }</pre>
 */
public enum Defaults {
    /** The behaviour of all versions before 0.3. It applies unless the application chooses another. */
    V0_2("v0.2"),

    /**
     * A running method may use the time of a drain, changed declarations are applied, a cast in a mailbox
     * does not expire, a value that would arrive changed is refused, and the starter answers failed calls with problem details.
     */
    V0_3("v0.3"),

    /**
     * In addition to {@link #V0_3}, a durable child saves its reminders with its state, {@link ChildContext#self}
     * creates no child, only the user and tenant that made a call get its receipt, a failed commit
     * takes back the state, a default method that may hide a key is refused, and the starter refuses unresolved placeholders
     * and answers a lost answer with status 410. In the starter, {@code cluster.type: database} then implies the JDBC
     * store, rows that own the children of a new cluster, and a call timeout that outlasts a failover.
     */
    V0_4("v0.4"),

    /**
     * In addition to {@link #V0_4}, the time of the cluster catches up when the clocks of a node and of the
     * database are both ahead of it, as after the machines were suspended. A rollback is no crash or restart in meters, events
     * and the history, and a job that throws {@code RetryLaterException} is retried.
     */
    V0_5("v0.5"),

    /**
     * Recommended. In addition to {@link #V0_5}, a failure harms only its own work, and a program that would lose
     * data silently is refused. The page {@code docs/operations/older-set-ups.md} lists each difference.
     *
     * @since 0.6.0
     */
    V0_6("v0.6");

    private final String text;

    Defaults(String text) {
        this.text = text;
    }

    /**
     * Reads the value of the property {@code distributed-supervisor.defaults}.
     *
     * @param text such as {@code v0.3}; the letter is optional
     * @return the defaults of that version
     * @throws IllegalArgumentException when the text names no known version
     */
    public static Defaults parse(String text) {
        String given = text.strip().replace('_', '.');
        for (Defaults each : values()) {
            if (each.text.equalsIgnoreCase(given) || each.text.equals("v" + given)) {
                return each;
            }
        }
        throw new IllegalArgumentException(
                "defaults must be one of " + List.of(values()) + ", but is '" + ChildName.excerpt(text) + "'");
    }

    /**
     * Tells whether these defaults have the behaviour that a version has introduced.
     *
     * @param version the version that introduced the behaviour
     * @return true for this version and all earlier ones
     */
    public boolean includes(Defaults version) {
        return compareTo(version) >= 0;
    }

    /** Returns the value of the property, such as {@code v0.3}. */
    @Override
    public String toString() {
        return text;
    }
}
