package io.github.distributedsupervisor.boot.market;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.market.Listeners.Letter;
import io.github.distributedsupervisor.boot.market.Listeners.Placed;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Adds what a durable listener promises. */
abstract class ListenerContract extends EntityContract {

    void publish(int node, Object event) {
        cluster.node(node).applicationContext().publishEvent(event);
    }

    Letter letter(String text) {
        return new Letter(id, text, "4111");
    }

    /** Returns the texts for which the action has returned. */
    List<String> listenerDoes(Listeners.Action action) {
        List<String> done = new CopyOnWriteArrayList<>();
        Listeners.ACTIONS.put(id, text -> {
            action.run(text);
            done.add(text);
        });
        return done;
    }

    private FailedMessage awaitFailed(FailedMessage.Status status) {
        return await().until(
                        () -> operations.failed(9).stream()
                                .filter(each -> each.status() == status)
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Test
    void onlyCommittedEventsArriveAndOrdinaryListenersRunAsBefore() {
        List<String> atOnce = new ArrayList<>();
        Listeners.ACTIONS.put("at once " + id, atOnce::add);
        List<String> mailed = listenerDoes(text ->
                assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty());
        TransactionTemplate transaction = cluster.node(0).applicationContext().getBean(TransactionTemplate.class);
        String large = "x".repeat(40_000);

        transaction.executeWithoutResult(status -> {
            publish(0, letter("rolled back"));
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> List.of("ignored", large).forEach(text -> publish(0, letter(text))));
        publish(1, letter("alone"));

        cluster.awaitMessages();
        assertThat(mailed).containsExactlyInAnyOrder(large, "alone");
        assertThat(atOnce).hasSize(4).containsOnly(Thread.currentThread().getName());
        assertThatThrownBy(() -> publish(0, new Letter(id, "", new Thread())))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("durable listener 'mail'");
    }

    @Test
    void aDeadLetterAndASlowEventHoldBackNoOtherAndEachAttemptHasTheIdAndTheContext() {
        CompletableFuture<Boolean> repaired = new CompletableFuture<>();
        List<String> attempts = new CopyOnWriteArrayList<>();
        List<String> mailed = listenerDoes(text -> {
            if (text.equals("slow")) {
                repaired.join();
            } else if (text.equals("bad")) {
                attempts.add(MDC.get("user") + " " + DurableEvent.id());
                assertThat(repaired).as("no mailbox").isDone();
            }
        });
        MDC.put("user", "ann");
        List.of("slow", "bad").forEach(text -> publish(0, letter(text)));
        MDC.remove("user");

        FailedMessage dead = awaitFailed(FailedMessage.Status.DEAD_LETTER);
        publish(1, letter("later"));

        await().until(() -> mailed.contains("later") && operations.backlog().due() == 1);
        assertThat(operations.backlog().deadLetters()).isOne();
        assertThat(operations.backlog().delayed()).isZero();
        assertThat(dead.arguments()).contains("text=bad", "secret=(hidden)");
        repaired.complete(true);
        assertThat(operations.repeatAll("mail")).isOne();
        cluster.awaitMessages();
        assertThat(mailed).containsExactlyInAnyOrder("later", "slow", "bad");
        assertThat(attempts).hasSize(3).containsOnly(attempts.get(0)).allMatch(each -> each.startsWith("ann "));
    }

    @Test
    void theSqlOfATransactionalListenerTakesEffectOnceWhateverFailsBefore() {
        Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>(List.of(
                new CannotAcquireLockException("deadlock"),
                new RetryLaterException("down"),
                new RetryLaterException("still down"),
                new IllegalStateException("a bug")));
        listenerDoes(text -> {
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
        });

        publish(0, new Placed(id, ""));

        assertThat(booked()).isOne();
        assertThat(failures).isEmpty();
    }

    @Test
    void anEventThatIsDiscardedDuringItsTransactionHasNoEffect() {
        listenerDoes(text -> {
            throw new IOException("refused");
        });
        publish(0, new Placed(id, ""));
        long event = awaitFailed(FailedMessage.Status.DEAD_LETTER).id();
        CompletableFuture<Integer> outcome = new CompletableFuture<>();
        listenerDoes(text -> {
            if (!operations.discard(event)) {
                throw new RetryLaterException("only a failed event can be discarded");
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    outcome.complete(status);
                }
            });
        });

        operations.repeat(event);

        await().until(outcome::isDone);
        assertThat(booked()).isZero();
    }

    @Test
    void slowRetriesLeaveRoomForNewEvents() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Set<String> tried = ConcurrentHashMap.newKeySet();
        List<String> mailed = listenerDoes(text -> {
            if (!text.equals("new") && (tried.add(text) || !answer.join())) {
                throw new RetryLaterException("no answer");
            }
        });

        IntStream.range(0, 250).forEach(i -> publish(0, letter("hook " + i)));
        await().until(() -> tried.size() == 250 && answer.getNumberOfDependents() == 2);
        publish(1, letter("new"));

        await().until(() -> mailed.contains("new"));
        answer.complete(true);
        cluster.awaitMessages();
    }

    @Test
    void aTransactionalListenerCallsNoEntity() {
        List<Throwable> refusals = new CopyOnWriteArrayList<>();
        listenerDoes(text -> refusals.add(
                catchThrowable(() -> supervisor.entity(Cart.class, id).summary())));

        publish(0, new Placed(id, ""));

        assertThat(booked()).isOne();
        assertThat(refusals.get(0)).hasMessageContainingAll("durable listener 'booking'", "Send a durable message");
    }

    @Test
    void theConcurrencyHoldsForTheClusterAndAMoveRepeatsNothing() {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Semaphore answers = new Semaphore(0);
        List<String> mailed = listenerDoes(text -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            answers.acquire();
            running.decrementAndGet();
        });
        IntStream.range(0, 300).forEach(i -> publish(i % 2, letter("mail " + i)));
        await().until(() -> running.get() == 3);
        String host = supervisor.whereis("mail:events").orElseThrow().node().id();
        SupervisorNode other = supervisor.nodes().stream()
                .filter(node -> !node.id().equals(host))
                .findAny()
                .orElseThrow();

        CompletableFuture<Boolean> moved = CompletableFuture.supplyAsync(
                () -> supervisor.operations().move("mail:events", other), task -> new Thread(task).start());
        await().until(() -> {
            answers.release();
            return moved.isDone();
        });
        answers.release(1_000);

        cluster.awaitMessages();
        assertThat(moved).isCompletedWithValue(true);
        assertThat(mailed).hasSize(300).doesNotHaveDuplicates();
        assertThat(most).hasValue(3);
    }

    @Test
    void theRateHoldsForTheClusterAlsoAfterAPause() {
        List<String> done = listenerDoes(text -> {});
        operations.pause("limited");
        IntStream.range(0, 11).forEach(i -> publish(i % 2, new Listeners.Limited(id)));
        await().during(Duration.ofMillis(400)).until(done::isEmpty);
        long began = System.nanoTime();

        operations.resume("limited");

        await().until(() -> done.size() == 11);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
    }
}
