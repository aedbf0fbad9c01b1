package io.github.distributedsupervisor.multijvm.faults;

/**
 * How a request or a run of background work in the {@link Shop} has ended.
 *
 * @param series what should succeed regularly, such as the calls of one cart
 * @param key the key of an order, or the due time of a job
 * @param status the HTTP status, or 0 without an answer
 */
record Outcome(Work work, String series, String key, String address, long began, long ended, int status) {

    static final int OK = 200;
    static final String NONE = "-";

    enum Work {
        PROBE,
        PLAIN,
        /** An order, which has a request key. */
        ENTITY,
        /** A call of a method with {@code @Once}. */
        ONCE,
        /** A call of an entity that the library must not repeat. */
        PLAIN_CALL,
        HANGING,
        MESSAGE,
        LISTENER,
        ORDERED_LISTENER,
        JOB
    }

    static Outcome ofLine(String line) {
        String[] words = line.split(" ", -1);
        return new Outcome(
                Work.valueOf(words[0]),
                words[1],
                words[2],
                words[3],
                Long.parseLong(words[4]),
                Long.parseLong(words[5]),
                Integer.parseInt(words[6]));
    }

    /** Reads a row of the table {@code background}. */
    static Outcome ofRow(String row) {
        String[] columns = row.split("\\|", -1);
        long nanos = Long.parseLong(columns[2]);
        return new Outcome(Work.valueOf(columns[0]), NONE, columns[1], NONE, nanos, nanos, OK);
    }

    String line() {
        return work + " " + series + " " + key + " " + address + " " + began + " " + ended + " " + status;
    }

    boolean succeeded() {
        return status == OK;
    }
}
