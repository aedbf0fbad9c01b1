package io.github.distributedsupervisor.boot.transactional;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** An application with transactional children, whose methods fail as their callers ask. */
@EnableAutoConfiguration
class TransactionalShop {

    static final Map<String, AtomicInteger> ATTEMPTS = new ConcurrentHashMap<>();
    static final Map<String, AtomicInteger> STARTS = new ConcurrentHashMap<>();
    static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();
    static final Set<String> START_IN_OUTAGE = ConcurrentHashMap.newKeySet();

    /** What happens after the method has written its row and changed its state. Those with "once" spare a repetition. */
    enum Then {
        NOTHING,
        CRASH,
        REFUSE,
        THROW_CHECKED,
        ASK_FOR_ROLLBACK,
        CATCH_FAILED_BEAN,
        FAIL_BEFORE_COMMIT,
        STOP_ABNORMALLY,
        CHECKPOINT,
        CALL,
        CAST,
        CAST_AFTER_COMMIT,
        GIVE_AND_REFUSE,
        CAST_AFTER_ROLLBACK,
        WAIT_AT_GATE,
        REFUSED_COMMIT,
        RETRY_LATER_ONCE,
        DEADLOCK_ONCE,
        STALE_ONCE,
        STALE,
        LOST_BEFORE_ONCE,
        LOST_AFTER_ONCE
    }

    static class Refused extends RuntimeException {
        final String what;

        Refused(String what) {
            super(what);
            this.what = what;
        }
    }

    record BeforeCommit(Runnable action) {}

    record AfterCommit(Runnable action) {}

    record AfterRollback(Runnable action) {}

    record Gift(String cart) implements AvailabilityState {}

    interface Cart {
        int add(String line, Then then) throws IOException, Refused;

        int addKeyed(@RequestKey String line, Then then) throws IOException, Refused;

        @Once
        int addOnce(String line, Then then) throws IOException, Refused;

        @Cast
        void addLater(String line, Then then);

        void refuseAtOnce(@RequestKey String key) throws Refused;

        /** The reminder is due at once, and adds the line. */
        void addByReminder(String line, Then then);

        int checkOut(@RequestKey String line, Then then) throws IOException, Refused;

        void addThroughBean(String line);

        void addWithoutTransaction(String line);

        void addInNewTransaction(String line);

        int countThroughBean();

        List<String> lines();

        Set<String> reminders();
    }

    static class Table {
        private final JdbcClient jdbc;

        Table(JdbcClient jdbc) {
            this.jdbc = jdbc;
            jdbc.sql(
                            "create table if not exists line (id bigint generated always as identity, cart varchar(99), line varchar(99))")
                    .update();
        }

        public void insert(String cart, String line) {
            jdbc.sql("insert into line (cart, line) values (?, ?)")
                    .params(cart, line)
                    .update();
        }

