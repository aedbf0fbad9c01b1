package io.github.distributedsupervisor.boot.internal.jdbc.connections;

/** What a connection is needed for, the most urgent first. Each purpose leaves one connection to each more urgent one. */
public enum ConnectionPurpose {
    /** Asks whether the server still runs statements that this node has given up. */
    CHECK(0, 1),
    /** The list of active nodes, and their addresses. Its statements are never repeated. */
    MEMBERSHIP(1, 1),
    READ(2, 9),
    WRITE(3, 9),
    /** The regular searches and repairs in the table of children. They are background work, but do not queue behind all reads of a backlog. */
    SWEEP(2, 9),
    /** Reads of deliveries and operators. Their number and duration can grow with a backlog. */
    BACKGROUND_READ(2, 9),
    BACKGROUND_WRITE(3, 9);

    /** How many purposes are more urgent. */
    final int rank;

    /** How long a statement may take, and how long it may wait for its connection. */
    final int seconds;

    ConnectionPurpose(int rank, int seconds) {
        this.rank = rank;
        this.seconds = seconds;
    }

    /** How many connections the purposes that it {@link #covers} may use together. */
    public int shareOf(int limit) {
        return Math.max(1, limit - rank - (isBackground() ? 1 : 0));
    }

    /** Whether the connections of another purpose count towards the share of this one. */
    boolean covers(ConnectionPurpose other) {
        return other.rank >= rank && (other.isBackground() || !isBackground());
    }

    /** Whether both need the only connection that background work has. */
    boolean takesTurnsWith(ConnectionPurpose other, int limit) {
        return isBackground() && other.isBackground() && BACKGROUND_READ.shareOf(limit) == 1;
    }

    boolean isForChildren() {
        return rank >= READ.rank;
    }

    boolean isWrite() {
        return rank == WRITE.rank;
    }

    private boolean isBackground() {
        return this == SWEEP || this == BACKGROUND_READ || this == BACKGROUND_WRITE;
    }
}
