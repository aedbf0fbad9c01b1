package io.github.distributedsupervisor.internal.simulation;

import java.util.List;

/** What happens in a simulated cluster. The seed chooses one. */
enum Scenario {
    /** Random faults. */
    FAULTS,
    /** A second fault follows the first at once. */
    DOUBLE_FAULTS,
    /** Faults come at the worst moment: when a child is claimed, or when a node asks for its lease. */
    TIMED_FAULTS,
    /** Random and timed faults, with a database that is slow or down at times. Without a database, random faults. */
    STORE,
    /** Random faults, with lite members that run no supervisor. */
    FOREIGN_MEMBERS,
    /** The cluster splits once, and a new node joins the smaller side. */
    REPLACEMENT,
    /** Somebody clears the map of the records.  */
    CLEARED_MAP(30_000),
    /** A child kills each node on which it starts. */
    POISON,
    /** The same, while many other children start. */
    STAMPEDE;

    private static final List<Scenario> BY_LAST_DIGIT =
            List.of(FAULTS, FAULTS, DOUBLE_FAULTS, TIMED_FAULTS, TIMED_FAULTS, STORE, STORE, FOREIGN_MEMBERS);

    /** How much longer the repair of a missing record may take. */
    final long slowestRepairMillis;

    Scenario() {
        this(0);
    }

    Scenario(long slowestRepairMillis) {
        this.slowestRepairMillis = slowestRepairMillis;
    }

    static Scenario of(long seed) {
        int digits = Math.floorMod(seed, 1_000);
        if (digits % 10 < BY_LAST_DIGIT.size()) {
            return BY_LAST_DIGIT.get(digits % 10);
        }
        if (digits % 10 == 8) {
            return digits % 20 == 8 ? CLEARED_MAP : REPLACEMENT;
        }
        return digits == 9 ? STAMPEDE : digits % 50 == 9 ? POISON : DOUBLE_FAULTS;
    }

    /** How late a member may learn that another one has joined or left. */
    long latestNewsMillis() {
        return this == DOUBLE_FAULTS || this == TIMED_FAULTS ? 3_500 : 1_500;
    }

    boolean hasPoison() {
        return this == POISON || this == STAMPEDE;
    }
}
