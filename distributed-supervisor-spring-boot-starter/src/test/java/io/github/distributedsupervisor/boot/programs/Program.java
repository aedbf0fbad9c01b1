package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.List;
import java.util.stream.Collectors;

/** What one child or job is made to do, one step after the other. */
record Program(Kind kind, List<Step> steps) {

    /** The methods of an annotated child, and those of both jobs, have {@code @Transactional}. */
    enum Kind {
        PLAIN,
        PLAIN_ANNOTATED,
        DURABLE,
        DURABLE_ANNOTATED,
        /** Is annotated, and has a {@code @Scheduled} method. */
        DURABLE_PERIODIC,
        TRANSACTIONAL,
        TRANSACTIONAL_ANNOTATED,
        TRANSACTIONAL_PERIODIC,
        DURABLE_ENTITY,
        DURABLE_ENTITY_ANNOTATED,
        TRANSACTIONAL_ENTITY,
        TRANSACTIONAL_ENTITY_ANNOTATED,
        /** Its events are its messages. */
        TRANSACTIONAL_LISTENER,
        /** Has no transaction, so each of its effects is saved at once. */
        LISTENER,
        JOB,
        TRANSACTIONAL_JOB;

        boolean isEntity() {
            return name().contains("ENTITY");
        }

        boolean isBean() {
            return isJob() || isListener();
        }

        boolean isListener() {
            return this == LISTENER || this == TRANSACTIONAL_LISTENER;
        }

        boolean isPlain() {
            return this == PLAIN || this == PLAIN_ANNOTATED;
        }

        boolean isTransactional() {
            return name().startsWith("TRANSACTIONAL");
        }

        boolean isAnnotated() {
            return this != PLAIN
                    && this != DURABLE
                    && this != TRANSACTIONAL
                    && this != LISTENER
                    && !name().endsWith("ENTITY");
        }

        boolean isPeriodic() {
            return this == DURABLE_PERIODIC || this == TRANSACTIONAL_PERIODIC;
        }

        boolean isJob() {
            return this == JOB || this == TRANSACTIONAL_JOB;
        }
    }

    /** Whether Java and the manual allow such an application. */
    boolean isValid() {
        return !steps.isEmpty()
                && steps.stream()
                        .allMatch(step ->
                                allowsWork(step) && allowsCallback(step) && allowsEnding(step) && allowsDelays(step))
                && steps.stream()
                        .allMatch(step -> step.effects().stream().allMatch(effect -> allows(kind, step, effect)))
                && steps.stream().skip(1).noneMatch(step -> step.work() == Work.PERIODIC);
    }

    static boolean allows(Kind kind, Step step, Step.Effect effect) {
        return step.work().effects().contains(effect)
                && switch (effect) {
                    case SEND -> true;
                    case SQL -> !kind.isEntity() || !kind.isTransactional() || step.hasTransactionIn(kind);
                    case PUBLISH -> kind.isTransactional() || kind.isBean();
                    case DELAYED_SEND -> kind.isTransactional() && !kind.isBean();
                    case STATE, REMINDER, ELEMENT, TERMINATION -> !kind.isBean();
                };
    }

    private boolean allowsWork(Step step) {
        if (kind.isBean()) {
            return step.work() == (kind.isJob() ? Work.JOB : Work.MESSAGE)
                    && (step.then() == Then.STAY || step.then() == Then.MOVE);
        }
        return switch (step.work()) {
            case CALL, CAST, REMINDER, TIMER, CONSUME, CANCELLATION -> true;
            case EVENT -> !kind.isEntity();
            case ONCE_CALL, TWO_ONCE_CALLS, KEYED_CALL -> !kind.isPlain();
            case MESSAGE, KEYED_MESSAGE -> kind.isTransactional();
            case PERIODIC -> kind.isPeriodic();
            case JOB -> false;
        };
    }

    private boolean allowsDelays(Step step) {
        return kind.isTransactional() || step.then() != Then.WAIT_AN_HOUR;
    }

    private boolean allowsCallback(Step step) {
        return switch (step.callback()) {
            case METHOD -> true;
            case BEFORE_COMMIT, AFTER_COMMIT -> step.hasTransactionIn(kind);
            case THEN_RUN -> step.work().isCall();
        };
    }

    private boolean allowsEnding(Step step) {
        return switch (step.ending()) {
            case RESULT -> true;
            case CHECKED_EXCEPTION, IO_EXCEPTION -> !step.work().isLambda();
            case CLIENT_ERROR ->
                (kind.isEntity() || kind.isListener()) && !step.work().isLambda();
            case HANGS -> canLast(step);
            case KEEPS_FAILING ->
                canLast(step) && (kind.isEntity() || step.work().isMessage());
            case SWALLOWS_INTERRUPTION -> canLast(step) && step.work().isStored();
            case FAILED_COMMIT -> step.hasTransactionIn(kind);
            case OVER_LIMIT -> step.work() == Work.JOB;
            case LISTED_EXCEPTION, CRASH, RETRY_LATER, CONFLICT -> step.work() != Work.CANCELLATION;
        };
    }

    /** Leaves out work that a receipt could skip, and what ends with an instance. */
    private static boolean canLast(Step step) {
        return switch (step.work()) {
            case CALL, ONCE_CALL, CAST, MESSAGE, REMINDER, JOB ->
                !step.returnsFuture() && !step.has(Step.Effect.ELEMENT);
            default -> false;
        };
    }

    Program withoutLastingEndings() {
        return new Program(
                kind,
                steps.stream()
                        .map(step -> step.ending().lasts() ? step.with(Step.Ending.RESULT) : step)
                        .toList());
    }

    @Override
    public String toString() {
        return kind + steps.stream().map(step -> "\n    " + step).collect(Collectors.joining());
    }
}
