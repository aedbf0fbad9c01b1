package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.AnswerNotKeptException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OnceUnsupportedException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import org.jspecify.annotations.Nullable;

/** Why a call gets no answer, usually one that takes effect once. Sent by name, in the place of the class of an exception. */
public enum Rejection {
    UNSUPPORTED,
    FULL,
    KEY_MISSING,
    KEY_REUSED,
    INTERRUPTED,
    NOT_KEPT,
    /** No node can read the state of the child. This applies to all calls. */
    UNREADABLE,
    /** The child belongs to a tenant that the caller does not have. This applies to all calls. */
    OTHER_TENANT;

    /** No class has such a name. */
    public String type() {
        return "once:" + name();
    }

    /** Whether the child has refused a call without looking whether it was executed before. */
    public static boolean ignoresReceipts(ExceptionReader.Failure failed) {
        return failed.type().equals(UNSUPPORTED.type())
                || failed.type().equals(UNREADABLE.type())
                || failed.type().equals(OTHER_TENANT.type());
    }

    /** Whether the child itself has asked for a later repetition. */
    public static boolean isRetryLater(ExceptionReader.Failure failed) {
        return !failed.crashed() && failed.type().equals(RetryLaterException.class.getName());
    }

    /** The exception for the caller; null when the failure is an exception of the child. */
    static @Nullable SupervisorException in(ExceptionReader.Failure failed, String child) {
        for (Rejection each : values()) {
            if (failed.refused() && each.type().equals(failed.type())) {
                return each.toException("child '" + child + "' " + failed.message());
            }
        }
        return null;
    }

    private SupervisorException toException(String message) {
        return switch (this) {
            case UNSUPPORTED -> new OnceUnsupportedException(message);
            case FULL -> new MailboxFullException(message);
            case KEY_MISSING, KEY_REUSED -> new RequestKeyException(message, this == KEY_REUSED);
            case INTERRUPTED -> new OutcomeUnknownException(message, null);
            case OTHER_TENANT -> new OtherTenantException(message);
            case NOT_KEPT -> new AnswerNotKeptException(message);
            case UNREADABLE -> new ChildUnavailableException(message);
        };
    }
}
