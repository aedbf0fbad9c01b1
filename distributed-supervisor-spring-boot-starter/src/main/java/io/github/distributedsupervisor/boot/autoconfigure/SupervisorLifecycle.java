package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.internal.bridge.Pausable;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Lets this node accept children when all beans exist, before the web server accepts requests. When the context
 * begins to close, the children move to other nodes. Those that cannot move stop after the web server has finished its
 * last request. Hazelcast is shut down later, when the beans are destroyed.
 *
 * <p>A context that is only stopped or paused may start again. Its supervisors give up their children, but stay open.
 */
final class SupervisorLifecycle
        implements SmartLifecycle, ApplicationListener<ApplicationContextEvent>, ApplicationContextAware, Ordered {

    private static final Logger LOGGER = LogText.logger(SupervisorLifecycle.class);

    private final SupervisorFactory factory;
    private final StartLog startLog;
    private List<RunningSupervisor> supervisors = List.of();
    private volatile Stage stage = Stage.NEW;
    private volatile boolean refreshed;
    private @Nullable ApplicationContext context;

    private enum Stage {
        NEW,
        RUNNING,
        PAUSED,
        CLOSED
    }

    SupervisorLifecycle(SupervisorFactory factory, StartLog startLog) {
        this.factory = factory;
        this.startLog = startLog;
    }

    @Override
    public void start() {
        if (stage == Stage.PAUSED) {
            supervisors.forEach(SupervisorLifecycle::resume);
        } else {
            join();
        }
        supervisors.forEach(each -> each.declaredChildren().start());
        stage = Stage.RUNNING;
    }

    private void join() {
        supervisors = factory.running();
        factory.openEvents();
        supervisors.forEach(each -> each.declaredChildren().declare());
        if (context instanceof ConfigurableApplicationContext application) {
            WarmUpListener.begin(application, supervisors);
        }
        supervisors.forEach(each -> each.supervisor().join());
        startLog.logStartedSupervisors();
    }

    @Override
    public void setApplicationContext(ApplicationContext newContext) {
        context = newContext;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event.getApplicationContext() != context) {
            return;
        }
        refreshed |= event instanceof ContextRefreshedEvent;
        if (event instanceof ContextClosedEvent && stage == Stage.RUNNING) {
            // the web server may wait for an open request until the platform kills the process
            supervisors.forEach(each -> each.declaredChildren().stop());
            supervisors.forEach(each -> each.supervisor().beginShutdown());
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void stop() {
        boolean closes = isClosing() || !refreshed; // a context whose start has failed cannot start again
        stage = closes ? Stage.CLOSED : Stage.PAUSED;
        supervisors.forEach(each -> each.declaredChildren().stop());
        if (closes) {
            drainAll(each -> each.supervisor().drain(each.drainTimeout()));
            supervisors.forEach(each -> each.supervisor().close());
        } else {
            drainAll(SupervisorLifecycle::pause);
        }
    }

    private boolean isClosing() {
        return context instanceof ConfigurableApplicationContext application && application.isClosed();
    }

    /** A mock in the tests of an application cannot pause. */
    private static boolean pause(RunningSupervisor running) {
        return !(running.supervisor() instanceof Pausable node) || node.pause(running.drainTimeout());
    }

    private static void resume(RunningSupervisor paused) {
        if (paused.supervisor() instanceof Pausable node) {
            node.resume();
        }
    }

    /**
     * Drains all supervisors at the same time, because the partitions of this member move only once for all of them.
     */
    private void drainAll(Predicate<RunningSupervisor> empties) {
        List<Thread> threads = new ArrayList<>();
        for (RunningSupervisor each : supervisors) {
            Thread thread = new Thread(() -> drain(each, empties), "distributed-supervisor-drain");
            thread.start();
            threads.add(thread);
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            threads.forEach(Thread::interrupt);
        }
    }

    private static void drain(RunningSupervisor leaving, Predicate<RunningSupervisor> empties) {
        if (!empties.test(leaving)) {
            LOGGER.warn(
                    "Not all children of the supervisor '{}' had left; the rest is stopped and starts anew elsewhere."
                            + " The warnings before this one say why. If the children needed more than {}, raise"
                            + " distributed-supervisor.drain-timeout.",
                    leaving.supervisor().name(),
                    leaving.drainTimeout());
        }
    }

    /** Spring stops only what runs, and paused supervisors have yet to leave when the context closes. */
    @Override
    public boolean isRunning() {
        return stage == Stage.RUNNING || (stage == Stage.PAUSED && isClosing());
    }

    /** The task executors stop later. */
    @Override
    public int getPhase() {
        return OncePerClusterChildren.SUPERVISOR_PHASE;
    }
}
