package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantUpgrade;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.LeaseHolder;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordLookup.Search;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node of a child: this node, or the host in the child's record. Starts children that are asleep or have an
 * on-demand type.
 */
public final class RegistryWhereabouts implements Whereabouts {

    /** After this time, a search pings the other members, and then looks regularly whether one is silent. */
    private static final long SLOW_MILLIS = 250;

    private static final long LOOK_MILLIS = 50;

    private final NodeDirectory directory;
    private final RecordLookup records;
    private final ChildHost host;
    private final ChildTypes types;
    private final BooleanSupplier cutOff;
    private final RecordLocator locator;
    private final TombstoneSearch tombstones;
    private final BiFunction<String, @Nullable StoredSpec, CompletableFuture<NodeReply>> wake;
    private final DirectWake direct;
    private final ShortLeases leases;
    private final Timer timer;
    private final Tenants tenants;
    private final Executor blocking;

    /** The children whose rows are not read for a notification now. A pause of the channel would delay calls too. */
    private final Set<String> resting = ConcurrentHashMap.newKeySet();

    /** See {@code DirectPath#wake}. */
    public interface DirectWake {
        CompletableFuture<NodeReply> wake(String name, @Nullable StoredSpec creates, boolean called);
    }

    /**
     * One search.
     *
     * @param creates the child to start if there is none
     * @param called see {@link Whereabouts#find(String, OwnerNote, boolean, boolean)}
     * @param result is complete early if the search was given up. It must then start no child any more
     */
    private record Wanted(String name, @Nullable StoredSpec creates, boolean called, CompletableFuture<Found> result) {}

    public RegistryWhereabouts(
            NodeDirectory directory,
            RecordLookup records,
            ChildHost host,
            ChildTypes types,
            BooleanSupplier cutOff,
            Supplier<CompletableFuture<@Nullable Void>> leaseRound,
            BiFunction<String, @Nullable StoredSpec, CompletableFuture<NodeReply>> wake,
            DirectWake direct,
            ShortLeases leases,
            Timer timer,
            Tenants tenants,
            Executor blocking) {
        this.tenants = tenants;
        this.blocking = blocking;
        this.directory = directory;
        this.records = records;
        this.host = host;
        this.types = types;
        this.cutOff = cutOff;
        this.locator = new RecordLocator(directory, records);
        this.tombstones = new TombstoneSearch(directory, records, this::read, leaseRound, timer);
        this.wake = wake;
        this.direct = direct;
        this.leases = leases;
        this.timer = timer;
    }

    @Override
    public boolean isHere(String name) {
        return host.hosts(name);
    }

    @Override
    public void requireAccess(String name) {
        try {
            directory.requireAccess();
        } catch (NodeUnavailableException e) {
            if (directory.isStopped()
                    || !leases.arePermitted()
                    || !mayBeLeased(name)
                    || !directory.reachesHostOf(MessageTable.typeOf(name))) {
                throw e;
            }
        }
    }

    @Override
    public boolean mayBeLeased(String name) {
        String type = MessageTable.typeOf(name);
        if (type.isEmpty() || !leases.exist()) {
            return false;
        }
        LeasePromise.Kind kind = host.leasedAs(type);
        return types.knows(type)
                ? kind == LeasePromise.Kind.ENTITY || kind == LeasePromise.Kind.LISTENER
                : directory.others().stream().anyMatch(node -> node.hasType(type));
    }

    @Override
    public ShortLeases.@Nullable Line lineTo(String node) {
        return leases.lineTo(node);
    }

    @Override
    public void countTraffic() {
        directory.countTraffic();
    }

    @Override
    public boolean isSilent(String node) {
        return directory.isSilent(node);
    }

    @Override
    public boolean isFailing() {
        return directory.isFailing();
    }

    @Override
    public boolean databaseFails() {
        return directory.databaseFails();
    }

    @Override
    public @Nullable ReceiptStore receipts() {
        return records.receipts();
    }

    @Override
    public CompletableFuture<Found> find(String name) {
        return find(name, null, true, true);
    }

    @Override
    public CompletableFuture<Found> find(String name, @Nullable OwnerNote owner, boolean creates, boolean called) {
        return tenants.upgrade.concerns(name)
                ? CompletableFuture.completedFuture(name)
                        .thenComposeAsync(same -> findDuringUpgrade(name, owner, creates, called), blocking)
                : findUnder(name, owner, creates, called);
    }

    private CompletableFuture<Found> findUnder(
            String name, @Nullable OwnerNote owner, boolean creates, boolean called) {
        StoredSpec template = creates ? types.onDemand(name) : null;
        return search(
                        name,
                        template == null || owner == null ? template : template.ownedBy(owner.textFor(name)),
                        called)
                .thenApplyAsync(found -> found.storedAs(name), Runnable::run);
    }

