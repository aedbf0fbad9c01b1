package io.github.distributedsupervisor.internal.host;

import static io.github.distributedsupervisor.internal.host.StuckChildren.LONG_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class StuckChildrenTest {

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final CountDownLatch gate = new CountDownLatch(1);
    private final CountDownLatch secondGate = new CountDownLatch(1);
    private final CountDownLatch started = new CountDownLatch(1);
    private final StuckChildren stuck = new StuckChildren();
    private final HostedChild child = start();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private HostedChild start() {
        StoredSpec spec = new StoredSpec("waiting", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        ChildRecord record = ChildRecord.create(spec, null, "node", UUID.randomUUID(), 0);
        Mailbox mailbox = new Mailbox(10);
        ProcessServices services = QuietOwner.services(threads, threads, error -> {}, () -> true);
        ChildProcess process = new ChildProcess("child", 1, mailbox, services, QuietOwner.maker(new Waiting()));
        process.start(null, Shutdown.infinity(), new Owner());
        return new HostedChild(new ChildWriter(record, null), null, StartReason.FIRST, mailbox, process);
    }

    private final class Waiting implements Child {
        @Override
        public void onStart(ChildContext context) throws Exception {
            gate.await();
        }

        @Override
        public Object onCall(Object message) {
            return new CompletableFuture<>();
        }

        @Override
        public void onStop(StopReason reason) throws Exception {
            secondGate.await();
        }
    }

    private final class Owner extends QuietOwner {
        @Override
        public void busy(RunningChild process) {
            stuck.watch(process.name());
        }

        @Override
        public void started(RunningChild process) {
            super.started(process);
            started.countDown();
        }
    }

    private int countAt(long millis) {
        stuck.look(name -> child, millis);
        return stuck.millisByName().size();
    }

    @Test
    void countsStuckChildAndLogsStackOnce() {
        await().until(() -> child.process().currentStep() != 0);
        Logger logger = (Logger) LoggerFactory.getLogger(StuckChildren.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);

        assertThat(countAt(1_000)).isZero();
        assertThat(countAt(999 + LONG_MILLIS)).isZero();
        assertThat(countAt(1_000 + LONG_MILLIS)).isOne();
        assertThat(countAt(2_000 + LONG_MILLIS)).isOne();
        assertThat(stuck.millisByName()).isEqualTo(Map.of("child", 1_000 + LONG_MILLIS));

        logger.detachAppender(log);
        assertThat(log.list).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage()).contains("'child'", "30000 ms");
            assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy())).contains("Waiting.onStart");
        });
    }

    @Test
    void warningAboutAListenerNamesItAndItsTimeout() {
        await().until(() -> child.process().currentStep() != 0);
        RunningChild process = (RunningChild) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RunningChild.class},
                (proxy, method, arguments) ->
                        method.getName().equals("isListener") ? true : method.invoke(child.process(), arguments));
        HostedChild listener = new HostedChild(child.writer, null, StartReason.FIRST, child.mailbox, process);
        Logger logger = (Logger) LoggerFactory.getLogger(StuckChildren.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);

        stuck.look(name -> listener, 0);
        stuck.look(name -> listener, LONG_MILLIS);

        logger.detachAppender(log);
        assertThat(log.list).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage())
                    .contains("listener 'waiting'", "messages.types.waiting.timeout")
                    .doesNotContain("child");
            assertThat(event.getThrowableProxy().getMessage()).isEqualTo("stack trace of the listener");
        });
    }

    @Test
    void countsChildThatNeverCompletesItsAnswer() throws Exception {
        gate.countDown();
        started.await();
        Envelope call = new Envelope(
                "child",
                Envelope.Kind.CALL,
                Payload.of("later", new PlainCodec()),
                1_000,
                List.of(),
                "sender",
                1,
                0,
                Map.of());
        child.mailbox.offer(new Delivery(call, Long.MAX_VALUE, reply -> {}));
        await().until(child.process()::awaitsAnswer);

        countAt(0);
        child.process().wake(); // as another message does
        assertThat(countAt(LONG_MILLIS)).isOne();
    }

    @Test
    void idleChildIsNotVisitedAgain() throws Exception {
        gate.countDown();
        started.await();

        await().untilAsserted(() -> {
            countAt(0);
            stuck.look(name -> fail("visited " + name), 0);
        });
    }

    @Test
    void childThatContinuesIsNotCounted() throws Exception {
        await().until(() -> child.process().currentStep() != 0);
        countAt(0);
        assertThat(countAt(LONG_MILLIS)).isOne();
        gate.countDown();
        started.await();
        await().until(() -> child.process().currentStep() == 0);
        assertThat(countAt(LONG_MILLIS + 1)).isZero();

        child.process().stop(StopReason.TERMINATED, false, Shutdown.infinity(), null);
        await().until(() -> child.process().currentStep() != 0);
        assertThat(countAt(3 * LONG_MILLIS)).isZero();
        assertThat(countAt(4 * LONG_MILLIS)).isOne();
    }
}
