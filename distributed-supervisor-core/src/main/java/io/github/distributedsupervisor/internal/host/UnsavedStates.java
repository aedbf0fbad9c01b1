package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the last states of children that this node stopped because it had lost its lease. It could not write these
 * states into the records. If no other node has run such a child since, the child continues with this state. Otherwise
 * the instance on the other node gets the state and merges it. Control thread only.
 */
public final class UnsavedStates implements Fencing.Keeper {

    private static final Logger LOG = LogText.logger(UnsavedStates.class);
    private static final long KEPT_MILLIS = 120_000;

    private static final long AGAIN_MILLIS = 500;
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final NodeContext context;
    private final HostedChildren children;
    private final Fencing fencing;
    private final Map<String, Kept> kept = new HashMap<>();
    private final SettlingTime settlingTime = new SettlingTime(KEPT_MILLIS);
    private final Set<String> asking = new HashSet<>();
    private boolean again;
    private long bytes;

    /**
     * @param record the record of the child when it stopped, with the reminders that were not written yet
     * @param state its state when it stopped
     */
    private record Kept(ChildRecord record, byte[] state, long sinceMillis) {

        /** The state in the record, with which both sides of a split may have begun. */
        byte @Nullable [] common() {
            return record.state();
        }

        long incarnation() {
            return record.incarnation();
        }

        long bytes() {
            byte[] common = common();
            return state.length + (common == null ? 0 : common.length);
        }
    }

    UnsavedStates(NodeContext context, HostedChildren children, Fencing fencing) {
        this.context = context;
        this.children = children;
        this.fencing = fencing;
    }

    @Override
    public void keep(ChildRecord record, byte[] state) {
        long now = context.time().millis();
        settlingTime.possible(!fencing.isOn(), now);
        Kept last = new Kept(record, state, now);
        if (bytes + last.bytes() > MOST_BYTES) {
            LOG.warn(
                    "not enough memory for the last state of child '{}': it continues from its last checkpoint",
                    record.name());
            return;
        }
        bytes += last.bytes();
        forget(record.name());
        kept.put(record.name(), last);
        if (!fencing.isOn()) {
            settleAgain(); // the child has stopped so late that the other states were already sent
        }
    }

    /**
     * Gives a claimed record the kept state and the reminders that belong to it, unless another node has run the child.
     *
     * @param before the incarnation before the claim
     */
    public ChildRecord addTo(ChildRecord claimed, long before) {
        Kept last = kept.get(claimed.name());
        if (last == null || last.incarnation() != before) {
            return claimed;
        }
        return claimed.withSpec(continued(claimed.spec(), last.record().spec())).checkpointed(last.state());
    }

    /** The claimed spec with the reminders and the owner that belong to a kept state. */
    static StoredSpec continued(StoredSpec claimed, StoredSpec kept) {
        List<PlannedRun> runs = Stream.concat(
                        claimed.runs().stream().filter(run -> !run.isReminder()),
                        kept.runs().stream().filter(PlannedRun::isReminder))
                .toList();
        String owner = kept.notes().owner();
        return (owner == null ? claimed : claimed.ownedBy(owner)).withRuns(runs);
    }

    @Override
    public void forget(String name) {
        Kept state = kept.remove(name);
        if (state != null) {
            bytes -= state.bytes();
        }
    }

    /** Sends the states to the newer instances of these children. Repeats this until all have arrived or expired. */
    public void settle() {
        settleAgain();
        long now = context.time().millis();
        BooleanSupplier current = context.takeovers().beginRead(context.directory()::members);
        boolean possible = !fencing.isOn() && current.getAsBoolean();
        settlingTime.possible(possible, now);
        if (!possible) {
            return; // during a split, or before the comparison with the rows, records may be outdated or missing
        }
        for (Map.Entry<String, Kept> each : List.copyOf(kept.entrySet())) {
            String name = each.getKey();
            if (settlingTime.isOver(each.getValue().sinceMillis(), now)) {
                forget(name);
                continue;
            }
            context.lookup()
                    .read(name)
                    .whenCompleteAsync(
                            (record, failure) -> {
                                if (failure == null && current.getAsBoolean()) {
                                    settle(name, record);
                                }
                            },
                            context.threads().control());
        }
    }

    private void settleAgain() {
        if (!again && !kept.isEmpty()) {
            again = true;
            context.threads().control().after(AGAIN_MILLIS, () -> {
                again = false;
                settle();
            });
        }
    }

    private void settle(String name, @Nullable ChildRecord record) {
        Kept state = kept.get(name);
        if (state == null || (record != null && record.live() && record.incarnation() <= state.incarnation())) {
            return; // no other node has run it, and it is about to start again
        }
        if (record == null
                || !record.live()
                || !record.startId().equals(state.record().startId())) {
            forget(name);
            return;
        }
        String node = record.host();
        if (node != null && context.directory().view().alive(node)) {
            Consumer<NodeReply> told = reply -> {
                if (reply.isOk() && kept.get(name) == state) {
                    forget(name);
                }
            };
            if (node.equals(context.directory().self())) {
                tell(name, state.state(), state.common(), told);
            } else if (asking.add(name)) { // one request at a time, because each merges the state
                context.peers().ask(node, new ChildRequest.MergeState(name, state.state(), state.common()), reply -> {
                    asking.remove(name);
                    told.accept(reply);
                });
            }
        }
    }

    /** Merges the last state of an instance that ran on the other side of a split into the child of this node. */
    public void tell(String name, byte[] state, byte @Nullable [] common, Consumer<NodeReply> replyTo) {
        HostedChild child = children.find(name);
        if (child == null || !child.is(HostedChild.Stage.RUNNING)) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        child.process().mergeState(state, Arrays.equals(common, child.record().state()) ? common : null);
        replyTo.accept(NodeReply.ok(child.record().incarnation()));
    }
}
