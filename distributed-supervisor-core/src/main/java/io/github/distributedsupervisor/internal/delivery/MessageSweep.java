package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.slf4j.Logger;

/**
 * Polls for receivers whose hints were lost or left out, or whose delays have ended. One cursor walks through all receivers. While they
 * fill more than a page, each type has a cursor too, so that it does not wait for the backlog of another. Only the first cursor is
 * certain to see all, because a collation need not keep the names of a type together. Runs on its own thread, except where noted.
 */
public final class MessageSweep {

    private static final Logger LOG = LogText.logger(MessageSweep.class);

    private static final int PAGE = 2 * MessageDispatcher.LONG_QUEUE;
    private static final long NEXT_PAGE_MILLIS = 50;

    private final MessageParts parts;
    private final NodeContext context;
    private final MessageTable table;
    private final MessageDispatcher dispatcher;
    private final MessageCounts counts;
    private final WaitingMessages waiting;
    private final Timer thread;
    private final LimitedWarnings warnings;
    private final Set<String> receiving;
    private final AtomicBoolean planned = new AtomicBoolean();
    private final AtomicBoolean readsPauses = new AtomicBoolean();
    private volatile Set<String> paused = Set.of();
    private volatile boolean hasSent;

    private String afterOfAll = "";
    private final Map<String, String> afterOfType = new TreeMap<>();
    private Timer.Task nextPages = () -> {};

    MessageSweep(MessageParts parts, MessageDispatcher dispatcher, MessageCounts counts, WaitingMessages waiting) {
        this.waiting = waiting;
        this.parts = parts;
        this.context = parts.context();
        this.table = parts.table();
        this.dispatcher = dispatcher;
        this.counts = counts;
        this.thread = context.threads().ownThread("messages");
        this.warnings = new LimitedWarnings(LOG, context.time(), 1, Duration.ofMinutes(1));
        this.receiving = parts.types().receivers();
    }

    /** A node without receivers has the meters of the backlog once it has sent a message. Any thread. */
    void sent() {
        hasSent = true;
    }

    /** As of the last poll. Any thread. */
    boolean isPaused(String type) {
        return paused.contains(type);
    }

    /** Does not block. Any thread. */
    public void begin() {
        if ((hasSent || !receiving.isEmpty())
                && !context.directory().isStopped()
                && planned.compareAndSet(false, true)) {
            thread.after(0, () -> {
                planned.set(false);
                guarded(table::updateNotes);
                guarded(this::poll);
                guarded(waiting::deleteOfEnded);
            });
        }
    }

    /** The sweep of a client, which only has to know where its hints would be in vain. Does not block. Any thread. */
    public void readPauses() {
        if (hasSent && readsPauses.compareAndSet(false, true)) {
            thread.after(0, () -> {
                readsPauses.set(false);
                guarded(table::updateNotes);
                guarded(() -> paused = table.pausedTypes());
            });
        }
    }

    private void guarded(Runnable statements) {
        try {
            if (context.saves().outage() == null) {
                statements.run();
            }
        } catch (RuntimeException e) {
            warnings.warn("cannot look for durable messages: " + LogText.explain(e));
        }
    }

    private void poll() {
        if (!table.hasAny()) {
            paused = Set.of();
            counts.noneLeft();
            return;
        }
        paused = table.pausedTypes();
        guarded(() -> inBatches(table::settleNames)); // it may meet a lock, and each attempt settles its own name
        inBatches(table::releaseDelayed);
        MessageTable.Types types = counts.types(paused);
        List<MessageTable.Head> page = table.readyHeads(context.time().epochMillis(), afterOfAll, PAGE, types);
        if (page.size() == PAGE || !afterOfAll.isEmpty()) {
            receiving.forEach(type -> afterOfType.putIfAbsent(type, type + ":"));
        }
        afterOfAll = page.size() == PAGE ? page.get(PAGE - 1).receiver() : "";
        receiving.stream().filter(this::hasRoom).forEach(type -> offer(type, page));
        readTypes();
        counts.countIfDue(types);
    }

    /** Many messages can become due together, and the receivers that are due already must not wait for all of them. */
    private void inBatches(LongPredicate batch) {
        long until =
                context.time().millis() + context.settings().sweepInterval().toMillis() / 2;
        while (batch.test(context.time().epochMillis())) {
            if (context.time().millis() >= until) {
                begin();
                return;
            }
        }
    }

    private void readTypes() {
        nextPages.cancel();
        afterOfType.keySet().removeAll(paused);
        for (String type : List.copyOf(afterOfType.keySet())) {
            if (hasRoom(type)) {
                List<MessageTable.Head> page = table.heads(Objects.requireNonNull(afterOfType.remove(type)), PAGE);
                if (offer(type, page) && page.size() == PAGE) {
                    afterOfType.put(type, page.get(PAGE - 1).receiver());
                }
            }
        }
        if (!afterOfType.isEmpty()) {
            nextPages = thread.after(NEXT_PAGE_MILLIS, () -> guarded(this::readTypes));
        }
    }

    private boolean hasRoom(String type) {
        return !isPaused(type) && dispatcher.waiting(type) < PAGE;
    }

    /** Returns whether the page has a receiver of this type. */
    private boolean offer(String type, List<MessageTable.Head> page) {
        long now = context.time().epochMillis();
        String prefix = type + ":";
        List<MessageTable.Head> heads =
                page.stream().filter(head -> head.receiver().startsWith(prefix)).toList();
        List<String> due = heads.stream()
                .filter(head -> head.retryAt() <= now || parts.types().listenerOf(type) != null)
                .map(MessageTable.Head::receiver)
                .toList();
        shareOf(type, due).forEach(dispatcher::found);
        return !heads.isEmpty();
    }

    /**
     * Nobody asks for what a sweep finds, so only the build with the traffic looks after it. All its nodes see the same
     * page. Each takes the names that it coordinates, and those of silent nodes. It helps the others when it has none.
     */
    private List<String> shareOf(String type, List<String> due) {
        if (due.isEmpty()) {
            return due;
        }
        NodeDirectory directory = context.directory();
        ClusterView view = directory.view();
        Set<String> fit = new HashSet<>(view.members());
        fit.removeAll(context.leases().shortLeases().situation().unfit());
        Set<String> others = new HashSet<>(view.among(fit).nodesFor(type, null));
        if (others.stream().anyMatch(directory::isOfOtherBuild)) {
            return List.of();
        }
        int places = table.policies().of(type).concurrency();
        if (due.size() <= places) {
            return due;
        }
        others.remove(directory.self());
        List<String> own = due.stream()
                .filter(name -> !others.contains(directory.coordinatorOf(name)))
                .toList();
        return own.isEmpty() ? due.subList(due.size() - places, due.size()) : own;
    }
}
