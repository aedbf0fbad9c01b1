package io.github.distributedsupervisor.boot.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The state of a child and its table agree after a transaction has failed at its end. */
@ExtendWith(OutputCaptureExtension.class)
class FailedCommitTest {

    private static final String ADVICE = "answers =";
    private static final String WEB = "spring.main.web-application-type";

    /** The lines whose first commit has failed. */
    private static final Set<String> TRIED = ConcurrentHashMap.newKeySet();

    enum Fault {
        NONE,
        /** The statement runs in the commit, as JPA's do. */
        DUPLICATE,
        DUPLICATE_AT_FIRST,
        ROLLBACK_ONLY,
        LISTENER_WITHOUT_STACK,
        LOST_CONNECTION,
        AFTER_COMMIT
    }

    static class Veto extends RuntimeException {
        Veto() {
            super("veto", null, false, false);
        }
    }

    record Added(String cart, String line) implements AvailabilityState {}

    interface Cart {
        void add(String line, Fault fault);

        void addAndCheckpoint(String line, Fault fault);

        void addAndThrowChecked(String line, Fault fault) throws IOException;

        void addThroughBean(String line, Fault fault);

        void addRetried(String line, Fault fault);

        @Cast
        void addLater(String line, Fault fault);

        @Once
        void addOnce(String line, Fault fault);

        void addKeyed(@RequestKey String line, Fault fault);

        void checkOut(Fault fault);

        void checkOutThroughBean(Fault fault);

        void checkOutByReminder();

        void addAndRemind(String line, Fault fault);

        boolean hasReminder();

        void refuse();

        List<String> lines();
    }

    static class Table {
        private final JdbcTemplate jdbc;
        private final TransactionTemplate transactions;

        Table(JdbcTemplate jdbc, TransactionTemplate transactions) {
            this.jdbc = jdbc;
            this.transactions = transactions;
            jdbc.execute("create table line (cart varchar(99), line varchar(99), primary key (cart, line))");
        }

