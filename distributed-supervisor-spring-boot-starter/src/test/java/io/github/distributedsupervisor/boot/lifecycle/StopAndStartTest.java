package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** As in plain Spring, a context that is stopped or paused does no work, and goes on when it starts again. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StopAndStartTest {

    private static final Duration QUIET = Duration.ofMillis(500);
    private static final Duration TICK = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String STOPPED = "application context of this node is stopped or paused";

    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();
    private static final Queue<String> MAILS = new ConcurrentLinkedQueue<>();
    private static final AtomicInteger MIGRATIONS = new AtomicInteger();

    @RegisterExtension
    final Applications applications = new Applications();

    @BeforeEach
    void forget() {
        SEEN.clear();
        MAILS.clear();
        MIGRATIONS.set(0);
    }

    static class Pod {
        private final String name;

        Pod(@Value("${pod}") String name) {
            this.name = name;
        }

        String sign(String work) {
            return work + " on " + name;
        }

        void runs(String work) {
            SEEN.add(sign(work));
        }
    }

    @OncePerCluster("session")
    static class Session implements SmartLifecycle {
        private final Pod pod;
        private volatile boolean running;

        Session(Pod pod) {
            this.pod = pod;
        }

        @Scheduled(fixedDelay = 50)
        void poll() {
            if (running) {
                pod.runs("session");
            }
        }

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    static class Report {
        private final Pod pod;

        Report(Pod pod) {
            this.pod = pod;
        }

        @Scheduled(fixedDelay = 50)
        @OncePerCluster("report")
        void run() {
            pod.runs("job");
        }
    }

    @Import({Pod.class, Session.class, Report.class})
    static class Plain {}

    interface Counter {
        int next();
    }

    @Component
    @Scope("prototype")
    @SupervisedChild("worker")
    static class Worker implements Child, Counter, Stateful<Integer> {
        private final Pod pod;
        private int count;

        Worker(Pod pod) {
            this.pod = pod;
        }

        @Override
        public void onStart(ChildContext context) {
            context.scheduleAtFixedRate(TICK, TICK, () -> pod.runs(context.name()));
        }

        @Override
        public int next() {
            return ++count;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer saved) {
            count = saved;
        }
    }

    @Component
    @Scope("prototype")
    @SupervisedChild("migration")
    static class Migration implements Child {

        @Override
        public void onStart(ChildContext context) {
            context.schedule(Duration.ZERO, () -> {
                MIGRATIONS.incrementAndGet();
                context.stop();
            });
        }
    }

    @Import({Plain.class, Worker.class})
    static class Workers {

        @Bean
        ChildSpec permanent() {
            return ChildSpec.of("worker").name("permanent");
        }

        @Bean
        ChildSpec temporary() {
            return ChildSpec.of("worker").name("temporary").restart(Restart.TEMPORARY);
        }
    }

    interface Basket {
        void add();
    }

    @Component
    @Scope("prototype")
    @SupervisedEntity("cart")
    static class Cart extends EntityChild<Integer> implements Counter, Basket {
        private final Pod pod;

        Cart(Pod pod) {
            super(0);
            this.pod = pod;
        }

        @Override
        public int next() {
            context().remind("tick", TICK);
            setState(state() + 1);
            return state();
        }

        @Override
        public void add() {
            next();
        }

        @Override
        public void onSchedule(Due due) {
            pod.runs("reminder");
            context().remind("tick", TICK);
        }
    }

    record Ordered(String id) {}

    static class Mailer {
        private final Pod pod;

        Mailer(Pod pod) {
            this.pod = pod;
        }

        @DurableEventListener("mail")
        public void on(Ordered event) {
            MAILS.add(pod.sign(event.id()));
        }
    }

    @Import({Workers.class, Cart.class, Mailer.class})
    static class Shop {}

    /** Calls an entity when it starts, which needs the supervisor to have started before. */
    static class Cache implements SmartLifecycle {
        private final DistributedSupervisor supervisor;
        private volatile boolean running;

        Cache(DistributedSupervisor supervisor) {
            this.supervisor = supervisor;
        }

        @Scheduled(fixedDelay = 60_000)
        @OncePerCluster("cache")
        void refresh() {}

        @Override
        public void start() {
            cartOf(supervisor, "cache").next();
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    @Import({Shop.class, Migration.class, Cache.class})
    static class OnlyShop {

        @Bean
        ChildSpec once() {
            return ChildSpec.of("migration").name("migration").restart(Restart.TRANSIENT);
        }
    }

    private static final List<String> OF_PLAIN = List.of("session", "job");
    private static final List<String> OF_WORKERS = List.of("session", "job", "permanent", "temporary");
    private static final List<String> OF_SHOP = List.of("session", "job", "permanent", "temporary", "reminder");

    private static DistributedSupervisor supervisorOf(ConfigurableApplicationContext context) {
        return context.getBean(DistributedSupervisor.class);
    }

    private static Counter cartOf(DistributedSupervisor supervisor, String id) {
        return supervisor.entity("cart", id, Counter.class);
    }

    private static void awaitOnly(String pod, List<String> work) {
        SEEN.clear();
        List<String> expected = work.stream().map(each -> each + " on " + pod).toList();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(SEEN).containsAll(expected));
        assertThat(SEEN).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static void assertQuiet() {
        SEEN.clear();
        int mails = MAILS.size();
        await().during(QUIET).until(() -> SEEN.isEmpty() && MAILS.size() == mails);
    }

    private static void awaitMails(String... mails) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(MAILS).containsExactly(mails));
        MAILS.clear();
    }

    private static void assertNoWarnings(CapturedOutput output, int from) {
        assertThat(output.getOut().substring(from).lines()).noneMatch(line -> line.matches(".* (WARN|ERROR) .*"));
    }

    /** Each way to halt a context, with a way to go on. */
    private static List<List<Runnable>> roundsOf(ConfigurableApplicationContext context) {
        return List.of(
                List.of(context::stop, context::start),
                List.of(context::pause, context::restart),
                List.of(context::stop, context::restart));
    }

    /** Fails in a later phase than that of the supervisor, as a web server does whose port is taken. */
    record Server(DistributedSupervisor supervisor) implements SmartLifecycle {

        @Override
        public void start() {
            supervisor.startChild(ChildSpec.of("worker").name("upload").restart(Restart.TEMPORARY));
            throw new IllegalStateException("the port is taken");
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    @Import({Workers.class, Server.class})
    static class WithoutPort {}

    @Test
    void aFailedStartEndsItsTemporaryChildren() {
        assertThatThrownBy(() -> applications.start(WithoutPort.class, "pod=a"))
                .hasRootCauseMessage("the port is taken");

        ConfigurableApplicationContext next = applications.start(Workers.class, "pod=b");

        assertThat(supervisorOf(next).whereis("upload")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutADatabase(boolean supervised) {
        ConfigurableApplicationContext context = applications.start(
                supervised,
                supervised ? Workers.class : Plain.class,
                "pod=a",
                "distributed-supervisor.cluster.type=network");
        List<String> work = supervised ? OF_WORKERS : OF_PLAIN;
        awaitOnly("a", work);

        for (List<Runnable> round : roundsOf(context)) {
            round.get(0).run();
            assertQuiet();
            round.get(1).run();
            awaitOnly("a", work);
        }

        if (supervised) {
            Counter worker = supervisorOf(context).child("permanent", Counter.class);
            worker.next();
            context.stop();
            assertThatThrownBy(worker::next).hasMessageContaining(STOPPED);
            context.start();
            assertThat(worker.next()).isEqualTo(2);
        }
    }

    @Test
    void theOnlyNode(CapturedOutput output) {
        ConfigurableApplicationContext context = applications.start(OnlyShop.class, "pod=a");
        DistributedSupervisor supervisor = supervisorOf(context);
        Counter cart = cartOf(supervisor, "1");
        int count = cart.next();
        awaitOnly("a", OF_SHOP);
        await().until(() ->
                MIGRATIONS.get() == 1 && supervisor.whereis("migration").isEmpty());
        int started = output.getOut().length();

        for (List<Runnable> round : roundsOf(context)) {
            round.get(0).run();

            assertThatThrownBy(cart::next)
                    .isInstanceOf(NodeUnavailableException.class)
                    .hasMessageContaining(STOPPED);
            context.publishEvent(new Ordered("late"));
            supervisor.messages().to("cart", "1", Basket.class).add();
            assertQuiet();

            round.get(1).run();

            assertThat(supervisor.operations().local().lease().held()).isTrue();
            awaitOnly("a", OF_SHOP);
            awaitMails("late on a");
            await().until(() -> supervisor.operations().messages().backlog().due() == 0);
            count += 2;
            assertThat(cart.next()).isEqualTo(count);
        }
        for (int i = 0; i < 10; i++) { // the node may be leaving the list at that moment
            context.restart();
            assertThat(cart.next()).isEqualTo(++count);
        }
        awaitOnly("a", OF_SHOP);
        assertThat(MIGRATIONS).hasValue(1);
        context.pause();
        context.close();
        assertThatThrownBy(cart::next).hasMessageNotContaining(STOPPED);
        assertNoWarnings(output, started);
    }

    @Component
    @Scope("prototype")
    @SupervisedEntity("own")
    static class Own extends Cart {
        Own(Pod pod) {
            super(pod);
        }
    }

    @Import({Shop.class, Own.class})
    static class LargerShop {}

    @Test
    void besideASecondNode() {
        ConfigurableApplicationContext first = applications.start(LargerShop.class, "pod=a");
        Counter cart = cartOf(supervisorOf(first), "1");
        cart.next();
        awaitOnly("a", OF_SHOP);
        first.stop();
        first.publishEvent(new Ordered("early"));
        // so that a node need not even reach this one
        await().until(() -> roleOf(first).activeNodes().isEmpty());

        ConfigurableApplicationContext second = applications.start(Shop.class, "pod=b");

        assertThat(roleOf(second).kind()).isEqualTo(NodeRole.Kind.ACTIVE);
        awaitOnly("b", OF_SHOP);
        awaitMails("early on b");
        assertThat(cart.next()).as("a call through the other node").isEqualTo(2);
        assertThatThrownBy(supervisorOf(first).entity("own", "1", Counter.class)::next)
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContaining(STOPPED);

        first.start();
        second.pause();

        awaitOnly("a", OF_SHOP);
        second.publishEvent(new Ordered("late"));
        awaitMails("late on a");
        assertThat(cartOf(supervisorOf(second), "1").next()).isEqualTo(3);
        SupervisorNode paused = supervisorOf(first).nodes().stream()
                .filter(node -> !node.local())
                .findFirst()
                .orElseThrow();
        assertThatThrownBy(() -> supervisorOf(first).operations().undrain(paused))
                .hasMessageContaining("stopped or paused");

        first.stop();
        assertQuiet();
        second.restart();

        awaitOnly("b", OF_SHOP);
        first.close();
        assertThat(cartOf(supervisorOf(second), "1").next()).isEqualTo(4);
        assertThat(roleOf(second).kind()).isEqualTo(NodeRole.Kind.ACTIVE);
    }

    private static NodeRole roleOf(ConfigurableApplicationContext context) {
        return supervisorOf(context).operations().role().orElseThrow();
    }
}
