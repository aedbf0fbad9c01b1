package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Scope;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Code that handles an event uses its name again, on a real node. */
@Tag("slow")
class NextRoundTest extends Nodes {

    private static final Duration LONG = Duration.ofDays(1);

    /** How the name is used again. Each way has its own name. */
    enum Way {
        PUBLISH,
        CANCEL,
        TRANSACTION,
        CALL,
        MESSAGE,
        BATCH,
        BATCH_CALL
    }

    record Round(Way way, int number) {}

    public interface Planner {
        void plan(Round round);

        void planMessage(int number);

        void tick(int number);
    }

    @Scope("prototype")
    @SupervisedEntity("planner")
    static class PlannerEntity extends EntityChild<Integer> implements Planner {
        private final Endpoints endpoints;

        PlannerEntity(Endpoints endpoints) {
            super(0);
            this.endpoints = endpoints;
        }

        @Override
        public void plan(Round round) {
            publishNext(context().supervisor(), round);
        }

        @Override
        public void planMessage(int number) {
            messages().named("tick").after(LONG).to(Planner.class, "ticking").tick(number);
        }

        @Override
        public void tick(int number) {
            context().supervisor().entity(Planner.class, "other").planMessage(number + 1);
            try {
                endpoints.call("tick", number);
            } catch (Exception e) {
                throw new RetryLaterException("as the test says", e);
            }
        }
    }

    private static void publishNext(DistributedSupervisor supervisor, Round round) {
        supervisor.events().named(round.way().name()).after(LONG).publish(new Round(round.way(), round.number() + 1));
    }

    static class Listeners {
        private final Endpoints endpoints;
        private final DistributedSupervisor supervisor;

        Listeners(Endpoints endpoints, DistributedSupervisor supervisor) {
            this.endpoints = endpoints;
            this.supervisor = supervisor;
        }

        @DurableEventListener("planning")
        void plan(Round round) throws Exception {
            switch (round.way()) {
                case PUBLISH -> publishNext(supervisor, round);
                case CANCEL -> supervisor.events().cancel("CANCEL");
                case CALL -> supervisor.entity(Planner.class, "a").plan(round);
                default -> {}
            }
            endpoints.call("planning " + round.way(), round.number());
        }

        @Transactional
        @DurableEventListener("booking")
        void planInTransaction(Round round) {
            switch (round.way()) {
                case TRANSACTION -> publishNext(supervisor, round);
                case MESSAGE -> supervisor.messages().to(Planner.class, "b").plan(round);
                default -> {}
            }
        }

        @DurableEventListener(value = "batch", batchSize = 10)
        void planAll(List<Round> rounds) {
            for (Round round : rounds) {
                switch (round.way()) {
                    case BATCH -> publishNext(supervisor, round);
                    case BATCH_CALL -> supervisor.entity(Planner.class, "c").plan(round);
                    default -> {}
                }
            }
        }

        @DurableEventListener(value = "poll", condition = "!#a0.inTransaction")
        void poll(Poll poll) throws Exception {
            endpoints.call("poll", 0);
            supervisor.events().named("poll").after(LONG).publish(poll);
            supervisor.events().named("result").after(LONG).publish(new Page(3));
        }

        @Transactional
        @DurableEventListener(value = "transactional-poll", condition = "#a0.inTransaction")
        void pollInTransaction(Poll poll) throws Exception {
            poll(poll);
        }

        @Transactional
        @DurableEventListener("early")
        void publishFirst(Early event) throws Exception {
            supervisor.events().named("early").after(LONG).publish(event);
            endpoints.call("early", 0);
        }

