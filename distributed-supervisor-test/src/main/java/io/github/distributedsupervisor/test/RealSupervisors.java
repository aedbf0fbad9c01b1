package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.StoreTables;
import io.github.distributedsupervisor.internal.node.DefaultSupervisor;
import io.github.distributedsupervisor.internal.node.NodeReset;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.internal.caller.CallerState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;

/** What a test with a real node gets as its {@link TestSupervisor}. */
@AutoConfiguration
@ConditionalOnMissingBean(TestSupervisor.class)
final class RealSupervisors implements TestSupervisor {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int MOST_LISTED = 100;

    private final ListableBeanFactory beans;

    RealSupervisors(ListableBeanFactory beans) {
        this.beans = beans;
    }

    private List<DefaultSupervisor> all() {
        List<DefaultSupervisor> found = beans.getBeansOfType(DistributedSupervisor.class).values().stream()
                .filter(DefaultSupervisor.class::isInstance)
                .map(DefaultSupervisor.class::cast)
                .toList();
        if (found.isEmpty()) {
            throw new IllegalStateException(
                    "the supervisor of this test is a mock, or distributed-supervisor.enabled is false");
        }
        return found;
    }

    @Override
    public void deliver() {
        if (CallerState.create().whenCommitted(() -> {})) {
            throw new IllegalStateException(
                    "a real node cannot see the messages of a transaction that is still open. Add @AutoConfigureTestSupervisor to the test, or remove @Transactional");
        }
        Waiting.until(PATIENCE, () -> {
            long due = all().stream()
                    .mapToLong(each -> each.operations().messages().backlog().due())
                    .sum();
            List<FailedMessage> failed = failedMessages();
            if (!failed.isEmpty()) {
                throw new AssertionError("these durable messages have failed: " + failed);
            }
            return due == 0 ? "" : due + " durable messages are due";
        });
    }

    @Override
    public List<FailedMessage> failedMessages() {
        return all().stream()
                .flatMap(each -> OperatorAccess.get(
                                () -> each.operations().messages().failed(MOST_LISTED))
                        .stream()
                        .map(new NamesInTest(((Inventory) each.operations()).tenants())::shown))
                .toList();
    }

    @Override
    public void reset() {
        List<DefaultSupervisor> supervisors = all();
        beans.getBeanProvider(StoreTables.class).forEach(StoreTables::prepare);
        supervisors.forEach(each -> Waiting.until(PATIENCE, () -> tryReset(each)));
    }

    /** Returns what is in the way. A node that has missed its tables takes that for an outage until its next check. */
    private static String tryReset(DefaultSupervisor supervisor) {
        try {
            NodeReset.run(supervisor);
            return "";
        } catch (ChildStartException | SupervisorClosedException lasting) {
            throw lasting;
        } catch (SupervisorException e) {
            return "the node cannot be reset: " + e.getMessage();
        }
    }

    @Override
    public List<SentMessage> sentMessages() {
        throw needsAnnotation("sentMessages");
    }

    @Override
    public List<SentMessage> sentMessages(String tenant) {
        throw needsAnnotation("sentMessages");
    }

    @Override
    public <E> List<E> publishedEvents(Class<E> type) {
        throw needsAnnotation("publishedEvents");
    }

    @Override
    public void advance(Duration duration) {
        throw needsAnnotation("advance");
    }

    @Override
    public void setTime(Instant time) {
        throw needsAnnotation("setTime");
    }

    @Override
    public void runJob(String name) {
        throw needsAnnotation("runJob");
    }

    private static UnsupportedOperationException needsAnnotation(String method) {
        return new UnsupportedOperationException(
                method + " does not work with a real node. Add @AutoConfigureTestSupervisor to the test");
    }
}