    /** Finds an entity that may still have its plain name. Blocks. */
    private CompletableFuture<Found> findDuringUpgrade(
            String name, @Nullable OwnerNote owner, boolean creates, boolean called) {
        TenantUpgrade upgrade = tenants.upgrade;
        String stored;
        try {
            stored = upgrade.locate(name, owner == null ? null : owner.plain());
        } catch (ChildUnavailableException e) {
            return CompletableFuture.completedFuture(Found.refused("is not created, because " + e.getMessage()));
        }
        if (stored == null) {
            return CompletableFuture.completedFuture(Found.ON_ITS_WAY);
        }
        return findUnder(stored, owner, creates && (owner != null || stored.equals(name)), called)
                .thenComposeAsync(
                        found -> {
                            if (found.exists() || owner == null) {
                                return CompletableFuture.completedFuture(found);
                            }
                            if (!stored.equals(name)) { // it may have been renamed meanwhile
                                return CompletableFuture.completedFuture(
                                        upgrade.isPendingNow() ? found : Found.ON_ITS_WAY);
                            }
                            return found.remains() == null && found.answer() == null && upgrade.isRecent()
                                    ? tombstones.findEnded(owner.plain())
                                    : CompletableFuture.completedFuture(found);
                        },
                        blocking);
    }

    @Override
    public CompletableFuture<Found> findExisting(String name) {
        return find(name, null, false, true);
    }

    private CompletableFuture<Found> search(String name, @Nullable StoredSpec creates, boolean called) {
        if (isHere(name)) {
            return CompletableFuture.completedFuture(Found.at(directory.self()));
        }
        if (!called && resting.contains(name)) {
            return CompletableFuture.completedFuture(Found.ON_ITS_WAY);
        }
        Wanted wanted = new Wanted(name, creates, called, new CompletableFuture<>());
        if (!mayBeLeased(name)) {
            return searchInMap(wanted);
        }
        ShortLeases.Situation situation = leases.situation();
        var unused = (situation.direct() ? searchDirectly(wanted) : searchInMap(wanted))
                .whenCompleteAsync(
                        (found, failure) -> wanted.result().complete(found == null ? Found.ON_ITS_WAY : found),
                        Runnable::run);
        watch(wanted.result(), situation, SLOW_MILLIS);
        return wanted.result();
    }

    /** Gives a search up when a node has fallen silent since it began, because it may wait for that node. */
    private void watch(CompletableFuture<Found> search, ShortLeases.Situation began, long millis) {
        timer.unlessDone(search, millis, () -> {
            leases.pingAll();
            if (leases.situation().isWorseThan(began)) {
                search.complete(Found.ON_ITS_WAY);
            } else {
                watch(search, began, LOOK_MILLIS);
            }
        });
    }

    private CompletableFuture<Found> searchInMap(Wanted wanted) {
        boolean wasCutOff = cutOff.getAsBoolean();
        return records.hint(wanted.name())
                .thenComposeAsync(
                        record -> {
                            if (record == null && (wasCutOff || cutOff.getAsBoolean())) {
                                // this node has lost contact with the others, so the record may exist there; the
                                // channel searches again later
                                return CompletableFuture.completedFuture(whileCutOff());
                            }
                            return record != null
                                            && hasNoMemberAsHolder(record)
                                            && !wanted.result().isDone()
                                    ? searchDirectly(wanted)
                                    : interpret(wanted, record);
                        },
                        Runnable::run);
    }

    private boolean hasNoMemberAsHolder(ChildRecord record) {
        String lease = LeasePromise.leaseOf(record);
        return lease != null
                && leases.arePermitted()
                && mayBeLeased(record.name())
                && (!directory.isMember(Objects.requireNonNull(record.host()))
                        || leases.holderOf(lease).state() == LeaseHolder.State.ENDED);
    }

    private CompletableFuture<Found> searchDirectly(Wanted wanted) {
        String name = wanted.name();
        return direct.wake(name, wanted.creates(), wanted.called())
                .thenComposeAsync(
                        reply -> switch (reply.status()) {
                            case RETRY -> afterRetry(wanted, reply.number());
                            case DECLINED -> afterDeclined(wanted, reply);
                            default -> interpret(name, reply);
                        },
                        Runnable::run);
    }

    private CompletableFuture<Found> afterRetry(Wanted wanted, long restMillis) {
        String name = wanted.name();
        if (restMillis > 0 && !wanted.called() && resting.add(name)) {
            timer.after(restMillis, () -> resting.remove(name));
        }
        return CompletableFuture.completedFuture(Found.ON_ITS_WAY);
    }

