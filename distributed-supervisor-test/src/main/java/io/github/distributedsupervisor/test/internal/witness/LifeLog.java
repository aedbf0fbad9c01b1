package io.github.distributedsupervisor.test.internal.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Records when the instances of all children ran, and which nodes could not reach each other at which time. Safe for
 * use by several threads.
 */
public final class LifeLog {

    private final LongSupplier clock;
    private final List<Life> lives = new ArrayList<>();
    private final Set<String> mayOverlap = new HashSet<>();
    private final List<Apart> aparts = new ArrayList<>();
    private final Map<Integer, Long> adopted = new HashMap<>();

    /** Creates a log that uses the clock of the machine. */
    public LifeLog() {
        this(sinceNow());
    }

    LifeLog(LongSupplier clock) {
        this.clock = clock;
    }

    private static LongSupplier sinceNow() {
        long begin = System.nanoTime();
        return () -> System.nanoTime() - begin;
    }

    /** Records that an instance is about to be created. Returns its number, for {@link #ended}. */
    public synchronized int began(String name, long incarnation, int node) {
        lives.add(new Life(name, incarnation, node, clock.getAsLong(), null));
        return lives.size() - 1;
    }

    /** Records that an instance continues with another incarnation, because a split cluster was merged. */
    public synchronized void adopted(int life, long incarnation) {
        adopted.put(life, incarnation);
    }

    /** Notes a child that is taken at once, so that it may still have an instance on a node that is cut off. */
    public synchronized void mayOverlapWhileApart(String name) {
        mayOverlap.add(name);
    }

    /** Records that an instance has ended. */
    public synchronized void ended(int life) {
        Life one = lives.get(life);
        if (one.open()) {
            lives.set(life, new Life(one.name(), one.incarnation(), one.node(), one.start(), clock.getAsLong()));
        }
    }

    /** Records that all instances of a node have ended, because the node has died. */
    public synchronized void died(int node) {
        for (int i = 0; i < lives.size(); i++) {
            if (lives.get(i).node() == node) {
                ended(i);
            }
        }
    }

    /** Records that two nodes cannot reach each other from now on. */
    public synchronized void parted(int one, int other, Apart.Cause cause) {
        aparts.add(new Apart(one, other, cause, clock.getAsLong(), null));
    }

    /** Records that a node has removed another from its members. During a partition, they are on two sides then. */
    public synchronized void removed(int node, int lost) {
        aparts.stream()
                .filter(apart -> apart.cause() == Apart.Cause.PARTITION && apart.until() == null)
                .findFirst()
                .ifPresent(first -> aparts.add(new Apart(node, lost, Apart.Cause.PARTITION, first.since(), null)));
    }

    /** Records that all nodes form one cluster again, with one instance of each child. */
    public synchronized void reunited() {
        long now = clock.getAsLong();
        aparts.replaceAll(apart -> apart.until() == null
                ? new Apart(apart.one(), apart.other(), apart.cause(), apart.since(), now)
                : apart);
    }

    /** Finds an instance on a node. Empty when there is none, or when it has ended. */
    public synchronized Optional<Life> living(String name, long incarnation, int node) {
        for (int i = 0; i < lives.size(); i++) {
            Life life = lives.get(i);
            boolean called = life.name().equals(name) && life.node() == node;
            if (called && life.open() && adopted.getOrDefault(i, life.incarnation()) == incarnation) {
                return Optional.of(life);
            }
        }
        return Optional.empty();
    }

    /** The instances that have not ended. */
    public synchronized List<Life> living() {
        return lives.stream().filter(Life::open).toList();
    }

    /** All instances that a child has had, in the order in which they began. */
    public synchronized List<Life> livesOf(String name) {
        return lives.stream().filter(life -> life.name().equals(name)).toList();
    }

    /** Describes all errors until now: overlapping instances, and incarnations that did not grow. */
    public synchronized List<String> violations() {
        List<String> violations = new ArrayList<>();
        lives.stream()
                .collect(Collectors.partitioningBy(life -> mayOverlap.contains(life.name())))
                .forEach(
                        (allowed, some) -> violations.addAll(new Verdict(aparts, allowed, clock.getAsLong()).on(some)));
        return violations;
    }
}