        @Transactional
        @DurableEventListener("after-commit")
        void publishAfterCommit(Late event) throws Exception {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    if (event.number() < 3) {
                        supervisor.events().named("after-commit").publish(new Late(event.number() + 1));
                    }
                }
            });
            endpoints.call("after-commit", event.number());
        }

        @DurableEventListener("late")
        void late(Round round) throws Exception {
            endpoints.call("late " + round.way(), round.number());
        }

        @Transactional
        @DurableEventListener("paging")
        void page(Page page) throws Exception {
            for (int copy = 0; copy < 3 && page.number() < 3; copy++) {
                supervisor.events().named("page").publish(new Page(page.number() + 1));
            }
            supervisor.events().cancel("PUBLISH");
            endpoints.call("page", page.number());
        }
    }

    record Page(int number) {}

    record Poll(boolean inTransaction) {}

    record Early() {}

    record Late(int number) {}

    private DistributedSupervisor supervisor;
    private DurableEvents events;
    private MessageOperations messages;

    @BeforeEach
    void begin() {
        supervisor = start(
                        Listeners.class,
                        "spring.main.sources=" + PlannerEntity.class.getName(),
                        "distributed-supervisor.messages.initial-delay=10ms")
                .getBean(DistributedSupervisor.class);
        events = supervisor.events();
        messages = supervisor.operations().messages();
    }

    private void awaitBacklog(long due, long delayed) {
        await().untilAsserted(() -> assertThat(messages.backlog())
                .extracting(MessageBacklog::due, MessageBacklog::delayed)
                .containsExactly(due, delayed));
    }

    private void failOnce() {
        Set<String> failed = ConcurrentHashMap.newKeySet();
        endpoints.behaviour = (key, number) -> {
            if (failed.add(key)) {
                throw new IllegalStateException("as the test says");
            }
        };
    }

    @Test
    void eachListenerGetsTheCurrentEventWithItsRetries() {
        failOnce();
        List.of("late", "batch").forEach(messages::pause);
        Stream.of(Way.values()).forEach(way -> events.named(way.name()).publish(new Round(way, 1)));
        awaitBacklog(2 * 7, 4 * 4);
        messages.resume("batch");
        awaitBacklog(7, 4 * 6);

        messages.resume("late");

        awaitBacklog(0, 4 * 6);
        for (Way way : Way.values()) {
            assertThat(endpoints.acceptedBy("planning " + way)).as(way.name()).containsExactly(1);
            assertThat(endpoints.acceptedBy("late " + way)).as(way.name()).containsExactly(1);
        }
    }

    @Test
    void aListenerOfAnotherNameWithdrawsTheCurrentEventAndTheNext() {
        messages.pause("late");
        events.named("PUBLISH").publish(new Round(Way.PUBLISH, 1));
        awaitBacklog(1, 4);

        events.named("page").publish(new Page(3));
        await().until(() -> messages.backlog().delayed() == 0);
        messages.resume("late");

        awaitBacklog(0, 0);
        assertThat(endpoints.acceptedBy("late PUBLISH")).isEmpty();
    }

    @Test
    void aListenerStillReplacesWhatItHasJustPublished() {
        events.named("page").publish(new Page(0));

        awaitBacklog(0, 0);
        assertThat(endpoints.acceptedBy("page")).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancellationDuringTheAttemptEndsAListenerThatRepeatsItself(boolean inTransaction) {
        endpoints.behaviour = (key, number) ->
                CompletableFuture.runAsync(() -> events.cancel("poll")).join();

        events.named("poll").publish(new Poll(inTransaction));

        awaitBacklog(0, 1);
        events.cancel("result"); // the rest of the attempt has committed
        awaitBacklog(0, 0);
        assertThat(endpoints.acceptedBy("poll")).hasSize(1);
    }

    @Test
    void aCancellationBetweenThePublicationAndItsCommitEndsItToo() {
        endpoints.behaviour = (key, number) -> {
            if (key.equals("early")) {
                CompletableFuture.runAsync(() -> {
                            events.cancel("early");
                            events.named("early").publish(new Late(3)); // its attempt deletes the markers
                            await().until(() ->
                                    !endpoints.acceptedBy("after-commit").isEmpty());
                        })
                        .join();
            }
        };

        events.named("early").publish(new Early());

        await().until(() -> endpoints.acceptedBy("early").size() == 1);
        awaitBacklog(0, 0);
        assertThat(endpoints.acceptedBy("early")).hasSize(1);
    }

    @Test
    void aListenerRepeatsItselfFromACallbackAfterItsCommit() {
        events.named("after-commit").publish(new Late(1));

        await().until(() -> endpoints.acceptedBy("after-commit").equals(List.of(1, 2, 3)));
    }

    @Test
    void aReplacementDuringTheAttemptOutlastsTheNextRound() {
        endpoints.behaviour = (key, number) -> {
            if (key.equals("poll")) {
                CompletableFuture.runAsync(
                                () -> events.named("poll").after(LONG).publish(new Round(Way.PUBLISH, 1)))
                        .join();
            }
        };

        events.named("poll").publish(new Poll(true));

        awaitBacklog(0, 4 + 1);
    }

    @Test
    void aMessageIsRetriedAfterAnotherEntityHasSentTheNextOne() {
        failOnce();

        supervisor.messages().named("tick").to(Planner.class, "ticking").tick(1);

        await().until(() -> endpoints.acceptedBy("tick").equals(List.of(1)));
        awaitBacklog(0, 1);
    }
}
