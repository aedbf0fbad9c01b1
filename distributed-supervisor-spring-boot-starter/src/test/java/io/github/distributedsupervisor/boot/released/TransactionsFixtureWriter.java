package io.github.distributedsupervisor.boot.released;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.released.RowsFixtureWriter.Refused;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.MDC;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;

/** Adds transactional children, a transactional job and durable messages, for the releases that have them. */
final class TransactionsFixtureWriter {

    static final String JOB = "billing";

    /** The set-ups of earlier fixtures would refuse these classes. */
    private static final String PROFILE = "transactions";

    private TransactionsFixtureWriter() {}

    static String[] mode(String defaults) {
        return Stream.concat(
                        Stream.of(ClusterFixtureWriter.MODE),
                        Stream.of(
                                "spring.profiles.active=" + PROFILE,
                                "distributed-supervisor.defaults=" + defaults,
                                "distributed-supervisor.propagate=mdc",
                                "distributed-supervisor.messages.max-attempts=2"))
                .toArray(String[]::new);
    }

    interface Ledger {
        /** Returns the number of orders. */
        int open(@RequestKey String key, Shop.Order order);

        void book(Shop.Order order) throws Refused;

        List<Shop.Order> orders();
    }

    /** Keeps each order in its state and in the table {@code booking}, unless the table {@code obstacle} lists it. */
    @Profile(PROFILE)
    @Durable(transactional = true)
    @SupervisedChild(value = "ledger", onDemand = true, passivateAfter = "1s")
    static class LedgerChild implements Ledger, Child, Stateful<List<Shop.Order>> {
        private final JdbcTemplate sql;
        private ChildContext context;
        private List<Shop.Order> orders = new ArrayList<>();

        LedgerChild(JdbcTemplate sql) {
            this.sql = sql;
        }

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        @Transactional
        public int open(String key, Shop.Order order) {
            context.remind("closing", TimedFixtureWriter.TRIAL_ENDS);
            add(order, key);
            return orders.size();
        }

        @Override
        @Transactional
        public void book(Shop.Order order) throws Refused {
            String id = String.valueOf(context.messageId());
            List<String> obstacles =
                    sql.queryForList("SELECT kind FROM obstacle WHERE number = ?", String.class, order.number);
            if (obstacles.contains("refuse")) {
                throw new Refused("refused " + id);
            }
            if (obstacles.contains("crash")) {
                throw new IllegalStateException("crashed at " + id);
            }
            add(order, id);
        }

        private void add(Shop.Order order, String request) {
            sql.update(
                    "INSERT INTO booking VALUES (?, ?, ?, ?)", context.id(), order.number, request, MDC.get("clerk"));
            orders.add(order);
        }

        @Override
        public List<Shop.Order> orders() {
            return orders;
        }

        @Override
        public void onSchedule(Due due) {}

        @Override
        public List<Shop.Order> captureState() {
            return orders;
        }

        @Override
        public void restoreState(List<Shop.Order> state) {
            orders = state;
        }
    }

    @Profile(PROFILE)
    @Component
    @EnableScheduling
    static class Billing {
        private final JdbcTemplate sql;

        Billing(JdbcTemplate sql) {
            this.sql = sql;
        }

        /** A cron time would be planned anew, because the clock of the tests is decades behind. */
        @Scheduled(initialDelayString = "P1D", fixedDelayString = "P30D")
        @OncePerCluster(value = JOB, transactional = true)
        @Transactional
        public void bill() {
            sql.update("INSERT INTO bill DEFAULT VALUES");
        }
    }

    public static void main(String[] arguments) throws Exception {
        FixtureWriter.writeWithBeans(
                Path.of(arguments[0]),
                node -> {
                    keepBooks(node);
                    sendInOpenTransaction(node);
                },
                mode("v0.4"));
    }

    static ScheduleReport scheduleOf(DistributedSupervisor supervisor, String child) {
        return supervisor.operations().child(child).orElseThrow().schedules().get(0);
    }

    static void keepBooks(ApplicationContext node) {
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        RowsFixtureWriter.fillWallets(supervisor);
        node.getBean(JdbcTemplate.class).execute("""
                CREATE TABLE booking (ledger VARCHAR, number INT, request VARCHAR, clerk VARCHAR);
                CREATE TABLE bill (id INT GENERATED ALWAYS AS IDENTITY);
                CREATE TABLE obstacle (number INT, kind VARCHAR);
                INSERT INTO obstacle VALUES (30, 'refuse'), (40, 'crash');
                """);
        supervisor.operations().runNow(JOB, scheduleOf(supervisor, JOB).name());
        await().until(() -> scheduleOf(supervisor, JOB).last() != null);
        supervisor.entity("ledger", "sleeping", Ledger.class).open("opening", Shop.order(1));

        MDC.put("clerk", "Zoë");
        DurableMessages messages = supervisor.messages();
        send(messages.after(Duration.ofDays(30)), "delayed", 21);
        send(messages.after(Duration.ofDays(3)), "delayed", 20);
        send(messages, "refusing", 30, 31);
        send(messages, "crashing", 40, 41);
        MessageOperations operations = supervisor.operations().messages();
        await().until(operations::backlog, left -> left.refused() == 1 && left.deadLetters() == 1 && left.due() == 1);
        await().until(() -> supervisor.whereis("ledger:sleeping").orElseThrow().status() == ChildStatus.PASSIVE);
    }

    /** Leaves the rows of a kill just after the commit. The transaction stays open, so only the dump sees them. */
    static void sendInOpenTransaction(ApplicationContext node) {
        DurableMessages messages = node.getBean(DistributedSupervisor.class).messages();
        node.getBean(PlatformTransactionManager.class).getTransaction(TransactionDefinition.withDefaults());
        send(messages, "sleeping", 4, 2, 3);
        send(messages, "new", 11, 10);
    }

    private static void send(DurableMessages messages, String ledger, int... numbers) {
        try {
            for (int number : numbers) {
                messages.to("ledger", ledger, Ledger.class).book(Shop.order(number));
            }
        } catch (Refused e) {
            throw new IllegalStateException("only the receiver throws this", e);
        }
    }
}
