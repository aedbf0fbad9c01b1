package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import io.github.distributedsupervisor.operations.ChildCounts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The children that this node counts and lists for operators: those that run here, and those that this node coordinates
 * and that run on no living node. So all nodes together count each child once, except children that are changing at this
 * moment. Any thread.
 */
public final class ChildCatalog {

    private final ChildIndex hosted = new ChildIndex();
    private final ChildIndex elsewhere = new ChildIndex();

    /** Without a table, all children that this node coordinates. They are listed, so that none is missed while it moves. */
    private final ChildIndex coordinated = new ChildIndex();

    private final HostParts.Node node;
    /** Counts and lists the sleeping children that the nodes do not. */
    private final Supplier<SleepingChildren> sleeping;

    ChildCatalog(HostParts.Node node, Supplier<SleepingChildren> sleeping) {
        this.node = node;
        this.sleeping = sleeping;
    }

    private boolean isListed(ChildRecord record) {
        return !sleeping.get().includes(record);
    }

    /** Adds a child of this node, or updates its entry. */
    void hosts(ChildRecord record) {
        hosted.note(record.name(), entry(record, ChildDescriptions.statusOf(record)));
        elsewhere.forget(record.name());
    }

    /** Removes a child that has left this node. A sleeping or quarantined child stays if this node coordinates it. */
    void left(ChildRecord record) {
        hosted.forget(record.name());
        boolean rests = record.phase() == Phase.QUARANTINED || record.phase() == Phase.PASSIVE;
        if (rests
                && isListed(record)
                && node.coordinates(record.name())) { // otherwise its coordinator adds it at the next sweep
            elsewhere.note(record.name(), entry(record, ChildDescriptions.statusOf(record)));
            node.rests(record.name());
        }
    }

    /**
     * Updates the children that run on no living node.
     *
     * @param names the names to update
     * @param records those records of these names that this node coordinates
     * @param unhosted tells whether no living node runs the child
     * @param status returns the status of such a child
     */
    public void coordinates(
            Set<String> names,
            List<ChildRecord> records,
            Predicate<ChildRecord> unhosted,
            Function<ChildRecord, ChildStatus> status) {
        Set<String> seen = new HashSet<>();
        for (ChildRecord record : records) {
            if (record.live() && isListed(record) && unhosted.test(record) && !hosted.has(record.name())) {
                seen.add(record.name());
                elsewhere.note(record.name(), entry(record, status.apply(record)));
            }
        }
        if (SleepingChildren.NONE.equals(sleeping.get())) {
            Set<String> gone = new HashSet<>(names);
            records.stream().filter(ChildRecord::live).forEach(record -> {
                gone.remove(record.name());
                coordinated.note(record.name(), entry(record, ChildStatus.RUNNING));
            });
            gone.forEach(coordinated::forget);
        }
        for (String name : names) {
            if (!seen.contains(name)) {
                elsewhere.forget(name);
            }
        }
    }

    private static ChildIndex.Entry entry(ChildRecord record, ChildStatus status) {
        return new ChildIndex.Entry(
                record.spec().type(),
                status,
                record.incarnation(),
                record.spec().paused());
    }

    public ChildCounts counts() {
        return hosted.counts().plus(elsewhere.counts()).plus(sleeping.get().counts());
    }

    /** The first children whose schedules are paused. The table cannot tell which of its sleeping children these are. */
    public List<String> paused(int limit) {
        return Stream.concat(hosted.paused(), elsewhere.paused()).limit(limit).toList();
    }

    /** Leaves out the sleeping children of the table if the listing has a condition on the names. */
    public long total(Listing listing) {
        long inTable = sleeping.get().counts().byType().entrySet().stream()
                .flatMap(type -> type.getValue().entrySet().stream()
                        .filter(each -> listing.anyName() && listing.fits(type.getKey(), each.getKey())))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return hosted.total(listing) + (listing.hostedOnly() ? 0 : elsewhere.total(listing) + inTable);
    }

    /** The first matching names in alphabetical order, up to the limit of the listing, with their incarnations. */
    public Map<String, Long> list(Listing listing) {
        TreeMap<String, Long> incarnations = new TreeMap<>();
        hosted.collect(listing, incarnations);
        if (!listing.hostedOnly()) {
            elsewhere.collect(listing, incarnations);
        }
        if (!listing.hostedOnly() && listing.status() == null) {
            coordinated.collect(listing, incarnations);
        }
        while (incarnations.size() > listing.limit()) {
            incarnations.pollLastEntry();
        }
        return incarnations;
    }
}
