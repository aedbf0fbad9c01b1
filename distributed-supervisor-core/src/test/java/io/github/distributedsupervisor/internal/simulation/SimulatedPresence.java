package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.node.ChildNames;
import io.github.distributedsupervisor.internal.node.PresenceLinks;
import io.github.distributedsupervisor.internal.presence.OldNodes;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.presence.WorkerEvents;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Registers, closes and watches at random, and judges what the nodes and the watchers know in the end. */
final class SimulatedPresence {

    private static final int SOCKETS = 12;
    private static final long PATIENCE = 30_000;

    private final Simulation simulation;
    private final Map<SimulatedNode, Presences> nodes = new LinkedHashMap<>();
    private final List<Made> made = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();

    /** False shows that the faults need the repairs of the ticks. */
    private final boolean ticks;

    int replaced;
    int lostWithNode;

    private static final class Made {
        final SimulatedNode node;
        final Registration registration;
        boolean closed;
        int told;

        Made(SimulatedNode node, Registration registration) {
            this.node = node;
            this.registration = registration;
        }

        boolean isOpen() {
            return node.running() && registration.isActive();
        }
    }

    private record Watcher(SimulatedNode node, String prefix, Map<String, String> present) {}

    SimulatedPresence(Simulation simulation, boolean ticks) {
        this.simulation = simulation;
        this.ticks = ticks;
    }

    /** Gives a node its tracker. Small updates make the lists of claims take several. */
    void assemble(SimulatedNode node, NodeContext context, ChildHost host, EventDispatcher events) {
        PresenceLinks links = new PresenceLinks(context, host);
        Tracker.Cluster cluster = (Tracker.Cluster) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Tracker.Cluster.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("largestMessage")) {
                        return 1_024 + 150;
                    }
                    if (method.getName().equals("later") && !ticks) {
                        return null;
                    }
                    return method.invoke(links, arguments);
                });
        Timer thread = context.threads().ownThread("presence");
        Tracker tracker = new Tracker(
                new Tracker.Parts(cluster, OldNodes.Listings.NONE, links, thread, context.time(), node.process()));
        events.tellAtOnce(new WorkerEvents(tracker, Set.copyOf(SimulatedClients.TYPES)));
        CallRules calls = CallRules.plain(getClass().getClassLoader(), Set.of(), new PlainCodec());
        ProcessServices services =
                new ProcessServices(null, null, null, null, null, null, null, null, null, "", null, null, calls);
        ChildTypes none = new ChildTypes(Map.of(), Map.of(), new PlainCodec(), SizeLimits.NONE, null);
        nodes.put(
                node,
                new Presences(
                        tracker,
                        new Presences.Calls(services, Invoker.PLAIN, 1, SharedSpace.ENDLESS),
                        new ChildNames(none, type -> false),
                        task -> node.after(simulation.chance(10) ? simulation.between(0, 500) : 0, task)));
    }

    Tracker trackerOf(SimulatedNode node) {
        return nodes.get(node).tracker();
    }

    void actAtRandom(long forMillis) {
        for (long at = 0; at < forMillis; at += simulation.between(1, 150)) {
            simulation.after(at, () -> {
                SimulatedNode node = simulation.anyNode();
                if (node != null) {
                    node.run(() -> act(node));
                }
            });
        }
    }

    private void act(SimulatedNode node) {
        int luck = simulation.random.nextInt(100);
        if (luck < 5) {
            watch(node, List.of("", "socket:", "socket:1", "child-").get(luck % 4));
        } else if (luck < 10) {
            register(node, "child-" + simulation.random.nextInt(SimulatedClients.CHILDREN - 1));
        } else if (luck < 55) {
            register(node, "socket:" + simulation.random.nextInt(SOCKETS));
        } else {
            List<Made> own = made.stream()
                    .filter(each -> each.node == node && !each.closed)
                    .toList();
            if (!own.isEmpty()) {
                Made chosen = own.get(simulation.random.nextInt(own.size()));
                simulation.trace(node, "CLOSES", chosen.registration.name());
                chosen.closed = true;
                chosen.registration.close();
            }
        }
    }

    private void register(SimulatedNode node, String name) {
        simulation.trace(node, "REGISTERS", name);
        Runnable socket = () -> {};
        var unused = nodes.get(node)
                .register(name, Runnable.class, socket, Runnable::run)
                .thenAccept(registration -> {
                    Made one = new Made(node, registration);
                    made.add(one);
                    registration.onReplaced(() -> {
                        replaced++;
                        simulation.referee.check(++one.told == 1, () -> name + " was told twice of its replacement");
                    });
                });
    }

    private void watch(SimulatedNode node, String prefix) {
        Watcher watcher = new Watcher(node, prefix, new TreeMap<>());
        watchers.add(watcher);
        var unused = nodes.get(node).watch(WatchSource.Wanted.prefix(prefix, List.of()), change -> {
            lostWithNode += change.reason() == PresenceChange.Reason.NODE_LOST ? 1 : 0;
            boolean inTurn = change.isPresent()
                    ? watcher.present().put(change.name(), change.node()) == null
                    : watcher.present().remove(change.name(), change.node());
            simulation.referee.check(inTurn, () -> "a watcher was told out of turn: " + change);
        });
    }

    /** Called when the faults have ended, and the cluster is whole. */
    void judge() {
        awaitTruth();
        List<Made> before = List.copyOf(made);
        for (int i = 0; i < SOCKETS; i += 2) {
            register(simulation.anyNode(), "socket:" + i);
        }
        simulation.await(() -> made.size() == before.size() + SOCKETS / 2);
        awaitTruth();
        simulation.referee.check(
                made.stream().skip(before.size()).allMatch(Made::isOpen), () -> "the newest registration has not won");
    }

    private void awaitTruth() {
        for (long waited = 0; waited < PATIENCE && problem() != null; waited += 70) {
            simulation.runFor(70);
        }
        String problem = problem();
        simulation.referee.check(problem == null, () -> problem);
    }

    private @Nullable String problem() {
        List<SimulatedNode> living = nodes.keySet().stream()
                .filter(node -> node.running() && !node.foreign())
                .toList();
        Map<String, SimulatedNode> registered = new TreeMap<>();
        for (Made each : made) {
            String name = each.registration.name();
            if (each.isOpen() && registered.put(name, each.node) != null) {
                return name + " has two registrations";
            }
            if (each.node.running() && !each.isOpen() && !each.closed && each.told == 0) {
                return name + " has ended without being told";
            }
        }
        Map<String, String> truth = new TreeMap<>();
        registered.forEach((name, node) -> truth.put(name, node.process()));
        for (SimulatedNode node : living) {
            for (ChildRecord record : node.host().records()) {
                if (record.phase() == Phase.RUNNING && truth.put(record.name(), node.process()) != null) {
                    return record.name() + " is there twice";
                }
            }
            for (Made each : made) {
                String name = each.registration.name();
                String member =
                        registered.containsKey(name) ? registered.get(name).id() : null;
                if (!Objects.equals(trackerOf(node).memberOf(name), member)) {
                    return node + " looks for " + name + " on "
                            + trackerOf(node).memberOf(name) + " and not on " + member;
                }
            }
        }
        for (Watcher watcher : watchers) {
            Map<String, String> covered = new TreeMap<>(truth);
            covered.keySet().removeIf(name -> !name.startsWith(watcher.prefix()));
            if (watcher.node().running() && !covered.equals(watcher.present())) {
                return "a watcher on " + watcher.node() + " knows " + watcher.present() + " and not " + covered;
            }
        }
        return null;
    }
}
