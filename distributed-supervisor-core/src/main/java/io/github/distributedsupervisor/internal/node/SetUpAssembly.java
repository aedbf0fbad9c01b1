package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.cluster.database.GroupGuard;
import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.cluster.database.GroupSetup;
import io.github.distributedsupervisor.internal.cluster.database.ListChanges;
import io.github.distributedsupervisor.internal.cluster.database.LockFiles;
import io.github.distributedsupervisor.internal.cluster.database.Successors;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumGuard;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumSetup;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.map.MapRecords;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.records.rows.RowRules;
import io.github.distributedsupervisor.internal.records.rows.StoreSetup;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.DisconnectedMembers;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Who decides which nodes run children, and where the valid record of a child is. */
record SetUpAssembly(Authority guard, Records records) {

    static SetUpAssembly of(
            NodePlan plan, Registry map, Threads threads, ClusterTime time, EventDispatcher events, RowNode node) {
        Settings settings = plan.settings();
        Lease lease = new Lease(settings.lease(), time.clock(), plan.hazelcast().getLifecycleService()::isRunning);
        ClusterDatabase database = plan.database();
        if (database == null) {
            return new SetUpAssembly(new QuorumGuard(quorumSetup(plan), time, lease), new MapRecords(map));
        }
        String id = GroupSetup.newId(NodeIdentity.addressOf(map.localMember()));
        RowRecords rows = new RowRecords(
                map,
                new StoreSetup(
                        database.rowsFor(id),
                        threads.store(),
                        threads.timer(),
                        time,
                        problem -> events.dispatch(listener -> listener.storeWentBack(problem))),
                new RowRecords.Setup(
                        new RowRules(),
                        threads.store(),
                        settings.sweepInterval().toMillis(),
                        node));
        Path locks = database.lockDirectory();
        GroupSetup setup = new GroupSetup(
                id,
                database.openGroup(),
                new GroupSetup.Leases(database.openLeases(), GroupSetup::newLeaseId, removing(plan, threads)),
                rows,
                locks == null ? Successors.NONE : new LockFiles(locks),
                database.toleranceMillis(),
                role -> events.dispatch(listener -> listener.roleChanged(role)));
        GroupRules rules = new GroupRules();
        return new SetUpAssembly(new GroupGuard(setup, rules, new ListChanges(rules), time, lease), rows);
    }

    /** Takes a killed process out of the cluster, without waiting for its heartbeat timeout. */
    private static Consumer<Set<String>> removing(NodePlan plan, Threads threads) {
        Executor thread = threads.ownThread("remove");
        return addresses -> thread.execute(() -> new DisconnectedMembers(plan.hazelcast()).removeAmong(addresses));
    }

    private static QuorumSetup quorumSetup(NodePlan plan) {
        Settings settings = plan.settings();
        return new QuorumSetup(
                settings.quorum(),
                ListedMembers.of(plan.hazelcast(), settings.quorum()),
                MemberLocks.of(plan.hazelcast(), plan.name(), settings.lockDirectory(), settings.lease()));
    }
}
