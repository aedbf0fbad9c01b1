package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Named events and messages on real nodes. */
@Tag("slow")
class NamesTest extends Nodes {

    private static final Duration LONG = Duration.ofDays(1);

    record Ping(int number) {}

    record Beat(int number, Object more) {}

    record Many(int number) {}

    static class Listeners {
        private final Endpoints endpoints;
        private final DistributedSupervisor supervisor;

        Listeners(Endpoints endpoints, DistributedSupervisor supervisor) {
            this.endpoints = endpoints;
            this.supervisor = supervisor;
        }

        @DurableEventListener(value = "plain", concurrency = 1)
        void plain(Ping event) throws Exception {
            endpoints.call("plain", event.number());
        }

        @Transactional
        @DurableEventListener(value = "booked", key = "'all'", condition = "#event.number >= 0")
        void booked(Ping event) throws Exception {
            endpoints.call("booked", event.number());
            supervisor.messages().to(Clock.class, "committed").tick(event.number());
        }

        @EventListener
        void ordinary(Ping event) throws Exception {
            endpoints.call("ordinary", event.number());
        }

        @Transactional
        @DurableEventListener("beat")
        void beat(Beat event) throws Exception {
            if (event.number() < 3) {
                supervisor.events().named("beat").publish(new Beat(event.number() + 1, ""));
            }
            endpoints.call("beat", event.number());
        }

        @DurableEventListener(value = "many", batchSize = 10)
        void many(List<Many> events) throws Exception {
            for (Many event : events) {
                endpoints.call("many", event.number());
            }
        }
    }

    public interface Clock {
        void tick(int number) throws Exception;

        void set(int number, boolean fails);

        void unset(boolean fails);
    }

    @Scope("prototype")
    @SupervisedEntity("clock")
    static class ClockEntity extends EntityChild<Integer> implements Clock {
        private final Endpoints endpoints;

        ClockEntity(Endpoints endpoints) {
            super(0);
            this.endpoints = endpoints;
        }

        @Override
        public void tick(int number) throws Exception {
            endpoints.call(id(), number);
        }

        @Override
        public void set(int number, boolean fails) {
            try {
                messages().named("tick").to(Clock.class, "target").tick(number);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            context().supervisor().events().named("ping").publish(new Many(number));
            end(fails);
        }

        @Override
        public void unset(boolean fails) {
            messages().cancel("tick");
            context().supervisor().events().cancel("ping");
            end(fails);
        }

        private static void end(boolean fails) {
            if (fails) {
                throw new ArithmeticException("as the test says");
            }
        }
    }

    private ConfigurableApplicationContext node;
    private DistributedSupervisor supervisor;
    private DurableEvents events;
    private TransactionTemplate transaction;

    private void begin(String... properties) {
        node = start(
                Listeners.class,
                Stream.concat(Stream.of("spring.main.sources=" + ClockEntity.class.getName()), Stream.of(properties))
                        .toArray(String[]::new));
        supervisor = node.getBean(DistributedSupervisor.class);
        events = supervisor.events();
        transaction = node.getBean(TransactionTemplate.class);
    }

    private void awaitBacklog(long delayed) {
        await().untilAsserted(() ->
                assertThat(messages(node).backlog()).isEqualTo(new MessageBacklog(0, delayed, 0, 0, Duration.ZERO)));
    }

