package io.github.distributedsupervisor.internal.turn.rules;

/**
 * Decides what follows from the end of a turn. A pure function, which a test holds against the table in {@code
 * docs/design/turns.md}.
 *
 * <h2>The columns of the table</h2>
 *
 * <p><b>Saved.</b> A turn of a durable child saves its state, receipt, reminders, durable messages and termination
 * together, and only then sends its stream elements. In a {@code @Transactional} method of a transactional child, the
 * same commit includes the SQL. <em>The answer</em> means that the changes are rolled back, and only the receipt or the
 * end of the run is saved. A retry then gets the same exception. A plain child, which is not durable, keeps its changes
 * in memory and saves each reminder at once. Calls to other children and a {@code checkpoint()} never roll back, and a
 * timer or {@code consume} that the turn has begun ends only with the instance. A reentrant child keeps its changes
 * when a future fails later with {@code RetryLaterException}, because they may belong to another call.
 *
 * <p><b>A caller</b> gets <em>the outcome</em> of the method, which is its result or its exception. <em>The crash</em>
 * is a {@code ChildInvocationException}, unless the method declares the exception.
 *
 * <p><b>Retried.</b> A once-call is retried until its timeout, and ends as the column for callers says if no attempt may have taken effect. Meanwhile,
 * the later calls of the same node to that child wait
 * behind it. A run keeps its {@code scheduledFor}, even if it has set its own reminder again. Its back-off doubles from
 * 100 ms to one minute, and other reminders pass it meanwhile. Messages have settings for their delays and attempts.
 * {@code RetryLaterException.after(delay, text)} replaces the back-off of runs and messages, and gives an HTTP client
 * that delay as {@code Retry-After}. A run that moves to another node is retried there at once. If its child
 * sleeps because memory is short, its delay is at least a minute.
 *
 * <p><b>The instance.</b> A crash restarts the child with its last saved state, and counts towards the back-off and a
 * quarantine. An <em>uncounted</em> crash does not count. A <em>pause</em> lasts at most a second. To roll back, the
 * library replaces the object with a <em>new</em> instance. The new instance continues from the last commit, and
 * meters, events and the history show no crash or restart. Its periodic {@code @Scheduled} methods keep their times.
 * The old instance gets {@code onStop(CRASHED)}, and its timers, streams and other fields end with it. To keep them,
 * throw the exception before you change anything. A child counts as <em>changed</em> if the turn has touched its state,
 * its reminders or a stream, or if it is not {@code Stateful}. So does an entity with a
 * {@code transient} field, also inside its state.
 *
 * <h2>Special cases</h2>
 *
 * <ul>
 *   <li>In a worker's run, a checked exception that is not listed rolls back like a {@code RetryLaterException}.
 *   <li>In a run, a limit of the database is a transient failure, until {@code RunLimit} makes it an answer exception.
 *       It does so at once for a job, and otherwise after many attempts.
 *   <li>A job never crashes. It decides whether its exception counts as an answer exception or as a
 *       {@code RetryLaterException}.
 *   <li>A listed exception of the application stays an answer exception, whatever its cause is.
 *   <li>The exception of a child's {@code @Scheduled} method goes to the scheduler's error handler and counts as an
 *       answer exception. A failed commit in a non-transactional child does not.
 *   <li>In a timer, a {@code RetryLaterException} is unexpected.
 *   <li>A run or message that a stop has interrupted never ends with a result. For a message, the interruption is a
 *       transient failure.
 * </ul>
 */
public final class TurnRules {

    public enum ChildKind {
        PLAIN,
        DURABLE,
        TRANSACTIONAL,
        DURABLE_ENTITY,
        TRANSACTIONAL_ENTITY;

        boolean isTransactional() {
            return this == TRANSACTIONAL || this == TRANSACTIONAL_ENTITY;
        }

        public boolean isEntity() {
            return this == DURABLE_ENTITY || this == TRANSACTIONAL_ENTITY;
        }
    }

    /** What a turn does. */
    public enum WorkKind {
        CALL,
        /** A call with a receipt, which its sender retries. */
        ONCE_CALL,
        CAST,
        /** A listener or a {@code @Scheduled} method of the child. */
        EVENT,
        /** A durable message. */
        MESSAGE,
        /** A reminder, a schedule or a job. */
        RUN,
        /** A timer, a merge or a step of a stream. */
        TIMER;

