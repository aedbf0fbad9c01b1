package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.database.GroupGuard;
import io.github.distributedsupervisor.internal.database.GroupSetup;
import io.github.distributedsupervisor.internal.group.GroupRules;
import io.github.distributedsupervisor.internal.group.ListChanges;
import io.github.distributedsupervisor.internal.group.LockFiles;
import io.github.distributedsupervisor.internal.group.Successors;
import io.github.distributedsupervisor.internal.quorum.QuorumGuard;
import io.github.distributedsupervisor.internal.quorum.QuorumSetup;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.memory.MapRecords;
import io.github.distributedsupervisor.internal.records.memory.StoreSync;
import io.github.distributedsupervisor.internal.records.migration.SwitchedRecords;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.records.rows.RowRules;
import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import io.github.distributedsupervisor.internal.store.StoreSetup;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.spi.ChildStore;
import java.nio.file.Path;
import java.util.function.Function;

/** Who decides which nodes run children, and where the valid record of a child is. */
record Ownership(Authority guard, Records records) {

    static Ownership of(
            NodePlan plan, Registry map, Threads threads, ClusterTime time, EventDispatcher events, RowNode node) {
        Settings settings = plan.settings();
        Lease lease = new Lease(settings.lease(), time.clock(), plan.hazelcast().getLifecycleService()::isRunning);
        Function<ChildStore, StoreSetup> setupOf = store -> new StoreSetup(
                store,
                threads.store(),
                threads.timer(),
                time,
                problem -> events.dispatch(listener -> listener.storeWentBack(problem)));
        if (!(plan.store() instanceof ClusterDatabase database)) {
            StoreSync sync = plan.store() == null ? null : new StoreSync(map, setupOf.apply(plan.store()));
            return new Ownership(
                    new QuorumGuard(quorumSetup(plan), time, lease), new MapRecords(map, sync, threads.control()));
        }
        String id = GroupSetup.newId(NodeIdentity.addressOf(map.localMember()));
        StoreSetup store = setupOf.apply(database.fencedFor(id));
        StoreSync sync = new StoreSync(map, store);
        MapRecords inMap = new MapRecords(map, sync, threads.control());
        SwitchedRecords switched = database.rowsFor(id)
                .map(table -> new RowRecords.Setup(
                        table,
                        new RowRules(),
                        threads.store(),
                        settings.sweepInterval().toMillis(),
                        node))
                .map(rows -> new SwitchedRecords(map, inMap, sync, new RowRecords(map, store, rows), threads.timer()))
                .orElse(null);
        Path locks = database.lockDirectory();
        GroupSetup setup = new GroupSetup(
                id,
                database.openGroup(),
                switched == null ? sync : switched,
                switched,
                locks == null ? Successors.NONE : new LockFiles(locks),
                database.toleranceMillis(),
                role -> events.dispatch(listener -> listener.roleChanged(role)));
        GroupRules rules = new GroupRules();
        return new Ownership(
                new GroupGuard(setup, rules, new ListChanges(rules), time, lease), switched == null ? inMap : switched);
    }

    private static QuorumSetup quorumSetup(NodePlan plan) {
        Settings settings = plan.settings();
        return new QuorumSetup(
                settings.quorum(),
                ListedMembers.of(plan.hazelcast(), settings.quorum()),
                MemberLocks.of(plan.hazelcast(), plan.name(), settings.lockDirectory(), settings.lease()));
    }
}
