package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;
import org.springframework.boot.ApplicationArguments;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

class SupervisorLifecycleTest {

    private static final Duration DRAIN = Duration.ofSeconds(9);

    private final DistributedSupervisor supervisor = mock(DistributedSupervisor.class);
    private final DistributedSupervisor further = mock(DistributedSupervisor.class);
    private final SupervisorFactory factory = mock(SupervisorFactory.class);
    private final ConfigurableApplicationContext context = mock(ConfigurableApplicationContext.class);
    private final SupervisorLifecycle lifecycle = new SupervisorLifecycle(factory, mock(StartLog.class));

    @BeforeEach
    void twoSupervisors() {
        when(factory.running()).thenReturn(List.of(running(supervisor), running(further)));
        when(context.getBeanNamesForType(ApplicationArguments.class, false, false))
                .thenReturn(new String[0]);
        lifecycle.setApplicationContext(context);
    }

    private static RunningSupervisor running(DistributedSupervisor supervisor) {
        return new RunningSupervisor(
                supervisor, new DeclaredChildren(supervisor, new ChildDeclarations(new ChildTypes(Map.of()))), DRAIN);
    }

    @Test
    void joinsAfterEventsAreOpened() {
        lifecycle.start();

        InOrder order = inOrder(factory, supervisor, further);
        order.verify(factory).openEvents();
        order.verify(supervisor).join();
        order.verify(further).join();
        assertThat(lifecycle.isRunning()).isTrue();
    }

    @Test
    void movesChildrenAwayBeforeClose() {
        lifecycle.start();

        close();

        for (DistributedSupervisor each : List.of(supervisor, further)) {
            InOrder order = inOrder(each);
            order.verify(each).drain(DRAIN);
            order.verify(each).close();
        }
        assertThat(lifecycle.isRunning()).isFalse();
    }

    @Test
    void drainsAllSupervisorsAtTheSameTime() {
        CountDownLatch both = new CountDownLatch(2);
        when(supervisor.drain(DRAIN)).thenAnswer(call -> meet(both));
        when(further.drain(DRAIN)).thenAnswer(call -> meet(both));
        lifecycle.start();

        close();

        assertThat(both.getCount()).isZero();
    }

    @Test
    void closesTheSupervisorsOfAStoppedContextOnlyWithIt() {
        lifecycle.start();
        lifecycle.onApplicationEvent(new ContextRefreshedEvent(context));
        lifecycle.stop();
        assertThat(lifecycle.isRunning()).isFalse();
        verify(supervisor, never()).close();

        close();

        verify(supervisor).close();
        assertThat(lifecycle.isRunning()).isFalse();
    }

    private void close() {
        when(context.isClosed()).thenReturn(true);
        assertThat(lifecycle.isRunning()).as("Spring stops only what runs").isTrue();
        lifecycle.stop();
    }

    private static boolean meet(CountDownLatch both) throws InterruptedException {
        both.countDown();
        both.await();
        return true;
    }

    @Test
    void startsBeforeWebServerAndPauses() {
        assertThat(lifecycle.getPhase()).isLessThan(SmartLifecycle.DEFAULT_PHASE - 2048);
        assertThat(lifecycle.isPauseable()).isTrue();
    }
}