        public boolean hasCaller() {
            return this == CALL || this == ONCE_CALL;
        }

        /** Whether it is saved until it has succeeded. */
        public boolean isStored() {
            return this == MESSAGE || this == RUN;
        }

        /** Whether somebody else can cause it at will, so that its bad input must not quarantine the child. */
        public boolean isSent() {
            return hasCaller() || this == CAST || this == MESSAGE;
        }
    }

    /** How a turn has ended. {@code TurnEnds} finds that out. */
    public enum End {
        RESULT,
        BUSINESS_EXCEPTION,
        /** An answer exception whose transaction commits, unless that turns out to be a {@link #ROLLBACK}. */
        COMMITTING_EXCEPTION,
        /** SQL of an entity was refused, because it would have committed apart from the turn. */
        SEPARATE_SQL,
        /** Spring's rules or the method have rolled the transaction of the turn back. */
        ROLLBACK,
        RETRY_LATER,
        CRASH,
        FATAL_ERROR,
        /** The instance had crashed already, such as by {@code stopAbnormally}. */
        ABNORMAL_STOP,
        /** The same, and the method has then thrown an answer exception. */
        ABNORMAL_STOP_WITH_ANSWER,
        /** A stop or a lost save has cut work short that is retried. */
        INTERRUPTION,
        /** A conflict, a time limit or an outage. */
        TRANSIENT_FAILURE,
        NO_TRANSACTION,
        FAILED_COMMIT,
        /** The commit has failed with an answer exception. */
        REFUSED_COMMIT,
        UNKNOWN_COMMIT,
        BROKEN_TRANSACTION
    }

    public enum Saved {
        /** All changes stay. A plain child keeps its state only in memory. */
        ALL,
        /** Only the receipt or the end of the run, so that a retry cannot get another result. */
        ANSWER,
        NOTHING
    }

    /** What a caller gets whose call is not retried. */
    public enum Caller {
        /** The result or the exception of the method. */
        OUTCOME,
        /** An unexpected exception of an entity, as itself where that is possible. */
        EXCEPTION,
        CRASH,
        RETRY_LATER,
        UNKNOWN
    }

    public enum Retry {
        NO,
        /** As soon as an instance can take it. */
        SOON,
        /** With growing delays. {@code RetryRules} has the limits of a message, and {@code RunLimit} those of a run. */
        BACK_OFF,
        /** With growing delays, until the attempts of the message are used up. */
        ATTEMPT,
        SET_ASIDE,
        DEAD_LETTER
    }

    public enum Instance {
        CONTINUES,
        NEW_IF_CHANGED,
        NEW,
        NEW_AFTER_PAUSE,
        UNCOUNTED_CRASH,
        CRASH
    }

    public record Outcome(Saved saved, Caller caller, Retry retry, Instance instance) {}

    private static final Outcome DONE = new Outcome(Saved.ALL, Caller.OUTCOME, Retry.NO, Instance.CONTINUES);

    private TurnRules() {}

