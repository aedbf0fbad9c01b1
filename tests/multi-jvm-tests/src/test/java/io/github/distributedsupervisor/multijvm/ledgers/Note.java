package io.github.distributedsupervisor.multijvm.ledgers;

/**
 * What is sent to a ledger, or published about it.
 *
 * @param number rises with each note of one kind that a sender has for a ledger
 * @param released whether the last release has sent it
 * @param sentAt in epoch millis
 */
public record Note(Kind kind, String sender, long number, String tenant, String ledger, boolean released, long sentAt) {

    /** How a note travels. */
    public enum Kind {
        CALL,
        ONCE,
        KEYED,
        /** Repeats a keyed call, and must leave no entry. */
        RETRY,
        /** A call without a user. */
        JOB,
        CAST,
        MESSAGE,
        EVENT,
        /** A call that sets a reminder, whose period is the note's number of seconds. */
        REMIND,
        REMINDER
    }

    public static Note of(Kind kind, String sender, long number, String tenant, String ledger) {
        return new Note(kind, sender, number, tenant, ledger, LedgerApplication.RELEASED, System.currentTimeMillis());
    }

    Note as(Kind other) {
        return new Note(other, sender, number, tenant, ledger, released, sentAt);
    }

    String requestKey() {
        return sender + "/" + number;
    }
}
