package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.delivery.DefaultMessages;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.delivery.SentRows;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Erases one child: ends it, deletes its durable messages and its events, deletes its receipts, empties its tombstone and removes its history. Other nodes get
 * only requests that every release knows. Each step can be repeated. Runs on the thread of the caller.
 */
public final class Purge {

    private final DefaultSupervisor.Parts parts;
    private final Predicate<String> terminate;
    private final String name;

    /** The name without a tenant, under which messages may still wait. */
    private final String plain;

    private final @Nullable OwnerNote owner;

    private final DirectChange change;

    private boolean found;
    /** The highest incarnation that the child is known to have had. */
    private long incarnation;

    Purge(DefaultSupervisor.Parts parts, Predicate<String> terminate, String name, TenantScope.Address address) {
        this.plain = address.plain();
        this.owner = address.owner();
        this.parts = parts;
        this.terminate = terminate;
        this.name = name;
        this.change = new DirectChange(parts, name, "the purge");
    }

    /** Returns whether there was anything to erase. */
    boolean run() {
        requireOtherThread(name);
        eraseUnderPlainName();
        awaitWhatItHasSent();
        for (String obstacle = attempt(); obstacle != null; obstacle = attempt()) {
            change.pause(obstacle);
        }
        removeHistory();
        return found;
    }

    private void eraseUnderPlainName() {
        EntityRenamer renamer = parts.renamer();
        if (renamer == null || plain.equals(name)) {
            return;
        }
        ChildRecord record = owner != null ? null : change.read();
        String tenant = owner != null
                ? owner.tenant()
                : record == null ? null : record.spec().notes().owner();
        // the tombstone comes first, because it would write its receipts again
        Purge ofPlain = new Purge(parts, terminate, plain, new TenantScope.Address(plain, owner));
        found |= tenant != null && ofPlain.emptyTombstone(ended -> renamer.hasReceiptOf(tenant, ended));
        found |= DefaultMessages.ask(() -> renamer.eraseUnder(plain, name, tenant));
    }

    private boolean emptyTombstone(Predicate<ChildRecord> isOwn) {
        while (true) {
            ChildRecord ended = change.read();
            if (ended == null || ended.live() || !isOwn.test(ended)) {
                return false;
            }
            if (empty(ended)) {
                removeHistory();
                return true;
            }
            change.pause("its record was not written");
        }
    }

    /** Refuses a purge that could not be rolled back, or that would wait for its own caller. */
    public static void requireOtherThread(String name) {
        CurrentChild.requireNoTransaction(name, false);
        if (CurrentChild.waiting().contains(name)) {
            throw new CallCycleException("child '" + name + "' cannot be purged before this call returns, which waits"
                    + " for its end. Purge it from another thread");
        }
    }

    /** Returns why another attempt is needed; null when the record and the messages are gone. */
    private @Nullable String attempt() {
        deleteMessages(); // they would start the child again
        end();
        deleteMessages(); // those that its last turn has sent to itself
        awaitWhatItHasSent();
        String handled = recallEvents(); // before the record is read, because a listener may call the child
        deleteReceipts();
        String left = eraseRecord();
        if (left == null && deleteReceipts()) { // no late write of the old child can follow its purged tombstone
            left = "calls keep creating it again, with new receipts. Stop sending them first";
        }
        return left != null ? left : handled;
    }

    private boolean deleteReceipts() {
        ReceiptStore receipts = parts.context().lookup().receipts();
        try {
            boolean any = receipts != null && receipts.erase(name);
            found |= any;
            return any;
        } catch (RecordStoreException e) {
            throw new ChildUnavailableException("child '" + name + "' is not purged yet: " + e.getMessage());
        }
    }

    /** Deletes its events, once nothing else is in the way. */
    private void awaitWhatItHasSent() {
        MessageSender.Parts messages = parts.messages();
        if (messages == null) {
            return;
        }
        SentRows sent = new SentRows(messages.table(), parts.scope(), name, plain);
        for (String obstacle = sent.obstacle(); obstacle != null; obstacle = sent.obstacle()) {
            if (!sent.goSoon(messages.time().epochMillis())) {
                throw sent.refusal();
            }
            change.pause(obstacle);
            sent = sent.again();
        }
        found |= sent.deleteEvents();
    }