    /** A new child can decline its start too. */
    private CompletableFuture<Found> afterDeclined(Wanted wanted, NodeReply reply) {
        if (!NodeReply.UP_TO_COORDINATOR.equals(reply.text())) {
            return interpret(wanted.name(), reply);
        }
        return (leases.holds() ? records.readRow(wanted.name()) : records.hint(wanted.name()))
                .thenComposeAsync(record -> interpret(wanted, record), Runnable::run);
    }

    private CompletableFuture<@Nullable ChildRecord> read(String name) {
        return mayBeLeased(name) && leases.situation().direct() ? records.readRow(name) : records.read(name);
    }

    private Found whileCutOff() {
        String shortage = directory.shortage();
        return shortage == null ? Found.ON_ITS_WAY : Found.delayed(shortage);
    }

    private CompletableFuture<Found> interpret(Wanted wanted, @Nullable ChildRecord record) {
        String name = wanted.name();
        StoredSpec creates = wanted.creates();
        StoredSpec spec = record != null && record.live() ? record.spec() : creates;
        if (spec != null && directory.isStopped() && !locator.isTypeKnown(spec.type())) {
            return CompletableFuture.completedFuture(Found.refused("has executed nothing: " + NodeDirectory.STOPPED));
        }
        if (record == null || !record.live()) {
            Search search =
                    record == null ? records.searchWithoutHint(directory.coordinatorOf(name) != null) : Search.NOWHERE;
            String shortage = search == Search.IN_WHOLE_CLUSTER ? directory.shortage() : null;
            if (shortage != null) {
                return CompletableFuture.completedFuture(Found.delayed(shortage));
            }
            return search != Search.NOWHERE || creates != null ? wake(wanted, creates) : tombstones.ended(record);
        }
        if (record.phase() == Phase.PASSIVE) {
            return wake(wanted, creates);
        }
        if (record.phase() == Phase.RELEASED && record.spec().notes().suspended()) {
            return findSuspended(wanted, record);
        }
        Found found = locator.locate(record);
        // the coordinator puts the child first, and answers when it runs
        return found.equals(Found.ON_ITS_WAY) && directory.view().needsClaim(record)
                ? wake(wanted, creates)
                : CompletableFuture.completedFuture(found);
    }

    private CompletableFuture<Found> findSuspended(Wanted wanted, ChildRecord record) {
        String name = record.name();
        if (types.declares(name)) {
            return CompletableFuture.completedFuture(Found.ON_ITS_WAY);
        }
        return types.startsOnDemand(name) && name.startsWith(record.spec().type() + ":")
                ? wake(wanted, types.onDemand(name))
                : CompletableFuture.completedFuture(
                        Found.refused(
                                "was stopped, because it is no longer declared. Its state is kept. Declare it again, or call supervisor.update(spec) to run it without a declaration"));
    }

    private CompletableFuture<Found> wake(Wanted wanted, @Nullable StoredSpec creates) {
        if (wanted.result().isDone()) {
            return wanted.result();
        }
        CompletableFuture<NodeReply> asked = wake.apply(wanted.name(), creates);
        var unused = wanted.result().thenRunAsync(() -> asked.complete(NodeReply.runsOn(null)), Runnable::run);
        return asked.thenComposeAsync(reply -> interpret(wanted.name(), reply), Runnable::run);
    }

    private CompletableFuture<Found> interpret(String name, NodeReply reply) {
        Reply.Failed thrown = reply.thrown();
        if (thrown != null) {
            return (reply.hasReceipts()
                            ? tombstones.findRemains(name)
                            : CompletableFuture.completedFuture(Found.NOTHING))
                    .thenApplyAsync(found -> found.answering(thrown), Runnable::run);
        }
        return reply.status() == NodeReply.Status.NONE
                ? tombstones.findRemains(name)
                : CompletableFuture.completedFuture(afterWake(name, reply));
    }

    private Found afterWake(String name, NodeReply reply) {
        if (reply.status() == NodeReply.Status.OK || reply.status() == NodeReply.Status.TAKEN) {
            String node = reply.host();
            return node == null ? Found.ON_ITS_WAY : Found.at(node);
        }
        ChildFailure failure = reply.failure();
        return failure != null && records.isOutage(failure)
                ? Found.delayedByStore(String.valueOf(failure.message()))
                : Found.refused(
                        (types.startsOnDemand(name) ? "did not start with its first message: " : "cannot be found: ")
                                + reply.text());
    }
}
