package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.boot.internal.store.Sessions.Session;
import org.jspecify.annotations.Nullable;

/** Decides whether one connection waits for an answer that never comes. Counts checks, so a pause proves nothing. */
final class Silence {

    enum Verdict {
        SOUND,
        SUSPECT,
        DEAD
    }

    private static final int MAX_SEARCHES = 5;
    private static final int CHECKS_BEFORE_ASKING = 3;
    private static final int CHECKS_WHILE_GONE = 3;

    /** A session is idle too while a large statement or answer is on its way. */
    private static final int CHECKS_WHILE_IDLE = 15;

    /** Null until the server has shown it. The absence of a session that was never visible means nothing. */
    private @Nullable Session known;

    private int searches;
    private long loan;
    private int waiting;
    private int unanswered;

    /** Notes what the driver does at a check. */
    void observe(long currentLoan, boolean awaitsAnswer) {
        if (!awaitsAnswer || loan != currentLoan) {
            waiting = 0;
            unanswered = 0;
        }
        loan = currentLoan;
        waiting += awaitsAnswer ? 1 : 0;
    }

    boolean needsServer() {
        return known == null ? searches < MAX_SEARCHES : waiting >= CHECKS_BEFORE_ASKING;
    }

    /**
     * Compares that with what the server does.
     *
     * @param found the session with the id of the connection, or null
     * @param viewer the user who has asked. Another one may not see the same sessions
     */
    Verdict judge(@Nullable Session found, String viewer) {
        if (known == null) {
            known = found;
            searches++;
            return Verdict.SOUND;
        }
        boolean gone = found == null || !found.origin().equals(known.origin());
        if (!viewer.equals(known.viewer()) || (found != null && !gone && !found.idle())) {
            unanswered = 0;
            return Verdict.SOUND;
        }
        unanswered++;
        return unanswered >= (gone ? CHECKS_WHILE_GONE : CHECKS_WHILE_IDLE) ? Verdict.DEAD : Verdict.SUSPECT;
    }

    boolean isNewSuspect() {
        return unanswered == 1;
    }
}
