package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.released.RowsFixtureWriter.Refused;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.slf4j.MDC;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Adds entities, events, message format 11, paused types, and each count that the text of a failure can have. */
final class EventsFixtureWriter {

    /** The set-ups of earlier fixtures would refuse these classes. */
    private static final String PROFILE = "events";

    /** Why a message and an event fail. Each has one order, which is also the id of its parcel. */
    enum Trouble {
        NINE_CRASHES(100),
        TEN_CRASHES(101),
        CHECKED_EXCEPTION(102),
        RETRY_LATER(103),
        CONFLICT(104),
        FATAL_ERROR(105),
        /** The attempt after a fatal error is running. */
        UNDER_WAY(106);

        private final int number;

        Trouble(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }

    private EventsFixtureWriter() {}

    static String[] mode(String defaults) {
        Stream<String> own = Stream.of(
                "spring.profiles.include=" + PROFILE,
                "distributed-supervisor.sweep-interval=200ms",
                "distributed-supervisor.messages.initial-delay=1d",
                "distributed-supervisor.messages.max-delay=1d",
                "distributed-supervisor.messages.types.ledger.initial-delay=1s");
        return Stream.concat(Stream.of(TransactionsFixtureWriter.mode(defaults)), own)
                .map(setting -> setting.replace("messages.max-attempts", "messages.types.ledger.max-attempts"))
                .toArray(String[]::new);
    }

    record Shipped(Shop.Order order) {}

    record Returned(Shop.Order order) {}

    interface Parcel {

        void pack(Shop.Order order) throws Refused;

        void packWithKey(@RequestKey String key, Shop.Order order) throws Refused;

        void packLater(Shop.Order order) throws Refused;

        List<Shop.Order> orders();
    }

    @Profile(PROFILE)
    @SupervisedEntity("parcel")
    static class ParcelEntity extends EntityChild<List<Shop.Order>> implements Parcel {

        private final Depot depot;

        ParcelEntity(Depot depot) {
            super(new ArrayList<>());
            this.depot = depot;
        }

        @Override
        @Transactional
        public void pack(Shop.Order order) throws Refused {
            depot.handle("parcel", order, String.valueOf(context().messageId()));
            state().add(order);
        }

        @Override
        @Transactional
        public void packWithKey(String key, Shop.Order order) throws Refused {
            pack(order);
        }

        @Override
        public void packLater(Shop.Order order) throws Refused {
            messages()
                    .after(Duration.ofDays(3))
                    .to("parcel", id(), Parcel.class)
                    .pack(order);
        }

        @Override
        public List<Shop.Order> orders() {
            return state();
        }
    }

    @Profile(PROFILE)
    @SupervisedEntity("pallet")
    static class PalletEntity extends ParcelEntity {
        PalletEntity(Depot depot) {
            super(depot);
        }
    }

    /** Notes each order in the table {@code shipment}, unless the table {@code trouble} lists it. */
    @Profile(PROFILE)
    @Component
    static class Depot {

        private final JdbcTemplate sql;
        private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

        Depot(JdbcTemplate sql) {
            this.sql = sql;
        }

        @DurableEventListener("invoice")
        @Transactional
        public void invoice(Shipped event) throws Refused {
            handle("invoice", event.order(), DurableEvent.id());
        }

        @DurableEventListener("refund")
        public void refund(Returned event) throws Refused {
            handle("refund", event.order(), DurableEvent.id());
        }

        @EventListener(ContextClosedEvent.class)
        public void release() {
            closed.complete(true);
        }

        public void handle(String type, Shop.Order order, String id) throws Refused {
            assertThat(order).usingRecursiveComparison().isEqualTo(Shop.order((int) order.number));
            for (String kind :
                    sql.queryForList("SELECT kind FROM trouble WHERE number = ?", String.class, order.number)) {
                String text = "order " + order.number + " with the id " + id;
                switch (Trouble.valueOf(kind)) {
                    case NINE_CRASHES, TEN_CRASHES -> throw new IllegalStateException(text);
                    case CHECKED_EXCEPTION -> throw new Refused(text);
                    case RETRY_LATER -> throw new RetryLaterException(text);
                    case CONFLICT -> throw new CannotAcquireLockException(text);
                    case FATAL_ERROR -> throw new InternalError(text);
                    case UNDER_WAY -> closed.join();
                }
            }
            sql.update("INSERT INTO shipment VALUES (?, ?, ?, ?)", type, order.number, id, MDC.get("clerk"));
        }
    }

