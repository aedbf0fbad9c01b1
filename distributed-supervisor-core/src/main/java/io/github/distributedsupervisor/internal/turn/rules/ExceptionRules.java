package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.exception.TooManyRemindersException;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.ClientErrors;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the exceptions of turns and of durable listeners. Pure functions, which may call methods of an exception.
 *
 * @param ofSpec the names of the answer exceptions that the spec lists
 */
public record ExceptionRules(Subject subject, ChildClass traits, Set<String> ofSpec, CallRules calls) {

    /** What method security and validation throw. */
    private static final Set<String> DENIALS = Set.of(
            "org.springframework.security.access.AccessDeniedException",
            "org.springframework.security.core.AuthenticationException",
            "jakarta.validation.ConstraintViolationException");

    /** Whose code has thrown the exception. */
    public enum Subject {
        CHILD,
        JOB,
        LISTENER
    }

    /**
     * The work that has failed.
     *
     * @param begun false when its transaction could not begin
     * @param accepted whether an interceptor, a commit or a job has made the exception an answer, whatever its class is
     */
    public record FailedWork(WorkKind kind, @Nullable Method method, boolean begun, boolean accepted) {}

    /** Recognizes conflicts, time limits and outages. */
    public interface Database {

        /** The cause of a {@code chosen} exception does not matter, because the application has made it the result. */
        boolean isTransient(boolean expected, boolean chosen);
    }

    public static ExceptionRules ofListener(CallRules calls) {
        return new ExceptionRules(Subject.LISTENER, ChildClass.PLAIN, DENIALS, calls);
    }

    public End classify(Throwable failure, FailedWork work, Database database) {
        boolean expected = isExpected(failure, work);
        if (failure instanceof UnknownCommitException) {
            return End.UNKNOWN_COMMIT;
        }
        if (failure instanceof SeparateSqlException) {
            return End.SEPARATE_SQL;
        }
        if (FatalError.of(failure) != null && (!expected || subject == Subject.LISTENER)) {
            return End.FATAL_ERROR;
        }
        if (!work.begun() && !(failure instanceof LostTenantException)) {
            return End.NO_TRANSACTION;
        }
        if (failure instanceof BrokenTransactionException) {
            return End.BROKEN_TRANSACTION;
        }
        if (database.isTransient(expected, expected && isChosen(failure, work))) {
            return End.TRANSIENT_FAILURE;
        }
        if (!expected) {
            return End.CRASH;
        }
        return asksForRetry(failure, work) ? End.RETRY_LATER : End.BUSINESS_EXCEPTION;
    }

    private boolean isExpected(Throwable failure, FailedWork work) {
        if (work.kind() == WorkKind.TIMER) {
            return false;
        }
        if (work.accepted() || failure instanceof RetryLaterException || failure instanceof UncallableException) {
            return true;
        }
        if (subject == Subject.LISTENER) {
            return false;
        }
        if (work.kind() == WorkKind.RUN && containsFailures()) {
            return endsRun(failure);
        }
        boolean ofAnotherSystem = work.kind() == WorkKind.MESSAGE
                && !calls.writer().classes().isOfApplication(failure.getClass().getName());
        return (isChecked(failure) && !ofAnotherSystem) || isListed(failure) || isDeclared(work.method(), failure);
    }

    /** Whether an exception ends the reminder of an entity, instead of causing a retry. */
    public boolean endsRun(Throwable failure) {
        return failure instanceof ChildReplyException || isInAnswers(failure);
    }

    /** Whether it is a checked exception after which the run of a worker is retried, as after a {@link RetryLaterException}. */
    public boolean postponesRun(Throwable failure) {
        return subject == Subject.CHILD && isChecked(failure) && !isListed(failure);
    }

    private static boolean isChecked(Throwable failure) {
        return !(failure instanceof Error || failure instanceof RuntimeException);
    }

    private boolean asksForRetry(Throwable failure, FailedWork work) {
        if (work.kind() == WorkKind.RUN && !work.accepted() && postponesRun(failure)) {
            return true;
        }
        if (failure instanceof InterruptedException && subject != Subject.LISTENER) {
            return failure instanceof WorkInterruptedException || work.kind() == WorkKind.MESSAGE;
        }
        return failure instanceof RetryLaterException;
    }

    private boolean isChosen(Throwable failure, FailedWork work) {
        return isListed(failure)
                || isDeclared(work.method(), failure)
                || (work.kind().hasCaller()
                        && !(failure instanceof RuntimeException || DatabaseExceptions.isOne(failure)));
    }

    /** Whether the application has named this exception as an answer exception. */
    public boolean isListed(Throwable failure) {
        return failure instanceof ChildReplyException
                || (traits.entity() && ClientErrors.isOne(failure))
                || isInAnswers(failure);
    }

    private boolean isInAnswers(Throwable failure) {
        return failure instanceof Exception && traits.isAnswer(failure, ofSpec, calls.answers());
    }

    /** {@code throws Exception} stands for the checked exceptions only, so that a crash stays recognizable. */
    private boolean isDeclared(@Nullable Method method, Throwable failure) {
        return traits.entity()
                && method != null
                && Stream.of(method.getExceptionTypes())
                        .anyMatch(type -> RuntimeException.class.isAssignableFrom(type) && type.isInstance(failure));
    }

    /** Whether an unexpected exception ends only its turn, and is no crash. */
    public boolean containsFailures() {
        return traits.entity();
    }

    /** Whether the caller gets an exception as itself, although its interface may not declare it. */
    public boolean keepsItsClass(Throwable failure) {
        return traits.entity()
                && failure instanceof Exception
                && !(failure instanceof ChildReplyException)
                && !isOfLibrary(FailureText.unwrapped(failure));
    }

    /** Recognizes the failure of a nested call. A caller would take it for that of its own call, which has run. */
    private static boolean isOfLibrary(Throwable failure) {
        return failure.getClass().getPackageName().equals(SupervisorException.class.getPackageName())
                && !(failure instanceof TooManyRemindersException
                        || failure instanceof LostTenantException
                        || failure instanceof PrincipalUnavailableException);
    }
}
