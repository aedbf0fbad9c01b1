package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.placement.decisions.LeaseHolder;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers questions about the short leases from what {@link ShortLeaseKeeper} has read, and from pings. Any thread. */
final class KnownLeases implements ShortLeases {

    /** For so long after a wish, further ones are likely. */
    private static final long EAGER_MILLIS = 2_000;

    /** For so long after a wish between two clusters, both are taken to get calls. */
    private static final long SHARING_MILLIS = 60_000;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    final ShortLeaseTimes times;
    final LeaseWatch watch;
    final Wishes wishes = new Wishes();

    private final GroupGuard guard;
    private final Time time;
    private final Map<String, MemberLine> lines = new ConcurrentHashMap<>();

    /** The addresses of the members that have lines. On the thread of the keeper. */
    private final Map<String, String> addresses = new HashMap<>();

    private volatile @Nullable Links links;
    private volatile @Nullable Own own;
    private volatile boolean permitted;
    private volatile long wishedMillis = LONG_AGO;
    private volatile long wishedOutsideMillis = LONG_AGO;
    private volatile long longestPauseMillis;

    /** When a node may last have run listeners without a lease that this process has seen. */
    private volatile long unwatchedMillis;

    private Set<String> standbys = Set.of();

    private record Links(LeasePolicy.Parts parts, ShortLeaseKeeper keeper) {}

    KnownLeases(GroupGuard guard, Lease ofNode) {
        this.guard = guard;
        this.time = ofNode.time();
        this.times = ShortLeaseTimes.of(ofNode.length());
        this.watch = new LeaseWatch(times);
    }

    /** Called once, before this node hears of others. */
    void connect(LeasePolicy.Parts parts, ShortLeaseKeeper keeper) {
        links = new Links(parts, keeper);
    }

    private Links links() {
        return Objects.requireNonNull(links);
    }

    private NodeDirectory directory() {
        return links().parts().context().directory();
    }

    // ---- what the keeper tells, on its thread

    void use(@Nullable Own lease) {
        own = lease;
    }

    void paused(long millis) {
        longestPauseMillis = Math.max(longestPauseMillis, millis);
    }

    /** See {@link LeaseWatch#see}. */
    boolean see(Set<String> known, LeaseStore.Reading reading) {
        long now = time.millis();
        // between two reads under one lease, no other lease can begin and be ended
        if (!holds() || !reading.list().nodes().stream().allMatch(GroupSetup::knowsShortLeases)) {
            unwatchedMillis = now;
        }
        boolean anyEnded = watch.see(known, reading.leases(), now);
        Group list = reading.list();
        // a process that finds the list empty is about to take it, so its callers wait
        permitted =
                guard.mayHoldEntities(list) || (list.marked() && list.nodes().isEmpty());
        for (LeaseRow row : reading.leases()) {
            if (!row.wishes().isEmpty()) {
                wishedMillis = now;
            }
            if (isOutside(row) && !row.wishes().isEmpty()) {
                wishedOutsideMillis = now;
            }
        }
        standbys = Stream.concat(
                        standbys.stream(), others().filter(this::isOutside).map(LeaseRow::id))
                .collect(Collectors.toSet());
        followMembers();
        return anyEnded;
    }

    void deleted(LeaseRow row) {
        watch.deleted(row.id());
        followMembers();
    }

    private Stream<LeaseRow> others() {
        return watch.living().stream()
                .map(LeaseWatch.Seen::row)
                .filter(row -> !row.node().equals(guard.setup.id()));
    }

    private boolean isOutside(LeaseRow row) {
        return !row.node().equals(guard.setup.id()) && !directory().isMember(row.member());
    }

    private void followMembers() {
        Set<String> members = directory().members();
        Map<String, LeaseWatch.Seen> byMember = new HashMap<>();
        watch.living().stream()
                .filter(seen -> !seen.row().node().equals(guard.setup.id()))
                .filter(seen -> members.contains(seen.row().member()))
                .sorted(Comparator.comparingLong(seen -> seen.row().beat()))
                .forEach(seen -> byMember.put(seen.row().member(), seen));
        byMember.forEach((member, seen) -> {
            lines.computeIfAbsent(member, this::newLine);
            addresses.put(member, addressOf(seen.row()));
        });
        addresses.keySet().retainAll(members);
        for (String member : List.copyOf(lines.keySet())) {
            MemberLine line = Objects.requireNonNull(lines.get(member));
            LeaseWatch.Seen seen = byMember.get(member);
            line.see(seen);
            if (!members.contains(member)) {
                lines.remove(member);
                line.close();
            } else if (line.isSilent() || (seen != null && seen.stillMillis() > times.periodMillis() * 3 / 2)) {
                line.ping();
            }
        }
    }

    private MemberLine newLine(String member) {
        NodeRequest ping = new NodeRequest.MembershipRequest.Ping();
        return new MemberLine(() -> links().parts().context().transport().control(member, ping), time, times);
    }

    String addressOf(LeaseRow row) {
        return Standing.addressOf(row.node());
    }

    /** A row that may be deleted. */
    Optional<LeaseRow> overdue() {
        return watch.living().stream()
                .filter(seen -> guard.rules.mayEnd(seen.row(), seen.stillMillis()))
                .map(LeaseWatch.Seen::row)
                .min(Comparator.comparing(LeaseRow::id));
    }

    /** The addresses of the members that have lost their leases, and do not answer. */
    Set<String> addressesWithoutLease() {
        return lines.entrySet().stream()
                .filter(each -> !each.getValue().hasLease() && each.getValue().isSilent())
                .map(each -> Objects.requireNonNull(addresses.get(each.getKey())))
                .collect(Collectors.toSet());
    }

