package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.delivery.Borrower;
import io.github.distributedsupervisor.internal.delivery.PostOffice;
import io.github.distributedsupervisor.internal.delivery.WaitingMessages;
import io.github.distributedsupervisor.internal.placement.decisions.Placement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Leads from the parts of a node that are created first to those that are created later. The host, the rows and the
 * directory each ask through an interface of their own, and only after the node is attached to the transport.
 */
public final class BackLinks {

    final Late<NodeParts> parts = new Late<>();

    /** Empty in a set-up without durable messages. */
    private volatile Optional<WaitingMessages> messages = Optional.empty();

    private volatile Optional<Borrower> borrower = Optional.empty();

    void follow(Borrower created) {
        borrower = Optional.of(created);
    }

    void borrow(NodeRequest.LoanRequest request, Consumer<NodeReply> replyTo) {
        borrower.ifPresentOrElse(each -> each.handle(request, replyTo), () -> replyTo.accept(NodeReply.NONE));
    }

    boolean hasBorrowed() {
        return borrower.filter(Borrower::isBusy).isPresent();
    }

    Map<String, Long> borrowedEvents(String type, String publisher) {
        return borrower.map(each -> each.running(type, publisher)).orElse(Map.of());
    }

    public void follow(PostOffice office) {
        messages = Optional.of(office.waiting);
    }

    Optional<WaitingMessages> messages() {
        return messages;
    }

    CompletableFuture<Boolean> hasMessages(String name) {
        return messages.map(each -> each.keep(name)).orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    NodeContext context() {
        return parts.get().context();
    }

    /** Whether this node is the one that writes into the history that another one leaves. */
    boolean recordsEndOf(String node) {
        Set<String> others = context().directory().view().readyNodes();
        others.remove(node); // it may be ready until it has left
        return context().directory().self().equals(Placement.rendezvous(node, others));
    }
}
