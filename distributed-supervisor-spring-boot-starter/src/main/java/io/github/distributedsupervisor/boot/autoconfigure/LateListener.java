package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Represents a listener that is created later. Until then, events wait in its queue. Passes on events about a child
 * only if its name starts with the {@linkplain SupervisorListener#namePrefix prefix} of the listener.
 */
final class LateListener implements SupervisorListener {

    private final Supplier<SupervisorListener> maker;
    private final CompletableFuture<SupervisorListener> made = new CompletableFuture<>();

    LateListener(Supplier<SupervisorListener> maker) {
        this.maker = maker;
    }

    /** Creates the listener, unless it exists already. */
    void open() {
        if (!made.isDone()) {
            made.complete(maker.get());
        }
    }

    /** Waits until the listener exists. This blocks only the thread of its own queue. */
    private SupervisorListener listener() {
        try {
            return made.get();
        } catch (ExecutionException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the supervisor was closed before its listeners were made");
        }
    }

    private void tellOf(ChildId id, Consumer<SupervisorListener> event) {
        tellOf(id.name(), event);
    }

    private void tellOf(String child, Consumer<SupervisorListener> event) {
        SupervisorListener listener = listener();
        if (EntityName.startsWith(child, listener.namePrefix())) {
            event.accept(listener);
        }
    }

    @Override
    public void childStarted(ChildId id, String type, StartReason reason) {
        tellOf(id, listener -> listener.childStarted(id, type, reason));
    }

    @Override
    public void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {
        tellOf(id, listener -> listener.childStopped(id, type, reason, failure));
    }

    @Override
    public void childRan(ChildId id, String type, String schedule, RunReport run) {
        tellOf(id, listener -> listener.childRan(id, type, schedule, run));
    }

    @Override
    public void childAbandoned(ChildId id, String type) {
        tellOf(id, listener -> listener.childAbandoned(id, type));
    }

    @Override
    public void childQuarantined(ChildId id, String type, List<ChildFailure> failures) {
        tellOf(id, listener -> listener.childQuarantined(id, type, failures));
    }

    @Override
    public void childStateNotCaptured(ChildId id, String type, String why) {
        tellOf(id, listener -> listener.childStateNotCaptured(id, type, why));
    }

    @Override
    public void childStateUnreadable(ChildId id, String type, String why) {
        tellOf(id, listener -> listener.childStateUnreadable(id, type, why));
    }

    @Override
    public void nodeUp(SupervisorNode node) {
        listener().nodeUp(node);
    }

    @Override
    public void nodeDown(SupervisorNode node) {
        listener().nodeDown(node);
    }

    @Override
    public void storeWentBack(String problem) {
        listener().storeWentBack(problem);
    }

    @Override
    public void roleChanged(NodeRole role) {
        listener().roleChanged(role);
    }

    @Override
    public void nodeTerminating(SupervisorNode node, String reason, Map<String, ChildStatus> children) {
        listener().nodeTerminating(node, reason, children);
    }

    @Override
    public void messageSetAside(FailedMessage message) {
        tellOf(EntityName.stored(message.receiver()), listener -> listener.messageSetAside(message));
    }
}
