package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.server.ResponseStatusException;

/** The code of the application for one attempt of a step: it makes the effects in their places, and ends as the step says. */
final class Attempt {

    static class ListedException extends RuntimeException {}

    static class CheckedException extends Exception {}

    private static final int UNCOUNTED = 0;

    private final Script script;
    private final Script.Cue cue;
    private final int number;
    private final JdbcTemplate jdbc;
    private final DistributedSupervisor supervisor;
    private final BiConsumer<Effect, String> child;

    /** The child makes the effects that only it can have. */
    Attempt(Script script, JdbcTemplate jdbc, DistributedSupervisor supervisor, BiConsumer<Effect, String> child) {
        this.script = script;
        this.cue = script.cue;
        this.number = cue.keepsFailing() ? UNCOUNTED : cue.attempts.incrementAndGet();
        this.jdbc = jdbc;
        this.supervisor = supervisor;
        this.child = child;
    }

    static RuntimeException deadlock() {
        return new CannotAcquireLockException("deadlock", new SQLException("deadlock", "40P01"));
    }

    void run() throws CheckedException, IOException {
        if (number == UNCOUNTED) {
            child.accept(Effect.STATE, "failed");
            cue.troubles.incrementAndGet();
            throw new ArithmeticException("again and again");
        }
        makeEffects(Callback.METHOD);
        if (cue.step.callback() != Callback.METHOD) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    makeEffects(Callback.BEFORE_COMMIT);
                }

                @Override
                public void afterCommit() {
                    makeEffects(Callback.AFTER_COMMIT);
                }
            });
        }
        end();
    }

    void runAsLambda() {
        makeEffects(Callback.METHOD);
        endUnchecked();
    }

    CompletableFuture<Void> runAsFuture() {
        makeEffects(Callback.METHOD);
        String tenant = Tenants.current();
        return cue.called.thenRunAsync(
                () -> {
                    makeEffects(Callback.THEN_RUN);
                    endUnchecked();
                },
                task -> new Thread(() -> Tenants.runAs(tenant, task), "program-stage").start());
    }

    private void makeEffects(Callback here) {
        Step step = cue.step;
        String mark = step.id() + "." + number;
        for (Effect effect : Effect.values()) {
            if (step.has(effect) && here == (step.callback().makes(effect) ? step.callback() : Callback.METHOD)) {
                switch (effect) {
                    case SQL -> Stage.insert(jdbc, script.id, Aspect.ROWS, mark);
                    case SEND -> send(mark);
                    case PUBLISH -> publish(mark, here);
                    default -> child.accept(effect, mark);
                }
            }
        }
    }

    private void publish(String mark, Callback here) {
        ApplicationEventPublisher events = Listeners.PUBLISHERS.get(jdbc);
        publishHappened(mark, here);
        supervisor.messages().inBulk(() -> {
            events.publishEvent(new Listeners.Packed(script.id, mark, false));
            events.publishEvent(new Listeners.Packed(script.id, mark, true));
        });
    }

    /** Every other step publishes with a name, after events that it takes back. They are due at once if they commit together. */
    private void publishHappened(String mark, Callback here) {
        Listeners.Happened event = new Listeners.Happened(script.id, mark);
        if (cue.step.id() % 2 == 0) {
            Listeners.PUBLISHERS.get(jdbc).publishEvent(event);
            return;
        }
        boolean together = here == Callback.METHOD && TransactionSynchronizationManager.isActualTransactionActive();
        DurableEvents early = supervisor.events().after(Duration.ofDays(together ? 0 : 9));
        String name = script.id + mark;
        early.named(name).publish(new Listeners.Happened(script.id, "replaced"));
        early.named(name + "!").publish(new Listeners.Happened(script.id, "cancelled"));
        supervisor.events().named(name).publish(event);
        supervisor.events().cancel(name + "!");
    }

    private void send(String mark) {
        try {
            supervisor
                    .messages()
                    .to("receiver", script.receiver(), Stage.Receiver.class)
                    .receive(script.id, mark);
        } catch (IllegalStateException e) {
            cue.sendRefused = true;
        }
    }

    private void end() throws CheckedException, IOException {
        switch (number == 1 ? cue.step.ending() : Ending.RESULT) {
            case RESULT, KEEPS_FAILING -> {}
            case HANGS, SWALLOWS_INTERRUPTION -> block();
            case IO_EXCEPTION -> throw new IOException("as the program says");
            case CLIENT_ERROR -> throw new ResponseStatusException(HttpStatus.CONFLICT);
            case LISTED_EXCEPTION -> throw new ListedException();
            case CHECKED_EXCEPTION -> throw new CheckedException();
            case CRASH -> throw new ArithmeticException("as the program says");
            case RETRY_LATER -> throw new RetryLaterException("as the program says");
            case CONFLICT -> throw deadlock();
            case OVER_LIMIT ->
                throw new DataAccessResourceFailureException("too large", new SQLException("too large", "53400"));
            case FAILED_COMMIT -> RefusedCommits.refuseCurrent();
        }
    }

    /** Waits for the relief. After an interruption, only the steps with odd ids restore the flag. */
    private void block() {
        cue.troubles.incrementAndGet();
        boolean over = false;
        while (!over) {
            try {
                over = cue.relief.await(2, TimeUnit.SECONDS);
                if (!over && TransactionSynchronizationManager.isActualTransactionActive()) {
                    jdbc.execute("select 1"); // the server would end an idle transaction
                }
            } catch (InterruptedException e) {
                cue.interrupted = true;
                over = cue.step.ending() == Ending.SWALLOWS_INTERRUPTION;
            }
        }
        if (cue.interrupted && cue.step.restoresInterruption()) {
            Thread.currentThread().interrupt();
        }
    }

    private void endUnchecked() {
        try {
            end();
        } catch (CheckedException | IOException e) {
            throw new CompletionException(e);
        }
    }
}