    public static void main(String[] arguments) throws Exception {
        write(Path.of(arguments[0]), mode("v0.5"));
    }

    static void write(Path directory, String... mode) throws Exception {
        Awaitility.doNotCatchUncaughtExceptionsByDefault(); // a node passes fatal errors on
        FixtureWriter.writeWithBeans(
                directory, node -> assertThatCode(() -> ship(node)).doesNotThrowAnyException(), mode);
    }

    private static void ship(ApplicationContext node) throws Refused {
        TransactionsFixtureWriter.keepBooks(node);
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        DurableMessages messages = supervisor.messages();
        JdbcTemplate sql = node.getBean(JdbcTemplate.class);
        sql.execute("CREATE TABLE shipment (type VARCHAR, number INT, id VARCHAR, clerk VARCHAR)");
        sql.execute("CREATE TABLE trouble (number INT, kind VARCHAR)");

        Parcel open = supervisor.entity("parcel", "open", Parcel.class);
        messages.to("parcel", "open", Parcel.class).packWithKey("first", Shop.order(1));
        await().until(() -> !open.orders().isEmpty());
        open.packLater(Shop.order(3));
        supervisor.operations().messages().pause("pallet");
        supervisor.operations().messages().pause("refund");
        messages.to("pallet", "paused", Parcel.class).pack(Shop.order(4));
        node.publishEvent(new Returned(Shop.order(5)));

        for (Trouble trouble : Trouble.values()) {
            Trouble first = trouble == Trouble.UNDER_WAY ? Trouble.FATAL_ERROR : trouble;
            sql.update("INSERT INTO trouble VALUES (?, ?)", trouble.number(), first.name());
            messages.to("parcel", String.valueOf(trouble.number()), Parcel.class)
                    .pack(Shop.order(trouble.number()));
            node.publishEvent(new Shipped(Shop.order(trouble.number())));
            repeatFailures(sql, trouble);
        }

        TransactionsFixtureWriter.sendInOpenTransaction(node);
        messages.to("parcel", "open", Parcel.class).packWithKey("first", Shop.order(1));
        messages.toExisting("parcel", "open", Parcel.class).pack(Shop.order(2));
        messages.toExisting("parcel", "missing", Parcel.class).pack(Shop.order(6));
        node.publishEvent(new Shipped(Shop.order(7)));
    }

    /** Ends delays by SQL. The release then overwrites these columns, so the dump has only its values. */
    private static void repeatFailures(JdbcTemplate sql, Trouble trouble) {
        String rows = "failure LIKE '%order " + trouble.number() + " %'";
        int retries = switch (trouble) {
            case NINE_CRASHES -> 8;
            case TEN_CRASHES -> 9;
            case RETRY_LATER -> 1;
            default -> 0;
        };
        awaitBoth(sql, rows + " AND retry_at NOT IN (0, 1)");
        for (int i = 0; i < retries; i++) {
            endDelay(sql, rows);
            awaitBoth(sql, rows + " AND retry_at > 1");
        }
        if (trouble == Trouble.UNDER_WAY) {
            sql.update("UPDATE trouble SET kind = ? WHERE number = ?", trouble.name(), trouble.number());
            endDelay(sql, rows);
            awaitBoth(sql, "failure LIKE '%another attempt has begun%'");
        }
    }

    static void endDelay(JdbcTemplate sql, String condition) {
        sql.update("UPDATE supervised_message SET due_at = 0, retry_at = 1 WHERE " + condition);
    }

    private static void awaitBoth(JdbcTemplate sql, String condition) {
        await(condition)
                .until(() -> sql.queryForList("SELECT id FROM supervised_message WHERE " + condition)
                                .size()
                        == 2);
    }
}
