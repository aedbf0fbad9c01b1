package io.github.distributedsupervisor.internal.presence;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Decides which updates of one other node count. It knows no clock, thread or network. */
final class Copy {

    enum Verdict {
        /** It begins a session, and counts. */
        FIRST,
        NEXT,
        /** It was taken before. */
        REPEATED,
        /** The sender must begin a new session. */
        OUT_OF_STEP
    }

    private long session;
    private long next;

    /** The names of earlier sessions that this one has not mentioned yet. */
    private Set<String> unconfirmed = new HashSet<>();

    /** @param claimed the names that the sender has in the table */
    Verdict admit(Update update, Supplier<Set<String>> claimed) {
        Verdict verdict = judge(update);
        if (verdict == Verdict.FIRST) {
            unconfirmed = session == 0 ? new HashSet<>() : claimed.get();
            session = update.session();
        }
        if (verdict == Verdict.FIRST || verdict == Verdict.NEXT) {
            next = update.sequence() + 1;
            update.notices().forEach(notice -> unconfirmed.remove(notice.name()));
        }
        return verdict;
    }

    private Verdict judge(Update update) {
        if (update.session() != session) {
            return update.session() > session && update.sequence() == 0 ? Verdict.FIRST : Verdict.OUT_OF_STEP;
        }
        if (update.sequence() == next) {
            return Verdict.NEXT;
        }
        return update.sequence() == next - 1 ? Verdict.REPEATED : Verdict.OUT_OF_STEP;
    }

    /** The names that the sender no longer claims. Call it after a complete update. */
    Set<String> takeUnconfirmed() {
        Set<String> ended = unconfirmed;
        unconfirmed = new HashSet<>();
        return ended;
    }

    /** 0 before the first update. */
    long session() {
        return session;
    }
}
