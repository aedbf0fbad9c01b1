package io.github.distributedsupervisor.boot.batches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.batches.Warehouse.OrderPlaced;
import io.github.distributedsupervisor.boot.batches.Warehouse.Shelf;
import io.github.distributedsupervisor.boot.batches.Warehouse.Shipped;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.slf4j.MDC;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks the batches of listeners, sends in bulk and shared commits, and counts their statements. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class H2BatchesTest {

    private static final List<String> STATEMENTS = new CopyOnWriteArrayList<>();
    private static volatile Consumer<String> beforeStatement = sql -> {};

    private ConfigurableApplicationContext context;
    private DistributedSupervisor supervisor;
    private JdbcTemplate jdbc;
    private TransactionTemplate transaction;

    List<String> database() {
        return Clusters.h2();
    }

    @BeforeAll
    void start() {
        context = new SpringApplicationBuilder(Warehouse.class)
                .web(WebApplicationType.NONE)
                .properties(database().toArray(String[]::new))
                .properties(
                        "distributed-supervisor.cluster.name=batches-" + UUID.randomUUID(),
                        "distributed-supervisor.store.initialize-schema=always",
                        "distributed-supervisor.sweep-interval=200ms",
                        "distributed-supervisor.messages.max-attempts=2",
                        "distributed-supervisor.messages.initial-delay=10ms")
                .initializers(each -> each.getBeanFactory().addBeanPostProcessor(new Recording()))
                .run();
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
        jdbc.execute("create table if not exists stocked (id varchar(20))");
    }

    /** Notes the statements that are prepared on the application's connections. */
    private static final class Recording implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return !(bean instanceof DataSource source)
                    ? bean
                    : new DelegatingDataSource(source) {
                        @Override
                        public Connection getConnection() throws SQLException {
                            return recording(super.getConnection());
                        }
                    };
        }

        private static Connection recording(Connection target) {
            return (Connection) Proxy.newProxyInstance(
                    Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, values) -> {
                        if (method.getName().equals("prepareStatement")) {
                            STATEMENTS.add((String) values[0]);
                            beforeStatement.accept((String) values[0]);
                        }
                        try {
                            return method.getName().equals("equals")
                                    ? proxy == values[0]
                                    : method.invoke(target, values);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }
    }

    @AfterAll
    void stop() {
        context.close();
    }

    @BeforeEach
    void reset() {
        Warehouse.duringCall = texts -> {};
        beforeStatement = sql -> {};
        Stream.of("booking", "notice", "shelf").forEach(supervisor.operations().messages()::discardAll);
        jdbc.update("delete from stocked");
        Warehouse.CALLS.clear();
        STATEMENTS.clear();
    }

    private static List<String> ids(int count) {
        return IntStream.range(0, count).mapToObj(i -> "id" + i).toList();
    }

    private void inBulk(Runnable sends) {
        transaction.executeWithoutResult(status -> supervisor.messages().inBulk(sends));
    }

    private void publish(List<String> ids, Function<String, Object> event) {
        inBulk(() -> ids.stream().map(event).forEach(context::publishEvent));
    }

    private void awaitDelivery() {
        Clusters.await().until(() -> {
            MessageBacklog backlog = supervisor.operations().messages().backlog();
            return backlog.due() + backlog.delayed() == 0;
        });
    }

    private List<String> booked() {
        return jdbc.queryForList("select id from stocked", String.class);
    }

    private static long statements(String verb) {
        Pattern pattern = Pattern.compile(verb + " [^;]*supervised_message");
        return STATEMENTS.stream().filter(sql -> pattern.matcher(sql).find()).count();
    }

    private List<FailedMessage> failed() {
        return supervisor.operations().messages().failed(100);
    }

    @Test
    void twoThousandEventsNeedFiveInsertsAndAboutTwentyTransactions() {
        List<OrderPlaced> orders = ids(2_000).stream().map(OrderPlaced::new).toList();
        ApplicationEventPublisher events = context;

        transaction.executeWithoutResult(status -> {
            supervisor.messages().inBulk(() -> orders.forEach(events::publishEvent));
        });
        awaitDelivery();

        assertThat(booked()).containsExactlyInAnyOrderElementsOf(ids(2_000));
        assertThat(statements("INSERT INTO")).isEqualTo(5);
        assertThat(Warehouse.CALLS).hasSizeBetween(20, 30).allMatch(call -> call.size() <= 100);
        assertThat(statements("DELETE")).isEqualTo(Warehouse.CALLS.size());
    }

    @Test
    void afterAFailedBatchOnlyTheBadEventUsesAttempts() {
        Warehouse.duringCall = ids -> assertThat(ids).doesNotContain("id7");

        publish(ids(20), OrderPlaced::new);
        awaitDelivery();

        assertThat(booked()).hasSize(19).doesNotHaveDuplicates().doesNotContain("id7");
        assertThat(Warehouse.CALLS.stream().map(List::size))
                .hasSize(22)
                .containsOnlyOnce(20)
                .containsOnly(20, 1);
        assertThat(failed()).singleElement().satisfies(dead -> {
            assertThat(dead.status()).isEqualTo(FailedMessage.Status.DEAD_LETTER);
            assertThat(dead.attempts()).isEqualTo(2);
            assertThat(dead.arguments()).contains("id7");
        });
    }

    @Test
    void aBatchRollsBackWhenOneOfItsEventsWasDiscarded() {
        Warehouse.duringCall = ids -> {
            if (ids.size() > 1) {
                CompletableFuture.runAsync(() -> supervisor
                                .operations()
                                .messages()
                                .discard(jdbc.queryForObject("select max(id) from supervised_message", Long.class)))
                        .join();
            }
        };

        publish(ids(3), OrderPlaced::new);
        awaitDelivery();

        assertThat(booked()).containsExactlyInAnyOrder("id0", "id1");
    }

    @Test
    void eachEventKeepsItsIdAndTheConditionSeesOneEvent() {
        Map<String, Set<String>> idsByEvent = new ConcurrentHashMap<>();
        Warehouse.duringCall = texts -> {
            assertThatThrownBy(DurableEvent::id).hasMessageContaining("DurableEvent.ids()");
            IntStream.range(0, texts.size())
                    .forEach(i -> idsByEvent
                            .computeIfAbsent(texts.get(i), text -> ConcurrentHashMap.newKeySet())
                            .add(DurableEvent.ids().get(i)));
            assertThat(texts).hasSize(1);
        };

        publish(List.of("a", "silent", "b"), Shipped::new);
        awaitDelivery();

        assertThat(Warehouse.CALLS).containsExactly(List.of("a", "b"), List.of("a"), List.of("b"));
        assertThat(idsByEvent.values().stream().flatMap(Set::stream)).hasSize(2).doesNotHaveDuplicates();
        assertThat(failed()).isEmpty();
    }

    @Test
    void theDelayThatABatchAsksForHoldsForAllItsEvents() {
        Warehouse.duringCall = texts -> {
            throw RetryLaterException.after(Duration.ofHours(1), "too many requests");
        };

        publish(ids(3), Shipped::new);

        Clusters.await().until(() -> failed().size() == 3);
        assertThat(Warehouse.CALLS).containsExactly(ids(3));
        assertThat(failed()).allMatch(each -> each.attempts() == 0);
    }

    @Test
    void aBatchThatWasPutOffComesBackAsOne() {
        Warehouse.duringCall = texts -> {
            if (Warehouse.CALLS.size() == 1) {
                throw RetryLaterException.after(Duration.ofSeconds(1), "too many requests");
            }
        };

        publish(ids(100), OrderPlaced::new);
        awaitDelivery();

        assertThat(booked()).containsExactlyInAnyOrderElementsOf(ids(100));
        assertThat(Warehouse.CALLS).hasSizeLessThan(5);
    }

    @Test
    void anEventThatIsAlwaysPutOffHoldsBackNoOther() {
        Warehouse.duringCall = texts -> {
            if (texts.contains("id7")) {
                throw RetryLaterException.after(Duration.ofMillis(300), "not this one");
            }
        };

        publish(ids(100), OrderPlaced::new);

        Clusters.await().until(() -> booked().size() == 99);
        Warehouse.duringCall = texts -> {};
        awaitDelivery();
        assertThat(booked()).containsExactlyInAnyOrderElementsOf(ids(100));
    }

    @Test
    void aBatchHasOneContextAndNoMdcOfASingleEvent() {
        List<String> seen = new CopyOnWriteArrayList<>();
        Warehouse.duringCall =
                texts -> seen.add(texts + " " + LocaleContextHolder.getLocale() + " " + MDC.get("trace"));

        try {
            publish(List.of("de1", "fr1", "de2"), id -> {
                LocaleContextHolder.setLocale(Locale.forLanguageTag(id.substring(0, 2)));
                MDC.put("trace", id);
                return new Shipped(id);
            });
        } finally {
            LocaleContextHolder.resetLocaleContext();
            MDC.remove("trace");
        }
        awaitDelivery();

        assertThat(seen).containsExactly("[de1, de2] de null", "[fr1] fr fr1");
    }

    @Test
    void aBatchHasOneTenantInItsMdcAndTheEntriesThatItsEventsShare() {
        List<String> seen = new CopyOnWriteArrayList<>();
        Warehouse.duringCall = texts ->
                seen.add(texts + " " + MDC.get("X-Tenant-ID") + " " + MDC.get("zone") + " " + MDC.get("trace"));

        try {
            publish(List.of("a1", "b1", "a2", "b2"), id -> {
                MDC.setContextMap(Map.of("X-Tenant-ID", id.substring(0, 1), "zone", "north", "trace", id));
                return new Shipped(id);
            });
        } finally {
            MDC.clear();
        }
        awaitDelivery();

        assertThat(seen).containsExactly("[a1, a2] a north null", "[b1, b2] b north null");
    }

    @Test
    void aBulkFollowsSavepointsInnerTransactionsAndCaughtExceptions() {
        TransactionTemplate nested = new TransactionTemplate(transaction.getTransactionManager());
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        TransactionTemplate separate = new TransactionTemplate(transaction.getTransactionManager());
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        Consumer<String> order = id -> context.publishEvent(new OrderPlaced(id));

        transaction.executeWithoutResult(outer -> assertThatThrownBy(() -> supervisor
                        .messages()
                        .inBulk(() -> {
                            order.accept("before");
                            nested.executeWithoutResult(status -> {
                                order.accept("taken back");
                                status.setRollbackOnly();
                            });
                            order.accept("after");
                            throw new IllegalStateException("caught");
                        }))
                .hasMessage("caught"));
        transaction.executeWithoutResult(outer -> {
            supervisor.messages().inBulk(() -> {
                order.accept("rolled back");
                separate.executeWithoutResult(status -> order.accept("separate"));
            });
            outer.setRollbackOnly();
        });
        supervisor.messages().inBulk(() -> order.accept("alone"));
        awaitDelivery();

        assertThat(booked()).containsExactlyInAnyOrder("before", "after", "separate", "alone");
    }

    @Test
    void aSavepointThatOutlivesItsBulkCannotLoseEarlierEventsSilently() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    List<Object> savepoint = new ArrayList<>();
                    supervisor.messages().inBulk(() -> {
                        context.publishEvent(new OrderPlaced("before"));
                        savepoint.add(status.createSavepoint());
                    });
                    status.rollbackToSavepoint(savepoint.get(0));
                }))
                .hasMessageContaining("Set the savepoint outside inBulk");
    }

    /** Spring does not tell of such a savepoint, so it sees a bulk only as a whole. */
    @Test
    void aSavepointOfTheConnectionTakesBackTheBulksThatHaveEndedSince() {
        Consumer<String> order = id -> context.publishEvent(new OrderPlaced(id));

        transaction.executeWithoutResult(status -> {
            supervisor.messages().inBulk(() -> order.accept("before"));
            jdbc.execute("SAVEPOINT own");
            supervisor.messages().inBulk(() -> order.accept("taken back"));
            supervisor.messages().inBulk(() -> {
                order.accept("not saved yet");
                jdbc.execute("ROLLBACK TO SAVEPOINT own");
            });
        });
        awaitDelivery();

        assertThat(booked()).containsExactlyInAnyOrder("before", "not saved yet");
    }

    @Test
    void aBulkSavesNothingOfATransactionThatItsCodeHasRolledBack() {
        PlatformTransactionManager manager = context.getBean(PlatformTransactionManager.class);
        TransactionStatus status = manager.getTransaction(null);

        supervisor.messages().inBulk(() -> {
            context.publishEvent(new OrderPlaced("rolled back"));
            manager.rollback(status);
            context.publishEvent(new OrderPlaced("alone"));
        });
        awaitDelivery();

        assertThat(booked()).containsExactly("alone");
    }

    @Test
    void aSendFromTheTransactionOfAnotherDatabaseCannotOvertakeABulk() {
        TransactionTemplate elsewhere = new TransactionTemplate(
                new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID())));
        String id = UUID.randomUUID().toString();
        Shelf shelf = supervisor.messages().to(Shelf.class, id);

        transaction.executeWithoutResult(outer -> {
            supervisor.messages().inBulk(() -> {
                shelf.put("first");
                assertThatThrownBy(() -> elsewhere.executeWithoutResult(status -> shelf.put("overtaking")))
                        .hasMessageContaining("Send it outside inBulk");
            });
            elsewhere.executeWithoutResult(status -> shelf.put("second"));
        });
        awaitDelivery();

        assertThat(supervisor.entity("shelf", id, Shelf.class).articles()).containsExactly("first", "second");
    }

    @Test
    void aBatchCanPurgeThePublisherOfItsEvents() {
        String id = UUID.randomUUID().toString();
        List<List<String>> purgedBy = new CopyOnWriteArrayList<>();
        Warehouse.duringCall = texts -> {
            if (texts.contains("article")) {
                ids(2).forEach(each -> context.publishEvent(new Shipped(each)));
            } else if (supervisor.operations().purge("shelf:" + id)) {
                purgedBy.add(texts);
            }
        };

        supervisor.messages().to(Shelf.class, id).put("article");

        Clusters.await().untilAsserted(() -> assertThat(purgedBy).containsExactly(ids(2)));
        awaitDelivery();
    }

    /** Returns the state of a new entity that has got these messages. */
    private List<String> shelve(List<String> articles) {
        String id = UUID.randomUUID().toString();
        Shelf shelf = supervisor.messages().to(Shelf.class, id);
        inBulk(() -> articles.forEach(shelf::put));
        awaitDelivery();
        return supervisor.entity("shelf", id, Shelf.class).articles();
    }

    @Test
    void quickMessagesShareTheirCommitsInTheirOrder() {
        assertThat(shelve(ids(1_000))).isEqualTo(ids(1_000));

        assertThat(Warehouse.CALLS).hasSize(1_000);
        assertThat(statements("DELETE")).isBetween(20L, 250L); // a busy machine makes some of them slow
    }

    @Test
    void slowMessagesCommitAlone() {
        Warehouse.duringCall = texts -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(3));
        Warehouse.duringCall = Warehouse.duringCall.andThen(Warehouse.duringCall); // a permit may end one wait early

        assertThat(shelve(ids(10))).isEqualTo(ids(10));

        assertThat(statements("DELETE")).isEqualTo(10);
    }

    @Test
    void aMessageThatFailsTakesBackAndRepeatsNoEarlierOne() {
        Warehouse.duringCall = texts -> {
            if (texts.get(0).endsWith("7")) {
                throw new Warehouse.Refused();
            }
        };

        assertThat(shelve(ids(100)))
                .isEqualTo(ids(100).stream().filter(id -> !id.endsWith("7")).toList());

        assertThat(Warehouse.CALLS).hasSize(100);
        assertThat(failed()).hasSize(10);
    }

    @Test
    void afterAFailedSharedCommitEachMessageTakesEffectOnceAndUsesNoAttempt() {
        AtomicInteger failures = new AtomicInteger();
        beforeStatement = sql -> {
            if (sql.contains("DELETE") && sql.contains("due_since) IN")) {
                failures.incrementAndGet();
                throw new IllegalStateException("the shared commit fails");
            }
        };

        assertThat(shelve(ids(120))).isEqualTo(ids(120));

        assertThat(failures).hasValueBetween(1, 3);
        assertThat(failed()).isEmpty();
    }
}