    /** A listener may have read an event before its deletion. Returns what is still running, or null. */
    private @Nullable String recallEvents() {
        if (parts.messages() == null) {
            return null;
        }
        List<String> silent = new ArrayList<>();
        return new NodeQuestions(parts)
                .gather(new Query.Inspect(name, true), parts.directory().nodes(), silent).values().stream()
                        .flatMap(reply -> ChildQueries.handledEvents(reply, CurrentEvent.ids()).stream())
                        .reduce((one, other) -> one + ", and " + other)
                        .orElse(
                                silent.isEmpty()
                                        ? null
                                        : "the nodes " + silent + " do not tell whether they are handling its events");
    }

    private @Nullable String eraseRecord() {
        ChildRecord left = change.read();
        if (left == null) {
            return null;
        }
        if (left.unreadable()) {
            return "it cannot be read, and a node may still run it";
        }
        if (left.live() && mayHaveInherited(left)) {
            return "messages keep creating it again, with its receipts. Stop sending them first";
        }
        if (left.live() || left.isPurged()) {
            incarnation = Math.max(incarnation, left.incarnation() - (left.live() ? 1 : 0));
            change.confirm(left, false);
            return null;
        }
        return empty(left) ? null : "its record was not written";
    }

    /** A new child takes over the receipts in a tombstone. A transactional one may have handled a message to the old one. */
    private boolean mayHaveInherited(ChildRecord successor) {
        return parts.types().isTransactional(successor) || ReceiptFrame.isIn(successor.state());
    }

    private boolean empty(ChildRecord tombstone) {
        found = true;
        ChildRecord purged = tombstone.purged();
        Outcome outcome = change.write(tombstone, purged);
        if (outcome.applied()) {
            incarnation = purged.incarnation();
            change.confirm(Objects.requireNonNull(outcome.current()), outcome.stored());
        }
        return outcome.applied();
    }

    private void deleteMessages() {
        MessageSender.Parts messages = parts.messages();
        found |= messages != null && new DefaultMessages(messages).deleteAll(name);
    }

    private void end() {
        ChildRecord record = change.read();
        if (record != null && record.unreadable()) {
            found = true;
            endUnreadable(record);
        } else {
            // also without a record, because only the coordinator knows whether one is still to be restored
            found |= terminate.test(name);
            incarnation = Math.max(incarnation, record == null ? 0 : record.incarnation());
        }
    }

    private void endUnreadable(ChildRecord placeholder) {
        try {
            if (!parts.context().upkeep().purgeUnreadable(name, this::stopEverywhere)) {
                throw new SupervisorException("child '" + name + "' is not purged, because "
                        + Objects.requireNonNull(placeholder.history().lastFailure())
                                .message()
                        + ". Then purge it again. Only in the database set-up does a purge remove an unreadable child");
            }
        } catch (RecordStoreException e) {
            throw new ChildUnavailableException("child '" + name + "' is not purged yet: " + e.getMessage());
        }
    }

    /** Nobody can read which node runs the child, so all are asked. Returns true if none did, and no lost node still can. */
    private boolean stopEverywhere() {
        ChildRecord record = change.read();
        if (record == null || !record.unreadable()) {
            return false; // it was repaired, so a node may be about to start it
        }
        Set<String> members = parts.directory().members();
        List<CompletableFuture<NodeReply>> replies = parts.directory().nodes().stream()
                .map(node -> parts.coordinators().send(node.id(), new ChildRequest.Stop(name, null, 0)))
                .toList();
        return replies.stream().map(change::await).allMatch(reply -> reply.status() == NodeReply.Status.NONE)
                && members.equals(parts.directory().members())
                && parts.context().takeovers().isClear(members)
                && parts.context().lookup().waitMillis(record) == 0;
    }

    /** The events of a child outlast its tombstone. */
    private void removeHistory() {
        FlightRecorder recorder = parts.recorder();
        if (recorder == null) {
            return;
        }
        if (incarnation == 0) {
            for (HistoryEvent event : change.await(recorder.of(name))) {
                incarnation = Math.max(incarnation, event.incarnation());
            }
            for (HistoryEvent event : change.await(recorder.latest())) {
                incarnation = Math.max(incarnation, name.equals(event.child()) ? event.incarnation() : 0);
            }
            found |= incarnation > 0;
        }
        if (incarnation > 0) {
            change.await(recorder.purge(name, incarnation));
        }
    }
}
