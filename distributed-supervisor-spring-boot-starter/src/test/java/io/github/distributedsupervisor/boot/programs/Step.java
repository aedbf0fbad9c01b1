package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One piece of work. Its first attempt has the given ending, and a repetition succeeds. Each effect leaves a mark such as
 * "3.1", for the first attempt of step 3.
 *
 * @param key the request key, if the work has one
 */
record Step(int id, Work work, String key, Set<Effect> effects, Callback callback, Ending ending, Then then) {

    enum Work {
        CALL,
        ONCE_CALL,
        /** An asynchronous call, and right behind it another one that adds a mark such as "3.next" to the state. */
        TWO_ONCE_CALLS,
        KEYED_CALL,
        CAST,
        EVENT,
        MESSAGE,
        KEYED_MESSAGE,
        REMINDER,
        TIMER,
        /** A handler of {@code context.consume}. */
        CONSUME,
        /** The {@code doOnCancel} of a stream. The move of the step cancels it, or else its subscriber. */
        CANCELLATION,
        /** The first run of a child's hourly {@code @Scheduled} method. */
        PERIODIC,
        JOB;

        boolean isCall() {
            return this == CALL || this == ONCE_CALL || this == TWO_ONCE_CALLS || this == KEYED_CALL;
        }

        boolean isMessage() {
            return this == MESSAGE || this == KEYED_MESSAGE;
        }

        /** Whether the library keeps it until it is finished. */
        boolean isStored() {
            return isMessage() || this == REMINDER || this == JOB;
        }

        boolean isKeyed() {
            return this == KEYED_CALL || this == KEYED_MESSAGE;
        }

        boolean isLambda() {
            return this == TIMER || this == CONSUME || this == CANCELLATION;
        }

        /** The effects that such work can have. */
        Set<Effect> effects() {
            return switch (this) {
                case JOB -> EnumSet.of(Effect.SQL, Effect.SEND, Effect.PUBLISH);
                case CANCELLATION -> EnumSet.of(Effect.STATE, Effect.SQL, Effect.REMINDER);
                case PERIODIC -> EnumSet.of(Effect.STATE, Effect.SQL, Effect.SEND, Effect.REMINDER);
                default -> EnumSet.allOf(Effect.class);
            };
        }
    }

    enum Effect {
        STATE,
        SQL,
        SEND,
        /** An event for a durable listener. */
        PUBLISH,
        /** A message to the child itself, with a delay of an hour. It adds a mark such as "3.1.late" to the state. */
        DELAYED_SEND,
        REMINDER,
        ELEMENT,
        TERMINATION
    }

    /** What a delayed message does to the waiting one that has the name of its child. */
    enum Naming {
        NOTHING,
        /** It takes that name. */
        REPLACES,
        CANCELS;

        /** Depends on the step and the attempt, so that a repetition can differ from what was rolled back. */
        static Naming of(String mark) {
            return List.of(REPLACES, CANCELS, REPLACES, NOTHING, REPLACES).get(Math.floorMod(mark.hashCode(), 5));
        }
    }

    enum Ending {
        RESULT,
        LISTED_EXCEPTION,
        CHECKED_EXCEPTION,
        /** A checked exception from outside the application's packages. */
        IO_EXCEPTION,
        /** An exception with a 4xx status that is not listed. */
        CLIENT_ERROR,
        CRASH,
        RETRY_LATER,
        CONFLICT,
        /** The statement of a job exceeds a limit of the server. */
        OVER_LIMIT,
        FAILED_COMMIT,
        /** Throws in each try until the bystanders are done. Only the successful try counts as an attempt. */
        KEEPS_FAILING,
        /** Blocks like a socket read until the bystanders are done, and then succeeds. */
        HANGS,
        /** Blocks until a restart interrupts it, and then returns as if it had finished. */
        SWALLOWS_INTERRUPTION;

        boolean isChecked() {
            return this == CHECKED_EXCEPTION || this == IO_EXCEPTION;
        }

        boolean blocks() {
            return this == HANGS || this == SWALLOWS_INTERRUPTION;
        }

        /** Whether it goes on until the {@link Bystanders} end it. */
        boolean lasts() {
            return blocks() || this == KEEPS_FAILING;
        }
    }

    /** What the child does between this work and the next. */
    enum Then {
        STAY,
        SLEEP,
        MOVE,
        /** The delays of its messages end. */
        WAIT_AN_HOUR,
        /** It sleeps for longer than its {@code expireAfter}. */
        EXPIRE,
        /** An operator ends it. */
        TERMINATE
    }

    static Step of(int id, Work work, Effect... effects) {
        return new Step(id, work, "a", Set.of(effects), Callback.METHOD, Ending.RESULT, Then.STAY);
    }

    boolean has(Effect effect) {
        return effects.contains(effect);
    }

    boolean returnsFuture() {
        return callback == Callback.THEN_RUN || work == Work.TWO_ONCE_CALLS;
    }

    boolean hasTransactionIn(Kind kind) {
        return kind.isAnnotated() && !work.isLambda() && !returnsFuture();
    }

    /** The method that returns a future is another request, so it has keys of its own. */
    String requestKey() {
        return returnsFuture() ? key + "-later" : key;
    }

    Step with(Work other) {
        return new Step(id, other, key, effects, callback, ending, then);
    }

    Step with(Callback other) {
        return new Step(id, work, key, effects, other, ending, then);
    }

    Step with(Ending other) {
        return new Step(id, work, key, effects, callback, other, then);
    }

    Step with(Then other) {
        return new Step(id, work, key, effects, callback, ending, other);
    }

    Step without(Effect effect) {
        Set<Effect> fewer = new TreeSet<>(effects);
        fewer.remove(effect);
        return new Step(id, work, key, fewer, callback, ending, then);
    }

    @Override
    public String toString() {
        return id + ": " + work + (work.isKeyed() ? " '" + requestKey() + "'" : "") + " makes " + new TreeSet<>(effects)
                + " in " + callback + ", ends with " + ending + (then == Then.STAY ? "" : ", then " + then);
    }

    /** Whether it sets the flag of its thread again after it has swallowed an interruption. */
    boolean restoresInterruption() {
        return id % 2 == 1;
    }
}
