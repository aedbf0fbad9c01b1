package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.children.SpringChildFactory;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.InvalidArgumentException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class DeclaredChildrenTest {

    private static final int SOON = 5_000;
    private static final int A_WHILE = 100;

    private final DistributedSupervisor supervisor = mock(DistributedSupervisor.class);
    private final SupervisorOperations operations = mock(SupervisorOperations.class);
    private final ChildRef ref = mock(ChildRef.class);
    private final ChildAlreadyStartedException alreadyStarted = new ChildAlreadyStartedException(ref);
    private DeclaredChildren children = declared(clerk("clerk-1"));

    private static ChildSpec clerk(String name) {
        return ChildSpec.of("clerk").name(name);
    }

    private DeclaredChildren declared(ChildSpec... specs) {
        SpringChildFactory factory = new SpringChildFactory(new DefaultListableBeanFactory(), "clerk", Child.class);
        ChildTypes types = new ChildTypes(Map.of("clerk", new ChildTypes.Entry("clerk", Child.class, factory)));
        return new DeclaredChildren(
                supervisor,
                new ChildDeclarations(types).beans(Map.of("clerk-1", List.of(specs))),
                Duration.ofMillis(1),
                Duration.ofMillis(4));
    }

    @BeforeEach
    void hasNoRole() {
        when(supervisor.operations()).thenReturn(operations);
    }

    private static Optional<NodeRole> role(NodeRole.Kind kind) {
        return Optional.of(new NodeRole(kind, Instant.EPOCH, "", 1, "here", List.of(), null, null));
    }

    @Test
    void standbyWaitsQuietlyAndDeclaresPermanentChildrenEachTimeItIsActive(CapturedOutput output) {
        AtomicReference<NodeRole.Kind> kind = new AtomicReference<>(NodeRole.Kind.STANDBY);
        AtomicInteger looks = new AtomicInteger();
        List<String> starts = new CopyOnWriteArrayList<>();
        when(operations.role()).thenAnswer(call -> {
            looks.incrementAndGet();
            return role(kind.get());
        });
        when(supervisor.startChildAsync(any())).thenAnswer(call -> {
            if (kind.get() == NodeRole.Kind.STANDBY) {
                throw new IllegalStateException("a standby");
            }
            starts.add(call.<ChildSpec>getArgument(0).name().orElseThrow());
            return CompletableFuture.completedFuture(ref);
        });
        children = declared(clerk("always"), clerk("once").restart(Restart.TRANSIENT));
        children.start();

        kind.set(NodeRole.Kind.ACTIVE);
        await().until(() -> starts.size() == 2);
        kind.set(NodeRole.Kind.STANDBY);
        int seen = looks.get();
        await().until(() -> looks.get() > seen + 1);
        kind.set(NodeRole.Kind.ACTIVE);

        await().during(Duration.ofMillis(500)).until(() -> starts.equals(List.of("always", "once", "always")));
        assertThat(output).doesNotContain("did not start");
    }

    @AfterEach
    void stop() {
        children.stop();
    }

    @Test
    void beanNameBecomesNameOfChild() {
        when(supervisor.startChildAsync(any())).thenReturn(CompletableFuture.completedFuture(ref));

        children.start();

        verify(supervisor, timeout(SOON))
                .startChildAsync(argThat(spec -> spec.name().orElseThrow().equals("clerk-1")));
    }

    @Test
    void triesAgainUntilTheChildHasStarted() {
        when(supervisor.startChildAsync(any()))
                .thenReturn(CompletableFuture.failedFuture(new ChildStartException("no node yet", null)))
                .thenThrow(new IllegalStateException("not ready"))
                .thenReturn(CompletableFuture.completedFuture(ref));

        children.start();

        verify(supervisor, timeout(SOON).times(3)).startChildAsync(any());
        verify(supervisor, after(A_WHILE).times(3)).startChildAsync(any());
    }

    @Test
    void acceptsChildStartedByAnotherNode() {
        when(supervisor.startChildAsync(any())).thenReturn(CompletableFuture.failedFuture(alreadyStarted));
        when(supervisor.whereis("clerk-1")).thenReturn(Optional.of(info("clerk", ChildStatus.RUNNING)));

        children.start();

        verify(supervisor, after(A_WHILE).times(1)).startChildAsync(any());
    }

    @Test
    void triesAgainWhileAnotherNodeStartsTheChild() {
        when(supervisor.startChildAsync(any())).thenReturn(CompletableFuture.failedFuture(alreadyStarted));
        when(supervisor.whereis("clerk-1"))
                .thenReturn(Optional.of(info("clerk", ChildStatus.STARTING)))
                .thenReturn(Optional.empty()) // that start has failed
                .thenReturn(Optional.of(info("clerk", ChildStatus.RUNNING)));

        children.start();

        verify(supervisor, timeout(SOON).times(3)).startChildAsync(any());
        verify(supervisor, after(A_WHILE).times(3)).startChildAsync(any());
    }

    @Test
    void givesItsDeclarationsToTheSupervisor() {
        children = declared(clerk("clerk-1"), clerk("clerk-2"));

        children.declare();

        verify(operations).declare(argThat(specs -> specs.size() == 2));
    }

    private static ChildInfo info(String type, ChildStatus status) {
        return new ChildInfo("any", type, status, null, 1, 0, Restart.PERMANENT, null, List.of());
    }

    @Test
    void failsAtOnceWhenArgumentsCannotBeSent() {
        when(supervisor.startChildAsync(any())).thenThrow(new InvalidArgumentException(0, "no codec", new Exception()));

        assertThatExceptionOfType(InvalidSupervisorSetupException.class)
                .isThrownBy(() -> children.start())
                .withMessageContaining("'clerk-1'")
                .withMessageContaining("argument 0")
                .withMessageContaining("no codec");
    }

    @Test
    void triesNoMoreOnceStopped() {
        when(supervisor.startChildAsync(any()))
                .thenReturn(CompletableFuture.failedFuture(new ChildStartException("never", null)));
        children.start();
        verify(supervisor, timeout(SOON).atLeast(2)).startChildAsync(any());

        children.stop();

        int attempts = attempts();
        await().during(Duration.ofMillis(A_WHILE)).until(() -> attempts() <= attempts + 1);
    }

    @Test
    void startsEachDeclarationOnce() {
        when(supervisor.startChildAsync(any())).thenReturn(CompletableFuture.completedFuture(ref));
        children = declared(clerk("one"), clerk("other"));

        children.start();
        children.start();

        verify(supervisor, after(A_WHILE).times(2)).startChildAsync(any());
    }

    private int attempts() {
        return mockingDetails(supervisor).getInvocations().size();
    }
}
