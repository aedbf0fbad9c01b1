package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Rewrites arguments and states that are in the earlier format. A node converts the
 * records of its own children, and those that it coordinates and that have no host. The passes of the reconcile loop
 * find them, so one that fails for now is tried again.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each chain ends in next
final class RecordConversion {

    private static final Logger LOG = LogText.logger(RecordConversion.class);
    private static final int AT_ONCE = 8;

    private final NodeContext context;
    private final ChildHost host;
    private final DefaultCodec codec;
    /** Decoding runs constructors of the application, so it has a thread of its own. */
    private final Executor thread;

    private final Set<String> left = ConcurrentHashMap.newKeySet();
    /** By name, the hash code of the bytes that this node cannot convert. */
    private final Map<String, Integer> refused = new ConcurrentHashMap<>();

    private Iterator<String> round = List.<String>of().iterator();
    private int underWay;
    private int converted;

    RecordConversion(NodeContext context, ChildHost host, DefaultCodec codec) {
        this.context = context;
        this.host = host;
        this.codec = codec;
        this.thread = context.threads().ownThread("convert");
    }

    /** How many of this node's records are in the earlier format. */
    int left() {
        return left.size();
    }

    /** @param compared the names that a pass has compared */
    void see(Set<String> compared, List<ChildRecord> coordinated, List<ChildRecord> hosted) {
        String self = context.directory().self();
        Set<String> found = new HashSet<>();
        Stream.concat(coordinated.stream(), hosted.stream())
                .filter(record -> isEarlier(record) && (record.host() == null || record.hostedBy(self)))
                .forEach(record -> found.add(record.name()));
        left.removeIf(name -> !found.contains(name) && compared.contains(name));
        left.addAll(found);
        refused.keySet().retainAll(left);
        if (!left.isEmpty()) {
            thread.execute(this::begin);
        }
    }

    private static boolean isEarlier(ChildRecord record) {
        byte[] state = record.state();
        return record.live()
                && !record.unreadable()
                && (DefaultCodec.isEarlier(record.spec().arguments(), 0)
                        || (state != null && DefaultCodec.isEarlier(state, CapturedState.startOfNewest(state))));
    }

    private void begin() {
        if (underWay == 0) {
            round = List.copyOf(left).iterator();
            underWay = AT_ONCE;
            for (int i = 0; i < AT_ONCE; i++) {
                next();
            }
        }
    }

    private void next() {
        if (!round.hasNext() || !context.leases().holds()) {
            if (--underWay == 0 && converted > 0) {
                LOG.info(
                        "this node has converted {} records to format {}; {} are left",
                        converted,
                        DefaultCodec.FORMAT,
                        left.size());
                converted = 0;
            }
            return;
        }
        String name = round.next();
        context.lookup()
                .read(name)
                .thenComposeAsync(this::convert, thread)
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                LOG.debug("the record of child '{}' is converted later", name, failure);
                            } else if (done && left.remove(name)) {
                                converted++;
                            }
                            next();
                        },
                        thread);
    }

    /** Tells whether the record is in the new format now. */
    private CompletableFuture<Boolean> convert(@Nullable ChildRecord record) {
        if (record == null || !isEarlier(record)) {
            return CompletableFuture.completedFuture(true);
        }
        int bytes = Arrays.deepHashCode(new Object[] {record.spec().arguments(), record.state()});
        if (refused.getOrDefault(record.name(), ~bytes) == bytes) {
            return CompletableFuture.completedFuture(false);
        }
        UnaryOperator<ChildRecord> change;
        try {
            change = changeOf(record);
        } catch (RuntimeException e) {
            refused.put(record.name(), bytes);
            LOG.warn(
                    "node '{}' cannot convert the record of child '{}' to format {}, so it stays as it is: {}",
                    context.directory().localNode().name(),
                    record.name(),
                    DefaultCodec.FORMAT,
                    FailureText.summaryOf(e));
            return CompletableFuture.completedFuture(false);
        }
        return record.host() == null
                ? context.saves()
                        .compareAndSet(record, change.apply(record))
                        .thenApplyAsync(outcome -> outcome.applied(), thread)
                : host.changeIfRunning(record.name(), change);
    }

    /** The change leaves alone what a running child has replaced in the meantime. */
    private UnaryOperator<ChildRecord> changeOf(ChildRecord record) {
        byte[] arguments = record.spec().arguments();
        byte[] state = record.state();
        byte[] newArguments = codec.converted(arguments);
        byte[] newState = state == null ? null : CapturedState.withNewest(state, codec::converted);
        SizeLimits limits = context.settings().sizeLimits();
        limits.checkMessage("the arguments", record.name(), newArguments);
        if (newState != null) {
            limits.checkState(record.name(), CapturedState.of(newState).newest());
        }
        return now -> {
            ChildRecord changed = Arrays.equals(now.spec().arguments(), arguments)
                    ? now.withSpec(now.spec().withArguments(newArguments))
                    : now.withSpec(now.spec());
            return newState != null && Arrays.equals(now.state(), state) ? changed.checkpointed(newState) : changed;
        };
    }
}
