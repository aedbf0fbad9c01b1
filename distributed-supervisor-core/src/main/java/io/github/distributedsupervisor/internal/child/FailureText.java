package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.Thrown;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions to text. Nodes always exchange the text, because the other node may not have the class. */
public final class FailureText {

    private static final int LONGEST = 8_000;
    private static final int LONGEST_KEPT = 2_000;
    private static final int STACK_BYTES = 2_000;
    private static final int MOST_CAUSES = 10;

    private FailureText() {}

    public static String messageOf(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? "" : cut(message, LONGEST);
    }

    static String stackOf(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return cut(text.toString(), LONGEST);
    }

    /** Class and message in one line. */
    public static String summaryOf(Throwable failure) {
        String message = messageOf(failure);
        return message.isEmpty()
                ? failure.getClass().getName()
                : failure.getClass().getName() + ": " + message;
    }

    /** The failure for the record of a child. It is short, because the record is written often. */
    public static ChildFailure failureOf(Throwable failure, long incarnation, long epochMillis) {
        return new ChildFailure(
                Instant.ofEpochMilli(epochMillis),
                incarnation,
                failure.getClass().getName(),
                cut(messageOf(failure), LONGEST_KEPT) + adviceOnWrapper(failure),
                cut(stackOf(failure), LONGEST_KEPT));
    }

    /** Estimates the memory that an exception and its causes take. Calls their methods, which can be user code. */
    public static long bytesOf(@Nullable Throwable failure) {
        long bytes = 0;
        Throwable each = failure;
        for (int i = 0; each != null && i < MOST_CAUSES; i++) {
            bytes += STACK_BYTES + String.valueOf(each.getMessage()).length();
            each = each.getCause();
        }
        return bytes;
    }

    static Reply.Failed reply(Throwable failure, boolean crashed) {
        return reply(failure, crashed, false, null);
    }

    static Reply.Failed reply(Throwable failure, boolean crashed, boolean refused, @Nullable Thrown thrown) {
        return new Reply.Failed(
                failure.getClass().getName(),
                messageOf(failure) + (crashed ? adviceOnWrapper(failure) : ""),
                stackOf(failure),
                crashed,
                refused,
                thrown);
    }

    /** The end of the log line of a crash: what would prevent it. Empty if nothing is known. */
    public static String adviceOnCrash(Throwable failure, Crash crash) {
        if (crash == Crash.PUT_OFF) {
            return ", because a method threw RetryLaterException after it had changed the state or called terminate(). It continues with its state from before this call. Throw that exception before the method changes anything";
        }
        if (crash != Crash.PLAIN) {
            return ", because a commit has failed"
                    + (crash == Crash.TAKEN_BACK
                            ? ". It continues with its state from before this message, and the restart does not count towards a quarantine"
                            : ", and its state may have changes that the database lacks")
                    + ". To refuse such input without a restart, look for the conflict before the method changes anything";
        }
        Throwable cause = unwrapped(failure);
        if (cause instanceof ChildInvocationException || cause instanceof ChildCallTimeoutException) {
            return LogText.of(", because a call failed: " + messageOf(cause) + adviceOnWrapper(cause));
        }
        return failure instanceof RuntimeException && !isOfTheLibrary(failure)
                ? ". If its methods throw this exception to refuse a message before they change anything, keep the child running with"
                        + " @SupervisedChild(answers = " + failure.getClass().getSimpleName()
                        + ".class), or for all types with distributed-supervisor.answers"
                : "";
    }

    /** Such as the refusal of a state, which is a crash whatever is listed. */
    private static boolean isOfTheLibrary(Throwable failure) {
        return failure.getClass() == SupervisorException.class
                || failure instanceof InvalidMessageException
                || failure instanceof MessageTooLargeException;
    }

    /** What to do when the answer of another child has ended a method. Empty for other exceptions. */
    private static String adviceOnWrapper(Throwable failure) {
        return unwrapped(failure) instanceof ChildInvocationException wrapper && !wrapper.crashed()
                ? ". That answer arrived inside a ChildInvocationException, to which 'answers' does not apply. Either declare it on the method of child '"
                        + wrapper.child() + "' (throws " + wrapper.remoteType()
                        + " in its interface), or catch the ChildInvocationException"
                : "";
    }

    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    private static String cut(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest) + "...";
    }

    public static ChildFailure withoutStack(ChildFailure failure) {
        return new ChildFailure(failure.at(), failure.incarnation(), failure.type(), failure.message(), "");
    }
}
