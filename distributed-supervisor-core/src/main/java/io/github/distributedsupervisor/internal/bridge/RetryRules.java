package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.support.AttemptCount;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a failed message is tried again, and when it is a dead letter. Pure functions. The row has a column only for the
 * attempts. The other counts begin the text of its failure, where operators can read them.
 *
 * @param now in epoch millis
 */
public record RetryRules(StoredMessage message, MessagePolicy policy, long now) {

    /**
     * Begins the cause of a failure that does not come from the message, such as a conflict or a lost connection. Other nodes read
     * it from the row, so its wording must not change.
     */
    public static final String ITS_RECEIVER = "its receiver ";

    /** Is part of the cause when the receiver could not be reached or started. */
    public static final String UNREACHED = ITS_RECEIVER + "is unavailable: ";

    /** Such a message waits for a deployment or an operator, which take longer anyway. */
    private static final long UNTRIED_MILLIS = 3_000;

    /** Conflicts are usual, and a delay lasts at least until the next sweep. */
    private static final int RETRIED_AT_ONCE = 3;

    /** A message that has used more attempts on conflicts and time limits probably causes them itself. */
    private static final int EXCUSED_ATTEMPTS = 3;

    /** Shortens a delay by up to this share, so that messages which have failed together do not return together. */
    private static final double JITTER = 0.25;

    private static final Pattern IN_A_ROW = Pattern.compile("failure (\\d{1,9}) in a row since (\\d{4}-[-:.T\\d]+Z): ");
    private static final String BATCH_WAITS = "its batch waits until ";
    private static final Pattern SCOUT = Pattern.compile(IN_A_ROW.pattern() + BATCH_WAITS + "(\\d{4}-[-:.T\\d]+Z): ");
    private static final String UNDER_WAY = ", and another attempt has begun";
    private static final Pattern LOSSES =
            Pattern.compile("its node has failed (\\d) of \\d times(" + UNDER_WAY + ")?: ");

    public static RetryRules of(StoredMessage message, MessageTable table, Time time) {
        return new RetryRules(
                message, table.policies().of(MessageTable.typeOf(message.receiver())), time.epochMillis());
    }

    /** Its method or its commit has failed. */
    public MessageFailure crashed(String cause) {
        return attempt(delayAfter(message.attempts() + 1), cause);
    }

    /** Its method has asked for a retry, which says that the message itself is sound. */
    public MessageFailure retryLater(String cause, @Nullable Duration asked) {
        return retryLater(cause, asked, now);
    }

    /** Judges the limit by the start of the attempt, so that the method has known that its attempt was the last. */
    public MessageFailure retryLater(String cause, @Nullable Duration asked, long beganAt) {
        Streak streak = streak();
        boolean over = isOver(streak, beganAt);
        long delay = earlier(SCOUT)
                .map(note -> Instant.parse(note.group(3)).toEpochMilli() - now)
                .filter(untilBatch -> untilBatch > 0)
                .orElseGet(() -> delayFor(asked).toMillis());
        return over ? deadLetter(streak.before(cause)) : free(delay, streak.before(cause));
    }

    /** It is tried at once, while the rest of its batch waits. If it is put off too, it comes back with them. */
    public MessageFailure scouts(String cause, Duration delayOfBatch) {
        Instant until = Instant.ofEpochMilli(now + delayOfBatch.toMillis());
        return free(0, streak().before(BATCH_WAITS + until + ": " + cause));
    }

    /** The delay after a method has asked for a retry. */
    public Duration delayFor(@Nullable Duration asked) {
        return asked != null ? asked : Duration.ofMillis(delayAfter(streak().failures()));
    }

    /** Whether a request for a retry makes it a dead letter, in an attempt that has begun at this time. */
    public boolean isOutOfTime(long beganAt) {
        return earlier(IN_A_ROW).isPresent()
                ? isOver(streak(), beganAt)
                : policy.retryLaterLimit().isZero();
    }

    /** Whether an event has only been put off, so that nothing speaks against its content, and is no {@linkplain #scouts scout}. */
    public static boolean mayShareCall(MessageFailure last) {
        return last.attempts() == 0
                && IN_A_ROW.matcher(last.cause()).lookingAt()
                && !SCOUT.matcher(last.cause()).lookingAt();
    }

    /**
     * It has met a conflict or a time limit although the database answers.
     *
     * @param cheap whether the attempt was so harmless that the first few are retried at once, and are not counted
     */
    public MessageFailure failedTransiently(String cause, boolean cheap) {
        Streak streak = streak();
        int counted = streak.failures() - (cheap ? RETRIED_AT_ONCE : 0);
        return counted > 0
                ? attempt(delayAfter(counted), streak.before(cause))
                : free(delayAfter(counted), streak.before(cause));
    }

    /** Its method has not run, for lack of a connection. */
    public MessageFailure notBegun(String cause) {
        Streak streak = streak();
        return free(delayAfter(streak.failures() - RETRIED_AT_ONCE), streak.before(cause));
    }

    /** It could not be tried, which changes none of its counts. */
    public MessageFailure untried(String cause) {
        return free(UNTRIED_MILLIS, counts() + cause);
    }

    /** Its receiver could not be reached or started. */
    public MessageFailure unreached(String cause) {
        return counting(failedAttempts(message.failure()), untried(UNREACHED + cause));
    }

    public MessageFailure deadLetter(String cause) {
        return new MessageFailure(message.attempts() + 1, MessageFailure.NEVER, cause);
    }