        @Transactional
        public void insertInTransaction(String cart, String line) {
            insert(cart, line);
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void insertInNewTransaction(String cart, String line) {
            insert(cart, line);
        }

        @Transactional
        public void fail() {
            throw new IllegalArgumentException("the bean has failed");
        }

        @Transactional
        public int count(String cart) {
            return lines(cart).size();
        }

        public List<String> lines(String cart) {
            return jdbc.sql("select line from line where cart = ? order by id")
                    .param(cart)
                    .query((row, number) -> row.getString(1))
                    .list();
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void on(BeforeCommit event) {
            event.action().run();
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        public void on(AfterRollback event) {
            event.action().run();
        }

        @TransactionalEventListener
        public void on(AfterCommit event) {
            event.action().run();
        }
    }

    abstract static class Base implements Cart, Child {
        final Table table;
        final ApplicationEventPublisher events;
        List<String> lines = new ArrayList<>();
        ChildContext context;

        Base(Table table, ApplicationEventPublisher events) {
            this.table = table;
            this.events = events;
        }

        @Override
        public void onStart(ChildContext started) {
            context = started;
            STARTS.computeIfAbsent(started.name(), name -> new AtomicInteger()).incrementAndGet();
        }

        @Override
        @Transactional
        public int add(String line, Then then) throws IOException {
            table.insert(context.name(), line);
            lines.add(line);
            context.remind("after-" + line, Duration.ofDays(1));
            boolean first = ATTEMPTS.computeIfAbsent(context.name() + line, key -> new AtomicInteger())
                            .incrementAndGet()
                    == 1;
            act(first || !then.name().endsWith("ONCE") ? then : Then.NOTHING, line);
            return lines.size();
        }

        private void act(Then then, String line) throws IOException {
            switch (then) {
                case NOTHING -> {}
                case CRASH -> throw new IllegalStateException("as asked");
                case REFUSE -> throw new Refused(line);
                case THROW_CHECKED -> throw new IOException("commits nevertheless");
                case ASK_FOR_ROLLBACK ->
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                case CATCH_FAILED_BEAN -> catchFailedBean();
                case FAIL_BEFORE_COMMIT ->
                    events.publishEvent(new BeforeCommit(() -> {
                        throw new Refused(line);
                    }));
                case STOP_ABNORMALLY -> context.stopAbnormally("as asked");
                case CHECKPOINT -> context.checkpoint();
                case CALL -> other().lines();
                case CAST -> other().addLater(line, Then.NOTHING);
                case CAST_AFTER_COMMIT ->
                    events.publishEvent(new AfterCommit(() -> other().addLater(line, Then.NOTHING)));
                case GIVE_AND_REFUSE -> {
                    AvailabilityChangeEvent.publish(events, this, new Gift(context.name()));
                    throw new Refused(line);
                }
                case CAST_AFTER_ROLLBACK -> {
                    events.publishEvent(new AfterRollback(() -> other().addLater(line, Then.NOTHING)));
                    throw new Refused(line);
                }
                case WAIT_AT_GATE -> await(GATES.get(line));
                case REFUSED_COMMIT -> FaultyCommits.NEXT.set(FaultyCommits.Failure.REFUSED);
                case RETRY_LATER_ONCE -> throw new RetryLaterException("not now");
                case DEADLOCK_ONCE ->
                    throw new CannotAcquireLockException("deadlock", new SQLException("deadlock detected", "40P01"));
                case STALE_ONCE, STALE -> throw new OptimisticLockingFailureException("stale");
                case LOST_BEFORE_ONCE -> FaultyCommits.NEXT.set(FaultyCommits.Failure.LOST_BEFORE);
                case LOST_AFTER_ONCE -> FaultyCommits.NEXT.set(FaultyCommits.Failure.LOST_AFTER);
            }
        }

        private void catchFailedBean() {
            try {
                table.fail();
            } catch (IllegalArgumentException e) {
                // the method goes on as if nothing had happened
            }
        }

        private static void await(CountDownLatch gate) {
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        private Cart other() {
            return context.supervisor().child("cart:other-" + context.id(), Cart.class);
        }

        @Override
        @Transactional
        public int addKeyed(String line, Then then) throws IOException {
            return add(line, then);
        }

        @Override
        @Transactional
        public int addOnce(String line, Then then) throws IOException {
            return add(line, then);
        }

        @Override
        @Transactional
        public void addLater(String line, Then then) {
            try {
                add(line, then);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        @Transactional
        public void refuseAtOnce(String key) {
            throw new Refused("with " + lines.size() + " lines");
        }

        @Override
        public void addByReminder(String line, Then then) {
            context.remind(line + "-" + then, Duration.ZERO);
        }

        @Override
        @Transactional
        public void onSchedule(Due due) throws IOException {
            String[] parts = due.name().split("-", 2);
            add(parts[0], Then.valueOf(parts[1]));
        }

        @EventListener
        @Transactional
        public void on(AvailabilityChangeEvent<Gift> gift) throws IOException {
            if (gift.getState().cart().equals(context.name())) {
                add("gift", Then.NOTHING);
            }
        }

        @Override
        @Transactional
        public int checkOut(String line, Then then) throws IOException {
            context.terminate();
            return add(line, then);
        }

        @Override
        public void addThroughBean(String line) {
            table.insertInTransaction(context.name(), line);
        }

        @Override
        public void addWithoutTransaction(String line) {
            table.count(context.name());
            table.insert(context.name(), line);
        }

        @Override
        @Transactional
        public void addInNewTransaction(String line) {
            table.insertInNewTransaction(context.name(), line);
        }

        @Override
        public int countThroughBean() {
            return table.lines(context.name()).size() + table.count(context.name());
        }

        @Override
        public List<String> lines() {
            return List.copyOf(lines);
        }

        @Override
        public Set<String> reminders() {
            return Set.copyOf(context.reminders().keySet());
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "cart", onDemand = true, answers = Refused.class)
    static class StatefulCart extends Base implements Stateful<List<String>> {
        StatefulCart(Table table, ApplicationEventPublisher events) {
            super(table, events);
        }

        @Override
        public List<String> captureState() {
            return lines();
        }

        @Override
        public void restoreState(List<String> state) {
            lines = new ArrayList<>(state);
        }
    }

    /** Its state is its rows. One whose id begins with "known" must have some. */
    @Durable(transactional = true)
    @SupervisedChild(value = "rows", onDemand = true, answers = Refused.class)
    static class CartOfRows extends Base {
        CartOfRows(Table table, ApplicationEventPublisher events) {
            super(table, events);
        }

        @Override
        public void onStart(ChildContext started) {
            super.onStart(started);
            if (START_IN_OUTAGE.contains(started.name())) {
                throw new CannotGetJdbcConnectionException("as asked");
            }
            lines = new ArrayList<>(table.lines(started.name()));
            if (lines.isEmpty() && started.id().startsWith("known")) {
                throw new Refused("no cart " + started.id());
            }
        }
    }

    @Bean
    FaultyCommits transactionManager(DataSource dataSource) {
        return new FaultyCommits(dataSource);
    }

    @Bean
    Table table(JdbcClient jdbc) {
        return new Table(jdbc);
    }

    @Bean
    @Scope("prototype")
    StatefulCart cart(Table table, ApplicationEventPublisher events) {
        return new StatefulCart(table, events);
    }

    @Bean
    @Scope("prototype")
    CartOfRows rows(Table table, ApplicationEventPublisher events) {
        return new CartOfRows(table, events);
    }

    /** Without {@code defaults}, because nothing of this depends on them. */
    static SupervisorCluster start(int nodes, Class<?>... classes) {
        String web = "spring.main.web-application-type";
        System.setProperty(web, "none"); // Spring Boot reads this before the properties of the cluster
        try {
            return SupervisorCluster.builder()
                    .nodes(nodes)
                    .classes(classes)
                    .properties(
                            "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
                            "supervisor-test.database=application",
                            "distributed-supervisor.store.initialize-schema=always",
                            "distributed-supervisor.cluster.name=shop",
                            "distributed-supervisor.call-timeout=60s")
                    .start();
        } finally {
            System.clearProperty(web);
        }
    }
}