    public static Outcome decide(ChildKind child, WorkKind work, End end) {
        boolean message = work == WorkKind.MESSAGE;
        Retry afterRefusal = retry(work, Retry.NO, Retry.NO, Retry.SET_ASIDE);
        Retry afterFault = retry(work, Retry.NO, Retry.SOON, Retry.ATTEMPT);
        Retry afterNoFault = retry(work, Retry.SOON, Retry.SOON, Retry.BACK_OFF);
        Instance afterCrash = message ? Instance.UNCOUNTED_CRASH : Instance.CRASH; // its attempts limit a message
        Instance afterCommit = work.isSent() ? Instance.NEW : Instance.CRASH;
        return switch (end) {
            case RESULT -> DONE;
            case BUSINESS_EXCEPTION -> message || child.isEntity() ? decide(child, work, End.ROLLBACK) : DONE;
            case SEPARATE_SQL ->
                unsaved(Caller.CRASH, afterFault, work.isSent() ? Instance.UNCOUNTED_CRASH : Instance.CRASH);
            case COMMITTING_EXCEPTION -> message ? decide(child, work, End.ROLLBACK) : DONE;
            case ROLLBACK -> new Outcome(Saved.ANSWER, Caller.OUTCOME, afterRefusal, Instance.NEW_IF_CHANGED);
            case RETRY_LATER -> {
                Retry later = retry(work, Retry.NO, Retry.BACK_OFF, Retry.BACK_OFF);
                yield child == ChildKind.PLAIN
                        ? new Outcome(Saved.ALL, Caller.OUTCOME, later, Instance.CONTINUES)
                        : unsaved(Caller.OUTCOME, later, Instance.NEW_IF_CHANGED);
            }
            case CRASH, FATAL_ERROR -> unsaved(Caller.CRASH, afterFault, afterCrash);
            case ABNORMAL_STOP ->
                unsaved(Caller.UNKNOWN, retry(work, Retry.SOON, Retry.SOON, Retry.ATTEMPT), afterCrash);
            case ABNORMAL_STOP_WITH_ANSWER -> unsaved(Caller.OUTCOME, afterFault, afterCrash);
            case INTERRUPTION ->
                child == ChildKind.PLAIN
                        ? new Outcome(Saved.ALL, Caller.UNKNOWN, afterNoFault, Instance.CONTINUES)
                        : unsaved(Caller.UNKNOWN, afterNoFault, Instance.CRASH);
            case TRANSIENT_FAILURE ->
                unsaved(
                        Caller.RETRY_LATER,
                        retry(work, Retry.SOON, Retry.BACK_OFF, Retry.BACK_OFF),
                        Instance.NEW_AFTER_PAUSE);
            case NO_TRANSACTION ->
                unsaved(
                        Caller.RETRY_LATER,
                        work == WorkKind.CAST || work == WorkKind.EVENT ? Retry.SOON : afterNoFault,
                        Instance.CONTINUES);
            case FAILED_COMMIT -> unsaved(Caller.CRASH, afterFault, afterCommit);
            case REFUSED_COMMIT ->
                child.isTransactional()
                        ? new Outcome(Saved.ANSWER, Caller.OUTCOME, afterRefusal, Instance.NEW)
                        : unsaved(Caller.OUTCOME, afterFault, afterCommit);
            case UNKNOWN_COMMIT -> unsaved(Caller.UNKNOWN, afterNoFault, Instance.NEW_AFTER_PAUSE);
            case BROKEN_TRANSACTION ->
                new Outcome(
                        Saved.ANSWER, Caller.OUTCOME, retry(work, Retry.NO, Retry.NO, Retry.DEAD_LETTER), Instance.NEW);
        };
    }

    /** Decides for an entity . Its turn has rolled back, so only the failed work waits. */
    public static Outcome decideContained(ChildKind child, WorkKind work, End end) {
        Outcome supervised = decide(child, work, end);
        Retry retry = retry(work, Retry.NO, Retry.BACK_OFF, Retry.ATTEMPT);
        // each new instance may set the same timer again
        Instance ifChanged = work == WorkKind.TIMER ? Instance.NEW_AFTER_PAUSE : Instance.NEW_IF_CHANGED;
        Instance always = work == WorkKind.TIMER ? Instance.NEW_AFTER_PAUSE : Instance.NEW;
        return switch (end) {
            case CRASH, SEPARATE_SQL -> unsaved(Caller.EXCEPTION, retry, ifChanged);
            case FAILED_COMMIT -> unsaved(Caller.EXCEPTION, retry, always);
            case REFUSED_COMMIT -> child.isTransactional() ? supervised : unsaved(Caller.OUTCOME, retry, Instance.NEW);
            case TRANSIENT_FAILURE ->
                work == WorkKind.CALL || work == WorkKind.RUN ? unsaved(Caller.RETRY_LATER, retry, always) : supervised;
            default -> supervised;
        };
    }

    private static Outcome unsaved(Caller caller, Retry retry, Instance instance) {
        return new Outcome(Saved.NOTHING, caller, retry, instance);
    }

    /** Other work runs at most once. */
    private static Retry retry(WorkKind work, Retry ofOnceCall, Retry ofRun, Retry ofMessage) {
        return switch (work) {
            case ONCE_CALL -> ofOnceCall;
            case RUN -> ofRun;
            case MESSAGE -> ofMessage;
            case CALL, CAST, EVENT, TIMER -> Retry.NO;
        };
    }
}
