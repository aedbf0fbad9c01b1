package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Simulates nodes that die while many children start on them. Each node uses {@link Reconciler} for its part of the
 * names. The nodes decide at different times, and their decisions take effect later.
 */
final class SimulatedStampede {

    private static final long PASS_MILLIS = 250;
    private static final int START_MILLIS = 20;
    private static final int NOTICE_MILLIS = 900;
    private static final long YOUNG_MILLIS = 1_500;
    private static final long BEGIN = 1_000_000;

    private final Random random;
    private final Set<String> members = new TreeSet<>();
    /** Dead nodes that the others still see as members. */
    private final Set<String> gone = new TreeSet<>();

    private final Map<String, ChildRecord> records = new TreeMap<>();
    private final Map<String, Map<String, Long>> lostAt = new HashMap<>();
    private final Map<String, Set<String>> diedWith = new HashMap<>();
    private final Map<String, Long> killers = new HashMap<>();
    private final Map<String, Long> busyUntil = new HashMap<>();
    private final Set<String> claiming = new HashSet<>();
    private final Map<String, String> owners = new HashMap<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private long now = BEGIN;
    private long order;
    private long quietFrom;
    private int dead;

    private record Event(long at, long order, Runnable action) {}

    SimulatedStampede(int nodes, int children, long seed) {
        random = new Random(seed);
        for (int i = 0; i < nodes; i++) {
            members.add("node-" + i);
        }
        for (int i = 0; i < children; i++) {
            String name = "child-" + i;
            StoredSpec spec = new StoredSpec("type", name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
            String host = Objects.requireNonNull(Placement.rendezvous(name, members));
            records.put(name, ChildRecord.create(spec, null, host, new UUID(seed, i), now));
        }
    }

    /** Lets a child kill its node after it has run for this time, or during its start if the time is 0. */
    SimulatedStampede killer(String name, long afterMillis) {
        killers.put(name, afterMillis);
        return this;
    }

    /** Kills a node at this time: a random one, or the one on which most children have just started. */
    SimulatedStampede killsOneAt(long millis) {
        quietFrom = Math.max(quietFrom, BEGIN + millis + 1);
        at(BEGIN + millis, () -> {
            if (members.size() > 1 && random.nextBoolean()) {
                die(List.copyOf(members).get(random.nextInt(members.size())));
            } else if (members.size() > 1) {
                Map<String, Integer> young = new TreeMap<>();
                for (ChildRecord record : records.values()) {
                    String host = record.host();
                    if (host != null && members.contains(host) && now - record.changedAt() < YOUNG_MILLIS) {
                        young.merge(host, 1, Integer::sum);
                    }
                }
                die(young.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(members.iterator().next()));
            }
        });
        return this;
    }

    /** Begins with children that have run for a minute. The killer kills its node now, and again after each start. */
    SimulatedStampede begunLongAgo() {
        records.replaceAll((name, record) -> record.running(now - 60_000));
        return this;
    }

    /** Runs until each child runs or is quarantined, or the time is over. */
    SimulatedStampede run(long longestMillis) {
        for (ChildRecord record : records.values()) {
            if (record.phase() == Phase.STARTING) {
                begin(record);
            } else if (killers.containsKey(record.name())) {
                after(10, () -> dieWith(record, Objects.requireNonNull(record.host())));
            }
        }
        for (String node : members) {
            after(random.nextInt((int) PASS_MILLIS), () -> pass(node, true));
        }
        while (now - BEGIN < longestMillis && !members.isEmpty() && !(now >= quietFrom && isSettled())) {
            long until = now + PASS_MILLIS;
            while (!events.isEmpty() && events.element().at() < until) {
                Event next = events.remove();
                now = next.at();
                next.action().run();
            }
            now = until;
        }
        return this;
    }

    private boolean isSettled() {
        return away().isEmpty()
                && killers.keySet().stream().allMatch(name -> records.get(name).phase() == Phase.QUARANTINED);
    }

    private void at(long time, Runnable action) {
        events.add(new Event(time, order++, action));
    }

    private void after(long millis, Runnable action) {
        at(now + millis, action);
    }

    /** The children that neither run nor are quarantined. */
    Set<String> away() {
        return names(record -> !(record.phase() == Phase.RUNNING && members.contains(record.host()))
                && record.phase() != Phase.QUARANTINED);
    }

    Set<String> quarantined() {
        return names(record -> record.phase() == Phase.QUARANTINED);
    }

    private Set<String> names(Predicate<ChildRecord> condition) {
        Set<String> names = new TreeSet<>();
        records.values().stream().filter(condition).forEach(record -> names.add(record.name()));
        return names;
    }

    int deadNodes() {
        return dead;
    }

    /** Returns how long the recovery took after the last kill by {@link #killsOneAt}. */
    long millis() {
        return now - Math.max(BEGIN, quietFrom);
    }

    private String owner(String name) {
        return owners.computeIfAbsent(name, each -> Objects.requireNonNull(Placement.rendezvous(each, seen())));
    }

    private Set<String> seen() {
        Set<String> seen = new TreeSet<>(members);
        seen.addAll(gone);
        return seen;
    }

    private void die(String node) {
        if (members.remove(node)) {
            owners.clear();
            dead++;
            gone.add(node);
            int noticed = 20 + random.nextInt(NOTICE_MILLIS);
            after(noticed, () -> {
                gone.remove(node);
                owners.clear();
                for (String other : members) {
                    after(random.nextInt(60), () -> pass(other, false));
                }
            });
        }
    }

    private void pass(String node, boolean again) {
        if (!members.contains(node)) {
            return;
        }
        if (again) {
            after(PASS_MILLIS, () -> pass(node, true));
        }
        Set<String> seen = seen();
        List<ChildRecord> coordinated = new ArrayList<>();
        Map<String, Long> lost = new HashMap<>();
        boolean any = false;
        for (ChildRecord record : records.values()) {
            if (!node.equals(owner(record.name()))) {
                continue;
            }
            coordinated.add(record);
            String host = record.host();
            if (host != null && !seen.contains(host)) {
                lost.put(
                        host,
                        lostAt.computeIfAbsent(node, each -> new HashMap<>()).computeIfAbsent(host, h -> now));
                any |= record.underSuspicion();
            }
        }
        List<ChildRecord> known = !any
                ? List.of()
                : records.values().stream()
                        .filter(record ->
                                record.live() && record.history().suspicion().deaths() > 0)
                        .toList();
        Set<String> diedWithSuspects = diedWith.computeIfAbsent(node, each -> new HashSet<>());
        known.forEach(
                record -> diedWithSuspects.add(record.history().suspicion().node()));
        Map<String, NodeState> states = new HashMap<>();
        seen.forEach(member -> states.put(member, NodeState.READY));
        ClusterView view =
                new ClusterView(node, seen, states, this::owner, 0, Map.of(), PartitionOwnerPlacement.INSTANCE);
        Reconciler.decide(new ReconcileInput(
                        view,
                        coordinated,
                        List.of(),
                        List.of(),
                        Set.of(),
                        Set.of(),
                        now,
                        new ReconcileInput.Limits(1_000, 2, 3_600_000, 0, 0, 2_000),
                        new PoisonSuspects(lost, diedWithSuspects.size(), known)))
                .forEach(this::run);
    }

    private void run(Action action) {
        ChildRecord record = records.get(action.name());
        if (action instanceof Action.Suspect suspect) {
            ChildFailure failure = new ChildFailure(Instant.EPOCH, 1, "node lost", "", "");
            change(5 + random.nextInt(20), suspect.record(), () -> record.suspected(suspect.ranMillis(), failure, now));
        } else if (action instanceof Action.Quarantine) {
            change(5, record, () -> record.quarantined(record.history(), now));
        } else if (action instanceof Action.Assign assign && claiming.add(record.name())) {
            // a node claims its children one after the other
            long turn = Math.max(now + 5 + random.nextInt(20), busyUntil.getOrDefault(assign.node(), 0L)) + 1;
            busyUntil.put(assign.node(), turn);
            at(turn, () -> {
                claiming.remove(record.name());
                if (ChildRecord.same(records.get(record.name()), assign.record()) && members.contains(assign.node())) {
                    ChildRecord claimed = record.claimedBy(assign.node(), now);
                    records.put(record.name(), claimed);
                    begin(claimed);
                }
            });
        }
    }

    private void change(long millis, ChildRecord expected, Supplier<ChildRecord> update) {
        after(millis, () -> {
            if (ChildRecord.same(records.get(expected.name()), expected)) {
                records.put(expected.name(), update.get());
            }
        });
    }

    private void begin(ChildRecord record) {
        String host = Objects.requireNonNull(record.host());
        Long kills = killers.get(record.name());
        if (kills != null && kills == 0) {
            after(1 + START_MILLIS / 2, () -> dieWith(record, host));
            return;
        }
        after(START_MILLIS + random.nextInt(20), () -> {
            if (members.contains(host) && ChildRecord.same(records.get(record.name()), record)) {
                ChildRecord running = record.running(now);
                records.put(record.name(), running);
                if (kills != null) {
                    after(kills, () -> dieWith(running, host));
                }
            }
        });
    }

    private void dieWith(ChildRecord record, String host) {
        if (ChildRecord.same(records.get(record.name()), record)) {
            die(host);
        }
    }
}