    /** Whether an attempt that begins at this time has reached one of the limits, so that its failure makes a dead letter. */
    public boolean isLast(long beganAt) {
        return message.attempts() + 1 >= policy.maxAttempts() || isOutOfTime(beganAt);
    }

    private boolean isOver(Streak streak, long beganAt) {
        return Math.max(0, beganAt - streak.since().toEpochMilli())
                >= policy.retryLaterLimit().toMillis();
    }

    /** How many attempts have failed, including those that the limit on attempts does not count. */
    public static int failedAttempts(@Nullable MessageFailure last) {
        if (last == null) {
            return 0;
        }
        Matcher streak = IN_A_ROW.matcher(last.cause());
        int inARow = streak.lookingAt() ? Integer.parseInt(streak.group(1)) : 0;
        return AttemptCount.in(last.cause(), Math.max(last.attempts(), inARow));
    }

    /** Notes that number in a failure that is retried, unless its other counts tell it. */
    public static MessageFailure counting(int failedAttempts, MessageFailure next) {
        return next.status() != FailedMessage.Status.RETRYING || failedAttempts(next) == failedAttempts
                ? next
                : new MessageFailure(
                        next.attempts(),
                        next.retryAt(),
                        AttemptCount.addTo(next.cause(), failedAttempts, MessageFailure.LONGEST));
    }

    /** Whether this failed message is probably sound, and so goes to the next child with its receiver's name like the others. */
    public boolean outlivesItsReceiver() {
        MessageFailure last = Objects.requireNonNull(message.failure());
        return last.retryAt() != MessageFailure.NEVER
                && last.attempts() <= EXCUSED_ATTEMPTS
                && last.cause().startsWith(counts() + ITS_RECEIVER);
    }

    /** Refuses a failed message whose receiver ends, so that it holds back no message to the next child with that name. */
    public MessageFailure receiverEnded() {
        MessageFailure last = Objects.requireNonNull(message.failure());
        return new MessageFailure(
                last.attempts(),
                MessageFailure.REFUSED,
                ITS_RECEIVER + "has ended after this failure: " + last.cause());
    }

    // ---- the texts of a message that may kill its node; NodeKillers has the rule

    /**
     * How many nodes have failed during its attempts. The usual attempt leaves no note, so the first loss is assumed.
     *
     * @param hostWasLost whether its receiver has lost its host since the last attempt
     */
    public int losses(boolean hostWasLost) {
        return earlier(LOSSES)
                .map(note -> Integer.parseInt(note.group(1)) + (hostWasLost && note.group(2) != null ? 1 : 0))
                .orElse(hostWasLost ? 1 : 0);
    }

    /** Written before an attempt that follows a loss. */
    public MessageFailure beforeAttempt(int losses) {
        return NodeKillers.isHeldBack(losses)
                ? deadLetter(lossesOf(losses) + ": its method may exhaust the memory, or end the process")
                : new MessageFailure(message.attempts(), 0, lossesOf(losses) + UNDER_WAY + ": it may not be the cause");
    }

    /** Its method has met a fatal error of the JVM, which counts like the loss of the node. */
    public MessageFailure failedFatally(int earlierLosses, String cause) {
        int losses = NodeKillers.count(earlierLosses, true);
        String text = lossesOf(losses) + ": " + cause;
        return NodeKillers.isHeldBack(losses) ? deadLetter(text) : crashed(text);
    }

    private static String lossesOf(int losses) {
        return "its node has failed " + losses + " of " + NodeKillers.LIMIT + " times";
    }

    /** The text of a failure without the count at its beginning, so that equal failures can be recognized. */
    public static String withoutCount(String cause) {
        return IN_A_ROW.matcher(AttemptCount.without(cause)).replaceFirst("");
    }

    private record Streak(int failures, Instant since) {

        String before(String cause) {
            return "failure " + failures + " in a row since " + since + ": " + cause;
        }
    }

    private Streak streak() {
        return earlier(IN_A_ROW)
                .map(note -> new Streak(Integer.parseInt(note.group(1)) + 1, Instant.parse(note.group(2))))
                .orElseGet(() -> new Streak(1, Instant.ofEpochMilli(now)));
    }

    private String counts() {
        return earlier(LOSSES).or(() -> earlier(IN_A_ROW)).map(Matcher::group).orElse("");
    }

    private Optional<Matcher> earlier(Pattern counts) {
        return Optional.ofNullable(message.failure())
                .map(failure -> counts.matcher(failure.cause()))
                .filter(Matcher::lookingAt);
    }

    private MessageFailure attempt(long delay, String cause) {
        int attempts = message.attempts() + 1;
        return attempts >= policy.maxAttempts() ? deadLetter(cause) : new MessageFailure(attempts, now + delay, cause);
    }

    /** A retry without a delay does not depend on the clock, which may be behind after a restart of all nodes. */
    private MessageFailure free(long delay, String cause) {
        return new MessageFailure(message.attempts(), delay == 0 ? 1 : now + delay, cause);
    }

    private long delayAfter(int failures) {
        if (failures < 1) {
            return 0;
        }
        long delay = BackOff.doubling(policy.initialDelay(), policy.maxDelay()).millis(failures - 1);
        double jitter = new SplittableRandom(message.id() * 1_000_003 + failures).nextDouble(JITTER);
        return (long) Math.ceil(delay * (1 - jitter));
    }
}