    @Test
    void aReplacementAndACancellationCountOnlyIfTheyCommit() {
        begin();
        events.named("a").after(LONG).publish(new Ping(1));
        events.named("b").after(LONG).publish(new Ping(2));
        events.named("c").after(LONG).publish(new Beat(9, ""));
        transaction.executeWithoutResult(status -> {
            events.cancel("b");
            events.named("c").publish(new Ping(3));
            status.setRollbackOnly();
        });
        assertThatThrownBy(() -> events.named("c").publish(new Beat(9, Thread.currentThread())))
                .isInstanceOf(InvalidMessageException.class);
        supervisor.messages().cancel("c");

        transaction.executeWithoutResult(status -> supervisor.messages().inBulk(() -> {
            events.named("a").publish(new Ping(4));
            events.named("a").publish(new Ping(-5));
        }));

        awaitBacklog(3);
        await().until(() -> messages(node).recentBacklog().delayed() == 3);
        assertThat(endpoints.acceptedBy("plain")).containsExactly(-5);
        assertThat(endpoints.accepted()).isOne();
        List.of("b", "c", "unknown").forEach(events::cancel);
        awaitBacklog(0);
        assertThatThrownBy(() -> events.named("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void noNameStandsForAnother() {
        begin();
        List<String> names = List.of("a", "A", "a ", "a\0", "ä", "a?", "a😀", "a😁");
        names.forEach(name -> events.named(name).after(LONG).publish(new Many(1)));

        for (String half : List.of("a😀".substring(0, 2), "a😀".substring(2))) {
            List<Consumer<String>> uses =
                    List.of(events::named, events::cancel, supervisor.messages()::named, supervisor.messages()::cancel);
            for (Consumer<String> use : uses) {
                assertThatThrownBy(() -> use.accept(half))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("surrogate pair");
                assertThatThrownBy(() -> use.accept(null))
                        .isInstanceOf(NullPointerException.class)
                        .hasMessageContaining("name");
            }
        }
        events.cancel("a");

        awaitBacklog(names.size() - 1);
    }

    @Test
    void anEntityWithoutATransactionReplacesAndCancelsWithItsTurn() {
        begin();
        List.of("clock", "many").forEach(messages(node)::pause);
        Clock clock = supervisor.entity(Clock.class, "sender");
        clock.set(1, false);
        clock.unset(false);
        clock.set(2, false);
        clock.set(3, false);
        assertThatThrownBy(() -> clock.set(4, true)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> clock.unset(true)).isInstanceOf(ArithmeticException.class);

        List.of("clock", "many").forEach(messages(node)::resume);

        awaitBacklog(0);
        assertThat(endpoints.acceptedBy("target")).containsExactly(3);
        assertThat(endpoints.acceptedBy("many")).containsExactly(3);
    }

    /** Lets the attempts at number 1 wait, and then fail or not. */
    private CountDownLatch holdFirst(boolean fails) {
        CountDownLatch end = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> {
            if (number == 1 && !key.equals("committed")) {
                end.await();
                if (fails) {
                    throw new IOException("as the test says");
                }
            }
        };
        return end;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAttemptThatHasBegunEndsWithoutARetryAndTheReplacementRuns(boolean fails) throws Exception {
        begin("distributed-supervisor.messages.max-attempts=1");
        CountDownLatch end = holdFirst(fails);
        Clock target = supervisor.messages().named("a").to(Clock.class, "target");
        events.named("a").publish(new Ping(1));
        target.tick(1);
        await().until(() -> endpoints.open() == 3);

        events.named("a").publish(new Ping(2));
        target.tick(2);
        await().until(() -> node.getBean(JdbcTemplate.class)
                .queryForList("select id from supervised_message where supervisor_name like '~named%'")
                .isEmpty());
        end.countDown();

        awaitBacklog(0);
        for (String key : List.of("plain", "booked", "committed", "target")) {
            assertThat(endpoints.acceptedBy(key)).as(key).isEqualTo(fails ? List.of(2) : List.of(1, 2));
        }
    }

    @Test
    void aRowThatWasReadAheadDoesNotBeginAfterItsCancellation() throws Exception {
        begin();
        CountDownLatch end = holdFirst(false);
        transaction.executeWithoutResult(status -> upTo(4).forEach(number -> {
            events.named("a" + number).publish(new Ping(number));
            try {
                supervisor
                        .messages()
                        .named("a" + number)
                        .to(Clock.class, "target")
                        .tick(number);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }));
        await().until(() ->
                endpoints.open() == 3 && endpoints.acceptedBy("committed").size() == 1);

        events.cancel("a2");
        supervisor.messages().cancel("a2");
        end.countDown();

        awaitBacklog(0);
        for (String key : List.of("plain", "booked", "target")) {
            assertThat(endpoints.acceptedBy(key)).as(key).containsExactlyInAnyOrder(0, 1, 3);
        }
    }

    @Test
    void aListenerPublishesItsOwnNameAgain() {
        begin();

        events.named("beat").publish(new Beat(0, ""));

        awaitBacklog(0);
        assertThat(endpoints.acceptedBy("beat")).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    /** The open transaction has the lower ids, and the attempt cannot have seen what that changes. */
    @Test
    void aPublisherThatCommitsDuringTheAttemptOfALaterOneIsNotLost() {
        begin();
        CountDownLatch end = holdFirst(false);

        transaction.executeWithoutResult(status -> {
            events.named("a").publish(new Many(2));
            CompletableFuture.runAsync(() -> events.named("a").publish(new Many(1)))
                    .join();
            await().until(() -> endpoints.open() == 1);
        });

        await().until(() -> endpoints.accepted() == 1);
        end.countDown();
        awaitBacklog(0);
        assertThat(endpoints.acceptedBy("many")).containsExactly(2, 1);
    }

    @Test
    void aCancellationReachesWhatItsSnapshotLacks() {
        begin();
        TransactionTemplate repeatable = new TransactionTemplate(transaction.getTransactionManager());
        repeatable.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);

        repeatable.executeWithoutResult(status -> {
            node.getBean(JdbcTemplate.class).queryForList("select id from supervised_message");
            CompletableFuture.runAsync(() -> events.named("a").after(LONG).publish(new Ping(1)))
                    .join();
            events.cancel("a");
        });

        awaitBacklog(0);
    }

    @Test
    void concurrentPublishersNeverFailAndLeaveOneRowForEachNameAndListener() {
        begin();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        Runnable publisher = () -> upTo(30).forEach(round -> transaction.executeWithoutResult(status -> {
            List<Integer> names = new ArrayList<>(upTo(5));
            Collections.shuffle(names);
            for (int name : names) {
                events.cancel("other" + name);
                events.named("n" + name).after(LONG).publish(new Ping(round));
            }
        }));

        upTo(4).stream()
                .map(each -> CompletableFuture.runAsync(publisher, threads))
                .toList()
                .forEach(CompletableFuture::join);
        threads.shutdown();

        awaitBacklog(10);
    }
}