        @Transactional
        public void insert(String cart, String line, Fault fault) {
            Runnable insert = () -> jdbc.update("insert into line values (?, ?)", cart, line);
            insert.run();
            if (fault == Fault.ROLLBACK_ONLY) {
                transactions.executeWithoutResult(status -> status.setRollbackOnly());
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (fault == Fault.DUPLICATE || (fault == Fault.DUPLICATE_AT_FIRST && TRIED.add(cart + line))) {
                        insert.run();
                    } else if (fault == Fault.LISTENER_WITHOUT_STACK) {
                        throw new Veto();
                    } else if (fault == Fault.LOST_CONNECTION) {
                        JdbcUtils.closeConnection(
                                DataSourceUtils.getConnection(Objects.requireNonNull(jdbc.getDataSource())));
                    }
                }

                @Override
                public void afterCommit() {
                    if (fault == Fault.AFTER_COMMIT) {
                        throw new IllegalStateException("the mail was not sent");
                    }
                }
            });
        }

        public List<@Nullable String> lines(String cart) {
            return jdbc.queryForList("select line from line where cart = ? order by line", String.class, cart);
        }
    }

    @Durable(false)
    abstract static class CartChild implements Cart, Child, Stateful<List<String>> {
        private final Table table;
        private List<String> lines = new ArrayList<>();
        private @Nullable ChildContext context;

        CartChild(Table table) {
            this.table = table;
        }

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        private ChildContext context() {
            return Objects.requireNonNull(context);
        }

        @Override
        @Transactional
        public void add(String line, Fault fault) {
            lines.add(line);
            table.insert(context().name(), line, fault);
        }

        @Override
        @Transactional
        public void addAndCheckpoint(String line, Fault fault) {
            add(line, fault);
            context().checkpoint();
        }

        @Override
        @Transactional
        public void addAndThrowChecked(String line, Fault fault) throws IOException {
            add(line, fault);
            throw new IOException("commits nevertheless");
        }

        @Override
        public void addThroughBean(String line, Fault fault) {
            add(line, fault);
        }

        @Override
        @Transactional
        public void addRetried(String line, Fault fault) {
            add(line, fault);
        }

        @Override
        @Transactional
        public void addLater(String line, Fault fault) {
            add(line, fault);
        }

        @Override
        @Transactional
        public void addOnce(String line, Fault fault) {
            add(line, fault);
        }

        @Override
        @Transactional
        public void addKeyed(String line, Fault fault) {
            add(line, fault);
        }

        @EventListener
        @Transactional
        public void on(AvailabilityChangeEvent<Added> change) {
            Added event = change.getState();
            if (event.cart().equals(context().name())) {
                add(event.line(), Fault.DUPLICATE);
            }
        }

        @Override
        @Transactional
        public void checkOut(Fault fault) {
            context().terminate();
            add("order", fault);
        }

        @Override
        public void checkOutThroughBean(Fault fault) {
            checkOut(fault);
        }

        @Override
        @Transactional
        public void addAndRemind(String line, Fault fault) {
            add(line, fault);
            context().remind("ship", Duration.ofHours(1));
        }

        @Override
        public boolean hasReminder() {
            return !context().reminders().isEmpty();
        }

        @Override
        public void checkOutByReminder() {
            context().remind("check-out", Duration.ZERO);
        }

        @Override
        @Transactional
        public void onSchedule(Due due) {
            checkOut(Fault.DUPLICATE_AT_FIRST);
        }

        @Override
        @Transactional
        public void refuse() {
            throw new DuplicateKeyException("found before any change");
        }

        @Override
        public List<String> lines() {
            return List.copyOf(lines);
        }

        @Override
        public List<String> captureState() {
            return lines;
        }

        @Override
        public void restoreState(List<String> state) {
            lines = new ArrayList<>(state);
        }
    }

    @SupervisedChild(
            value = "plain",
            answers = {DataAccessException.class, TransactionException.class, Veto.class})
    static class PlainCart extends CartChild {
        PlainCart(Table table) {
            super(table);
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild(
            value = "durable",
            answers = {DataAccessException.class, TransactionException.class, Veto.class})
    static class DurableCart extends CartChild {
        DurableCart(Table table) {
            super(table);
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild("unlisted")
    static class UnlistedCart extends CartChild {
        UnlistedCart(Table table) {
            super(table);
        }
    }

    /** All methods that it declares are transactional, also those that only the supervisor calls. */
    @Transactional
    @SupervisedChild(value = "annotated", answers = DataAccessException.class)
    static class AnnotatedCart extends CartChild {
        AnnotatedCart(Table table) {
            super(table);
        }

        @Override
        public void addThroughBean(String line, Fault fault) {
            add(line, fault);
        }

        @Override
        public List<String> captureState() {
            return lines();
        }
    }

    /** The scheduler's error handler gets its exceptions. */
    static class ScheduledCart extends CartChild {
        ScheduledCart(Table table) {
            super(table);
        }

        @Scheduled(fixedDelay = 20)
        @Transactional
        public void addGift() {
            if (lines().equals(List.of("a"))) {
                add("gift", Fault.DUPLICATE_AT_FIRST);
            }
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Shop {
        /** Retries like an aspect of the application, which the start cannot recognize. */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor retries() {
            var advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                MethodInvocation again = ((ProxyMethodInvocation) call).invocableClone();
                try {
                    return call.proceed();
                } catch (RuntimeException e) {
                    return again.proceed();
                }
            });
            advisor.setMappedName("addRetried");
            advisor.setOrder(0);
            return advisor;
        }

        @Bean
        @Scope("prototype")
        ScheduledCart scheduled(Table table) {
            return new ScheduledCart(table);
        }

        @Bean
        Table table(JdbcTemplate jdbc, TransactionTemplate transactions) {
            return new Table(jdbc, transactions);
        }

        @Bean
        @Scope("prototype")
        PlainCart plain(Table table) {
            return new PlainCart(table);
        }

        @Bean
        @Scope("prototype")
        DurableCart durable(Table table) {
            return new DurableCart(table);
        }

        @Bean
        @Scope("prototype")
        UnlistedCart unlisted(Table table) {
            return new UnlistedCart(table);
        }

        @Bean
        @Scope("prototype")
        AnnotatedCart annotated(Table table) {
            return new AnnotatedCart(table);
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class WithShop {
        SupervisorCluster shop;
        String name = "";

        @BeforeAll
        void start() {
            System.setProperty(WEB, "none"); // Spring Boot reads this before the properties of the cluster
            try {
                shop = SupervisorCluster.builder()
                        .nodes(1)
                        .classes(Shop.class)
                        .properties("distributed-supervisor.call-timeout=60s")
                        .start();
            } finally {
                System.clearProperty(WEB);
            }
        }

        @AfterAll
        void stop() {
            shop.close();
        }

        /** A new cart with the line "a". */
        Cart cart(String type) {
            return cart(ChildSpec.of(type));
        }

        Cart cart(ChildSpec spec) {
            name = "cart-" + UUID.randomUUID();
            Cart cart = shop.supervisor().startChild(spec.name(name)).as(Cart.class);
            cart.add("a", Fault.NONE);
            return cart;
        }

        List<@Nullable String> table() {
            return shop.node(0).applicationContext().getBean(Table.class).lines(name);
        }

        void assertLines(Cart cart, String... lines) {
            assertThat(cart.lines()).as("the state").containsExactly(lines);
            assertThat(table()).as("the table").containsExactly(lines);
        }

        int restarts() {
            return shop.supervisor().whereis(name).orElseThrow().restarts();
        }

        @ParameterizedTest
        @CsvSource({"DUPLICATE", "ROLLBACK_ONLY", "LISTENER_WITHOUT_STACK", "LOST_CONNECTION"})
        void logDoesNotAdviseListingTheException(Fault fault, CapturedOutput output) {
            Cart cart = cart("unlisted");

            assertThatExceptionOfType(ChildInvocationException.class)
                    .isThrownBy(() -> cart.add("b", fault))
                    .matches(ChildInvocationException::crashed);

            assertLines(cart, "a");
            assertThat(output).contains(name + "' has rolled back, because a commit has failed");
            assertThat(output.getAll().lines()).noneMatch(line -> line.contains(name) && line.contains(ADVICE));
        }

        @Test
        void logDoesNotAdviseListingTheExceptionOfABean(CapturedOutput output) {
            Cart cart = cart("unlisted");

            assertThatThrownBy(() -> cart.addThroughBean("b", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");

            assertLines(cart, "a");
            assertThat(output).contains(name + "' has rolled back, because a commit has failed");
        }

        @Test
        void exceptionOfTheMethodItselfStaysAnAnswer() {
            Cart cart = cart("durable");

            assertThatThrownBy(cart::refuse).hasMessageContaining("answered with");
            assertThatThrownBy(() -> cart.addAndThrowChecked("b", Fault.NONE)).isInstanceOf(IOException.class);

            assertLines(cart, "a", "b");
            assertThat(restarts()).isZero();
        }
    }

    @Nested
    class OnANode extends WithShop {

        @ParameterizedTest
        @CsvSource({
            "durable,DUPLICATE",
            "durable,ROLLBACK_ONLY",
            "durable,LISTENER_WITHOUT_STACK",
            "durable,LOST_CONNECTION",
            "plain,DUPLICATE",
            "plain,LISTENER_WITHOUT_STACK"
        })
        void stateIsTakenBackAndTheCallerGetsTheAnswer(String type, Fault fault) {
            Cart cart = cart(type);

            assertThatThrownBy(() -> cart.add("b", fault)).hasMessageContaining("answered with");

            assertLines(cart, "a");
        }

        @ParameterizedTest
        @ValueSource(strings = {"durable", "plain"})
        void terminationIsTakenBack(String type) {
            Cart cart = cart(type);

            assertThatThrownBy(() -> cart.checkOut(Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");

            assertLines(cart, "a");
        }

        @ParameterizedTest
        @ValueSource(strings = {"durable", "plain"})
        void castAndEventAndCheckedExceptionAreTakenBack(String type) {
            Cart cart = cart(type);

            cart.addLater("b", Fault.DUPLICATE);
            assertLines(cart, "a");
            assertThatThrownBy(() -> cart.addAndThrowChecked("c", Fault.DUPLICATE))
                    .hasMessageContaining("DuplicateKey");
            assertLines(cart, "a");
            AvailabilityChangeEvent.publish(shop.node(0).applicationContext(), new Added(name, "d"));
            assertLines(cart, "a");
            assertThat(restarts())
                    .as("the failed commit of an event is a crash, and the others are rollbacks")
                    .isOne();
        }

        @Test
        void checkpointOfAPlainChildIsTakenBack() {
            Cart cart = cart("plain");

            assertThatThrownBy(() -> cart.addAndCheckpoint("b", Fault.DUPLICATE))
                    .hasMessageContaining("DuplicateKey");

            assertLines(cart, "a");
        }

        @Test
        void reminderOfADurableChildIsTakenBack() {
            Cart cart = cart("durable");

            assertThatThrownBy(() -> cart.addAndRemind("b", Fault.DUPLICATE)).isInstanceOf(RuntimeException.class);

            assertThat(cart.hasReminder()).isFalse();
            cart.addAndRemind("b", Fault.NONE);
            assertThat(cart.hasReminder()).isTrue();
        }

        @Test
        void annotationOnTheClassCounts() {
            Cart cart = cart("annotated");

            assertThatThrownBy(() -> cart.addThroughBean("b", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");

            assertLines(cart, "a");
        }

        @Test
        void callLeavesNoReceipt() {
            Cart cart = cart("durable");

            assertThatThrownBy(() -> cart.addOnce("b", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");
            assertThatThrownBy(() -> cart.addKeyed("c", Fault.DUPLICATE_AT_FIRST))
                    .hasMessageContaining("DuplicateKey");
            assertLines(cart, "a");
            cart.addKeyed("c", Fault.DUPLICATE_AT_FIRST);
            cart.addKeyed("c", Fault.DUPLICATE_AT_FIRST);

            assertLines(cart, "a", "c");
        }

        @ParameterizedTest
        @ValueSource(strings = {"durable", "plain"})
        void reminderIsRepeated(String type) {
            cart(type).checkOutByReminder();

            await().until(() -> shop.supervisor().whereis(name).isEmpty());
            assertThat(table()).containsExactly("a", "order");
        }

        @Test
        void scheduledMethodIsTakenBack() {
            Cart cart = cart(ChildSpec.of(ScheduledCart.class));

            await().untilAsserted(() -> assertLines(cart, "a", "gift"));
            assertThat(restarts()).isEqualTo(1);
        }

        @ParameterizedTest
        @ValueSource(strings = {"unlisted", "plain"})
        void repeatedDuplicatesNeitherQuarantineNorRemoveTheChild(String type) {
            Cart cart = cart(ChildSpec.of(type).restart(Restart.TEMPORARY));

            for (int i = 0; i < 12; i++) {
                assertThatThrownBy(() -> cart.add("b", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");
            }

            assertLines(cart, "a");
        }

        @ParameterizedTest
        @ValueSource(strings = {"unlisted", "plain"})
        void failureAfterTheCommitKeepsTheState(String type) {
            Cart cart = cart(type);

            assertThatThrownBy(() -> cart.add("b", Fault.AFTER_COMMIT)).hasMessageContaining("the mail was not sent");

            assertLines(cart, "a", "b");
            assertThat(restarts()).isZero();
        }

        @Test
        void commitOfABeanTakesBackADurableChild() {
            Cart cart = cart("durable");

            assertThatThrownBy(() -> cart.addThroughBean("b", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");
            assertThatThrownBy(() -> cart.checkOutThroughBean(Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");

            assertLines(cart, "a");
        }

        @Test
        void commitOfABeanTakesBackTheTerminationOfAPlainChild() {
            Cart cart = cart("plain");
            cart.addAndCheckpoint("b", Fault.NONE);

            assertThatThrownBy(() -> cart.addThroughBean("c", Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");
            assertThat(restarts()).isZero();
            assertThatThrownBy(() -> cart.checkOutThroughBean(Fault.DUPLICATE)).hasMessageContaining("DuplicateKey");

            assertLines(cart, "a", "b");
        }

        @Test
        void retryAfterAFailedCommitIsRefusedAndTheAttemptTakenBack() {
            Cart cart = cart("plain");

            assertThatThrownBy(() -> cart.addRetried("b", Fault.DUPLICATE))
                    .hasMessageContaining("addRetried cannot be retried");

            assertLines(cart, "a");
        }
    }
}
