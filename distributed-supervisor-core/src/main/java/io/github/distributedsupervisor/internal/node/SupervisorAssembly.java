package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.ClusterTopics;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.database.GroupGuard;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.time.ClockWatch;
import io.github.distributedsupervisor.internal.transport.DisconnectedMembers;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of a node and connects them, only through their constructors. Where two parts need each other, the
 * earlier one gets {@link BackLinks} or a {@link Late} reference.
 */
public final class SupervisorAssembly {

    private static final long HEAP_MILLIS = 5_000;

    private SupervisorAssembly() {}

    /** What the test kit gives a builder in the place of Hazelcast. */
    public interface Replacement {
        DistributedSupervisor assemble(NodePlan plan);
    }

    /**
     * Creates a supervisor that can communicate with other nodes but has not
     * {@linkplain DistributedSupervisor#join joined}.
     */
    public static DistributedSupervisor assemble(NodePlan plan) {
        if (plan.hazelcast() instanceof Replacement ofTest) {
            return ofTest.assemble(plan);
        }
        return plan.hazelcast() instanceof ClientMember member
                ? new ClientSupervisor(plan, member, SupervisorAssembly::assembleOnMember)
                : assembleOnMember(plan);
    }

    private static DefaultSupervisor assembleOnMember(NodePlan plan) {
        ClusterDatabase database = plan.database();
        if (database != null) {
            TenantMigration.requireSameTenancy(
                    plan,
                    database::readGroup,
                    names -> !database.rowsFor("").sleeping(names, "", 1).isEmpty());
        }
        Foundation base = Foundation.of(plan);
        ClusterAssembly cluster = ClusterAssembly.of(base);
        HostAssembly children = HostAssembly.of(base, cluster);
        PresenceAssembly presence = PresenceAssembly.of(base, cluster, children);
        SenderAssembly senders = SenderAssembly.of(base, cluster, children, presence);
        Settings settings = plan.settings();
        ThreadPools threads = base.threads();
        NodeContext context = cluster.context();
        NodeDirectory directory = context.directory();
        CoordinatorClient coordinators = new CoordinatorClient(
                context,
                (request, replyTo) -> base.links().parts.get().requests().control(request, replyTo),
                senders.causes());

        TenantMigration migration =
                migrationOf(plan, context, senders.messenger().scope());

        // the coordinator, the lease and the public API
        NodeParts parts = CoordinatorAssembly.coordinate(
                context,
                children.host(),
                base.types(),
                CoordinatorAssembly.takenNames(context),
                base.links(),
                new CoordinatorAssembly.Surroundings(
                        replyTo -> base.runtime().get().drainAsAsked(replyTo),
                        replyTo -> base.runtime().get().undrainAsAsked(replyTo),
                        update -> coordinators.ask(update, settings.startTimeout()),
                        senders::sweep));
        NodeRuntime runtime = base.runtime()
                .set(new NodeRuntime(parts, senders.hostList(), senders.topics(), cluster.events(), base.closed()));
        LocalNode node =
                base.node().set(directory.isClient() ? new ClientRuntime(runtime, parts, base.closed()) : runtime);
        base.supervisor()
                .set(new DefaultSupervisor(
                        plan.name(),
                        new DefaultSupervisor.Parts(
                                node,
                                context,
                                children.host(),
                                base.types(),
                                coordinators,
                                parts.keeper(),
                                parts.queries(),
                                parts.auditor(),
                                parts.declarations(),
                                () -> parts.conversion()
                                        .map(RecordConversion::left)
                                        .orElse(0),
                                database == null ? Set::of : database::names,
                                senders.messenger(),
                                presence.presences(),
                                presence.linkedChildren(),
                                senders.topics(),
                                base.channels().get(),
                                senders.messages(),
                                migration == null ? null : migration.renamer,
                                cluster.events(),
                                cluster.recorder(),
                                threads)));

        // all parts exist, so they may begin to call each other
        base.watch().attach(parts.leaseThread());
        threads.timer().on(threads.readers()).repeat(HEAP_MILLIS, HEAP_MILLIS, cluster.records()::checkHeap);
        cluster.transport()
                .attach(new ClusterTopics.Before(
                        senders.topics(), presence.receiver(children.streams(), parts.requests())));
        senders.topics().start();
        runtime.attach();
        presence.catchUp();
        base.channels().get().start();
        if (node instanceof ClientRuntime client) {
            client.beginSweeps(senders::sweepAsClient);
        }
        if (migration != null && !directory.isClient()) {
            new PlainNameSweep(migration, children.host(), name -> {
                        var unused = coordinators.ask(
                                new NodeRequest.ChildRequest.Wake(name, null), settings.startTimeout());
                    })
                    .begin();
        }
        if (database != null) {
            database.watchStillMembers(new DisconnectedMembers(plan.hazelcast())::removeAmong);
        }
        if (plan.bottleneck() != null || database != null) {
            senders.bottlenecks().watch(() -> bottleneck(plan, context), threads.ownThread("bottleneck"));
        }
        if (database != null) {
            new ClockWatch(
                            base.time(),
                            database::readClock,
                            () -> threads.control().execute(directory::announceAnew))
                    .start(threads.ownThread("clock"), settings.sweepInterval().toMillis());
        }
        return base.supervisor().get();
    }

    /** Null unless the application has tenants and a database. */
    private static @Nullable TenantMigration migrationOf(NodePlan plan, NodeContext context, TenantScope scope) {
        ClusterDatabase database = plan.database();
        MessageTable table = plan.messages().orElse(null);
        if (database == null || table == null || !(context.guard() instanceof GroupGuard guard)) {
            return null;
        }
        if (!scope.tenants().exist()) {
            if (scope.types().known().stream().anyMatch(scope::hasOwner)) {
                guard.needPlainNames();
            }
            return null;
        }
        TenantMigration migration = new TenantMigration(context, scope, database::readGroup, table);
        scope.tenants().upgrade = migration;
        guard.addsTenantsWhen(migration::isWanted);
        context.upkeep().expectRenaming(migration::mayHaveRenamed);
        return migration;
    }

    /** The database comes first, because what waits for it soon exhausts pools and threads too. */
    private static Optional<String> bottleneck(NodePlan plan, NodeContext context) {
        return Optional.ofNullable(context.saves().outage())
                .map(cause -> "the database does not answer: " + cause)
                .or(() -> Optional.ofNullable(plan.database()).flatMap(ClusterDatabase::refusal))
                .or(Objects.requireNonNullElse(plan.bottleneck(), Optional::empty));
    }
}
