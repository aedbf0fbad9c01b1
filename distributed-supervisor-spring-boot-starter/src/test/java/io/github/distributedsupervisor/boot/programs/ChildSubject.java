package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.programs.Attempt.CheckedException;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.web.server.ResponseStatusException;

/**
 * Takes the steps of a program on a new child. A child takes one turn at a time, so work that has begun is over when a later
 * call is answered. No wait depends on what the model expects.
 */
final class ChildSubject implements StarterRunner.Subject {

    private final StarterRunner runner;
    private final DistributedSupervisor supervisor;
    private final Kind kind;
    private final Script script;
    private final String name;
    private final String stored;
    private final Actor actor;

    /** The last successful call with a key. */
    private @Nullable Step lastKeyedCall;

    ChildSubject(StarterRunner runner, Kind kind, Script script) {
        this.runner = runner;
        this.supervisor = runner.context().getBean(DistributedSupervisor.class);
        this.kind = kind;
        this.script = script;
        this.name = EntityName.of(kind.name(), script.id);
        this.stored = Script.stored(name);
        this.actor = supervisor.child(name, Actor.class);
        Script.RUNNING.put(Script.key(script.id), script);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void doHealthyWork() {
        if (!script.cue.step.ending().blocks()) { // a call may wait for a running turn
            actor.view();
        }
    }

    @Override
    public void take(Step step, Map<Aspect, Object> seen) {
        if (step.ending() == Ending.KEEPS_FAILING && !step.work().isStored()) {
            sendBadRequests(step);
        }
        if (step.has(Effect.ELEMENT)) {
            Viewer viewer = new Viewer(actor.elements());
            work(step, seen);
            actor.completeElements();
            seen.put(Aspect.ELEMENT_SEEN, viewer.awaitEnd().contains(step.id() + ".1"));
        } else {
            work(step, seen);
        }
        switch (step.then()) {
            case STAY -> {}
            case SLEEP -> sleepAfter(step);
            case WAIT_AN_HOUR -> {
                actor.view();
                runner.endDelays(stored);
                runner.awaitMessages(stored);
            }
            case EXPIRE -> expireAfter(step);
            case TERMINATE -> {
                actor.view();
                supervisor.terminateChild(name);
            }
            case MOVE -> {
                actor.view();
                runner.moveAway(name, script.node);
            }
        }
        Actor.View view = viewWithoutOldMessages();
        seen.put(Aspect.STATE, view.state());
        seen.put(Aspect.REMINDERS, view.reminders());
        if (step.ending() != Ending.RESULT) {
            runner.ofOtherNode(script)
                    .ifPresent(rows -> seen.put(
                            Aspect.CRASHES, rows.child(name).orElseThrow().restartsInWindow()));
        }
        if (step.then() == Then.WAIT_AN_HOUR
                || (step.work().isKeyed() && step.effects().size() % 2 == 0)) {
            makeRetriesLate();
        }
    }

    /** The clock of a cluster cannot skip an hour. So other keys push the receipts out of the record, as that time would. */
    private void makeRetriesLate() {
        for (int i = 0; i < 3; i++) {
            actor.crowd(UUID.randomUUID().toString());
        }
    }

    private void sendBadRequests(Step step) {
        for (int i = 0; i < Bystanders.BAD_REQUESTS; i++) {
            if (step.work() == Work.CAST) {
                supervisor.cast(name, "go");
            } else {
                failureOf(step);
            }
        }
        runner.awaitUntil("the bystanders are done", () -> !script.cue.keepsFailing());
    }

    private Actor.View viewWithoutOldMessages() {
        Actor.View view = actor.view();
        if (script.terminated.getAndSet(false)) {
            runner.awaitEndOfOwnMessages(stored);
        }
        return view;
    }

    private void expireAfter(Step step) {
        boolean hasReminders = !viewWithoutOldMessages().reminders().isEmpty();
        ChildSpec usual = ChildSpec.of(kind.name()).name(name);
        supervisor.update(usual.expireAfter(Duration.ofMillis(1)));
        sleepAfter(step);
        runner.awaitExpiry(stored, hasReminders);
        actor.view();
        supervisor.update(usual);
    }

    /** No call follows successful work, because it would save what that has left unsaved. */
    private void sleepAfter(Step step) {
        if (step.ending() != Ending.RESULT) {
            actor.view(); // or the sleep could overtake the restart
        }
        script.allowSleep();
        runner.awaitUntil("the child sleeps", () -> script.rests);
        script.forbidSleep();
    }

    /** Returns when the last attempt has at least begun, unless the move of the step causes it. */
    private void work(Step step, Map<Aspect, Object> seen) {
        switch (step.work()) {
            case CALL, ONCE_CALL, TWO_ONCE_CALLS, KEYED_CALL -> {
                Throwable failure = failureOf(step);
                seen.put(Aspect.ANSWER, failure == null ? Ending.RESULT : endingOf(failure));
                seen.put(Aspect.WRAPPED, failure instanceof ChildInvocationException);
                if (!kind.isPlain()) {
                    runner.ofOtherNode(script).ifPresent(rows -> seen.put(Aspect.SAVED_AT_ANSWER, savedState(rows)));
                }
                if (failure == null && step.work() == Work.KEYED_CALL && !kind.isPlain()) {
                    lastKeyedCall = step;
                    if (step.has(Effect.TERMINATION)) {
                        retryLastCall(step);
                    }
                }
            }
            case MESSAGE, KEYED_MESSAGE -> {
                send(step);
                runner.awaitMessages(stored);
                seen.put(Aspect.SET_ASIDE, runner.discardRefused(stored));
            }
            case CAST -> begin(() -> supervisor.cast(name, "go"));
            case EVENT -> begin(this::publish);
            case TIMER -> begin(actor::setTimer);
            case CONSUME -> begin(actor::consume);
            case REMINDER -> {
                begin(actor::setReminder);
                runner.awaitUntil(
                        "the reminder is done", () -> !actor.view().reminders().contains(Actor.DUE));
            }
            case CANCELLATION -> {
                Viewer viewer = new Viewer(actor.untilCancelled());
                if (step.then() != Then.MOVE) {
                    begin(viewer::cancel);
                }
            }
            case PERIODIC -> {
                begin(actor::view);
                actor.view();
                runner.awaitSchedulers(); // a new instance may have planned another run
                actor.view();
                script.cue = new Script.Cue(Step.of(0, Work.CALL)); // the runs of later instances do nothing
            }
            case JOB -> throw new IllegalArgumentException("a child is no job");
        }
    }

    /** Makes only the first request of a step, and throws what that fails with. */
    void trigger(Step step) {
        switch (step.work()) {
            case CALL, ONCE_CALL, TWO_ONCE_CALLS, KEYED_CALL -> {
                Throwable failure = failureOf(step);
                if (failure != null) {
                    throw new CompletionException(failure);
                }
            }
            case MESSAGE, KEYED_MESSAGE -> send(step);
            case CAST -> supervisor.cast(name, "go");
            case TIMER -> actor.setTimer();
            case CONSUME -> actor.consume();
            case REMINDER -> actor.setReminder();
            case CANCELLATION -> actor.untilCancelled().blockFirst();
            case EVENT, PERIODIC, JOB -> throw new IllegalArgumentException("it has no request");
        }
    }

    /** Fails unless the child, which has ended, answers from its receipt. */
    private void retryLastCall(Step step) {
        Actor ended = supervisor.existingEntity(kind.name(), script.id, Actor.class);
        try {
            if (step.returnsFuture()) {
                ended.keyedLater(step.requestKey()).join();
            } else {
                ended.keyed(step.requestKey());
            }
        } catch (CheckedException | IOException e) {
            throw new IllegalStateException("the retry has got another answer", e);
        }
    }

    /** The row of a child that has terminated itself keeps an earlier state until the instance has stopped. */
    private Object savedState(SupervisorOperations rows) {
        return rows.state(name)
                .filter(saved -> saved.status() != ChildStatus.STOPPING)
                .map(SavedState::value)
                .orElse(List.of());
    }

    private void begin(Runnable trigger) {
        trigger.run();
        runner.awaitUntil("the work begins", () -> script.cue.attempts.get() > 0);
    }

    private void publish() {
        actor.view(); // an event starts no child
        AvailabilityChangeEvent.publish(runner.contextOfHost(script), new Actor.Signal(kind.name(), script.id));
    }

    private void send(Step step) {
        try {
            invoke(supervisor.messages().to(kind.name(), script.id, Actor.class), step);
        } catch (CheckedException | IOException e) {
            throw new IllegalStateException("a send has run the method", e);
        }
    }

    private @Nullable Throwable failureOf(Step step) {
        try {
            if (step.returnsFuture()) {
                invokeLater(step);
            } else {
                invoke(actor, step);
            }
            return null;
        } catch (CheckedException | IOException | RuntimeException e) {
            return e instanceof CompletionException ? e.getCause() : e;
        }
    }

    private static void invoke(Actor target, Step step) throws CheckedException, IOException {
        switch (step.work()) {
            case KEYED_CALL, KEYED_MESSAGE -> target.keyed(step.requestKey());
            case ONCE_CALL -> target.once();
            default -> target.call();
        }
    }

    private void invokeLater(Step step) {
        CompletableFuture<Void> answer = switch (step.work()) {
            case KEYED_CALL -> actor.keyedLater(step.requestKey());
            case CALL -> actor.callLater();
            default -> actor.onceLater();
        };
        CompletableFuture<Void> next = step.work() == Work.TWO_ONCE_CALLS ? actor.add(step.id() + ".next") : answer;
        script.cue.called.complete(true);
        next.join();
        answer.join();
    }

    private static Object endingOf(Throwable failure) {
        if (failure instanceof ListedException) {
            return Ending.LISTED_EXCEPTION;
        } else if (failure instanceof CheckedException) {
            return Ending.CHECKED_EXCEPTION;
        } else if (failure instanceof IOException) {
            return Ending.IO_EXCEPTION;
        } else if (failure instanceof ResponseStatusException) {
            return Ending.CLIENT_ERROR;
        } else if (failure instanceof ArithmeticException
                || failure instanceof CannotAcquireLockException
                || failure instanceof TransactionSystemException) {
            return Ending.CRASH;
        } else if (failure instanceof RetryLaterException) {
            return Ending.RETRY_LATER;
        }
        return failure instanceof ChildInvocationException remote && remote.crashed()
                ? Ending.CRASH
                : failure.toString();
    }

    @Override
    public void close() {
        supervisor.terminateChild(name);
        Script.RUNNING.remove(Script.key(script.id));
        if (lastKeyedCall != null) {
            retryLastCall(lastKeyedCall);
        }
    }
}