    /** Whether the lease of a process outside this cluster has ended since the last call. */
    boolean takeEndOfStandby() {
        Set<String> before = standbys;
        standbys = before.stream().filter(id -> watch.find(id) != null).collect(Collectors.toSet());
        return standbys.size() < before.size();
    }

    /** Whether any process has had a wish a moment ago. */
    boolean hasSeenWishes() {
        return time.millis() - wishedMillis < EAGER_MILLIS;
    }

    /** Whether the callers of this node's entities are likely to be in another cluster too. */
    boolean sharesEntities() {
        return !guard.isAdmitted()
                || (time.millis() - wishedOutsideMillis < SHARING_MILLIS && others().anyMatch(this::isOutside));
    }

    // ---- this process

    @Override
    public boolean exist() {
        return true;
    }

    @Override
    public @Nullable Own own() {
        return own;
    }

    @Override
    public boolean arePermitted() {
        return permitted;
    }

    @Override
    public long longestPauseMillis() {
        return longestPauseMillis;
    }

    @Override
    public Situation situation() {
        if (!permitted) {
            return Situation.USUAL;
        }
        NodeDirectory directory = directory();
        Set<String> unfit = new TreeSet<>();
        lines.forEach((member, line) -> {
            boolean lost = !line.hasLease() && directory.view().stateOf(member) != NodeState.ABSENT;
            if ((lost || line.isSilent()) && directory.isMember(member)) {
                unfit.add(member);
            }
        });
        boolean decides = guard.isAdmitted()
                ? !guard.lease().isOver() && guard.trust.holds(directory.members())
                : guard.isWithActiveNode();
        return new Situation(!decides || !unfit.isEmpty() || hasSeenWishes() || !holds(), unfit);
    }

    @Override
    public boolean mapMayHang() {
        return links().parts().keeper().isSuspended() || lines.values().stream().anyMatch(MemberLine::isSilent);
    }

    // ---- the others

    @Override
    public LeaseHolder holderOf(String lease) {
        Own mine = own;
        if (mine != null && mine.id().equals(lease)) {
            return LeaseHolder.that(LeaseHolder.State.THIS_NODE);
        }
        LeaseWatch.Seen seen = watch.find(lease);
        if (watch.hasEnded(lease)) {
            return new LeaseHolder(LeaseHolder.State.ENDED, null, diedAt(lease));
        }
        if (seen == null) {
            if (watch.ask(lease)) {
                links().keeper().hurry();
            }
            return LeaseHolder.that(LeaseHolder.State.UNCERTAIN);
        }
        String member = seen.row().member();
        MemberLine line = lines.get(member);
        if (isOutside(seen.row()) || (line != null && line.isGone())) {
            return LeaseHolder.that(LeaseHolder.State.OUT_OF_REACH);
        }
        return line == null || line.isSilent()
                ? LeaseHolder.that(LeaseHolder.State.UNCERTAIN)
                : new LeaseHolder(LeaseHolder.State.REACHABLE, member, 0);
    }

    private long diedAt(String lease) {
        String node = watch.nodeOf(lease);
        boolean lives = node == null
                || watch.living().stream().anyMatch(each -> each.row().node().equals(node));
        return lives ? 0 : directory().epochMillis() - (time.millis() - watch.silentSince(lease));
    }

    @Override
    public long waitMillis(ChildRecord record) {
        LeasePromise promise = LeasePromise.of(record);
        if (promise == null || promise.lease().isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (holderOf(promise.lease()).state() != LeaseHolder.State.ENDED) {
            // the lease of a process that has just left ends soon, while that of a standby may last for long
            LeaseWatch.Seen seen = watch.find(promise.lease());
            boolean renewed = seen != null && seen.stillMillis() <= times.periodMillis();
            return renewed ? times.endMillis() : times.periodMillis();
        }
        long wait = watch.silentSince(promise.lease()) + promise.holdMillis() - time.millis();
        return promise.kind() == LeasePromise.Kind.LISTENER ? Math.max(0, wait) : 0;
    }

    @Override
    public @Nullable Set<String> membersThatMayListen() {
        long since = time.millis()
                - Math.max(guard.promiseMillis(), guard.standing().row().holdMillis());
        return holds() && unwatchedMillis <= since ? watch.membersRenewedAfter(since) : null;
    }

    @Override
    public @Nullable Line lineTo(String member) {
        return lines.get(member);
    }

    @Override
    public void pingAll() {
        lines.values().forEach(MemberLine::ping);
    }

    @Override
    public void wish(ChildRecord held) {
        String holder = Objects.requireNonNull(LeasePromise.leaseOf(held));
        long now = time.millis();
        LeaseWatch.Seen seen = watch.find(holder);
        wishedMillis = now;
        if (seen != null && isOutside(seen.row())) {
            wishedOutsideMillis = now;
        }
        if (wishes.add(held.name(), holder, now)) {
            links().keeper().hurry();
        }
    }

    @Override
    public void keepWish(String name) {
        wishes.keep(name, time.millis());
    }

    @Override
    public void endWish(String name) {
        wishes.remove(name);
    }

    @Override
    public boolean isWishedBy(String lease, String name) {
        LeaseWatch.Seen seen = watch.find(lease);
        return seen != null
                && !seen.row().node().equals(guard.setup.id())
                && seen.row().wishes().containsKey(name);
    }
}
