package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.RecordRepair;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.placement.ActionRunner;
import io.github.distributedsupervisor.internal.placement.Arrivals;
import io.github.distributedsupervisor.internal.placement.Assignments;
import io.github.distributedsupervisor.internal.placement.Auditor;
import io.github.distributedsupervisor.internal.placement.Checks;
import io.github.distributedsupervisor.internal.placement.ChildDifferences;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.placement.ChildRequestHandler;
import io.github.distributedsupervisor.internal.placement.Claims;
import io.github.distributedsupervisor.internal.placement.CoordinatedRecords;
import io.github.distributedsupervisor.internal.placement.Coordinator;
import io.github.distributedsupervisor.internal.placement.DeclarationWatch;
import io.github.distributedsupervisor.internal.placement.DirectPath;
import io.github.distributedsupervisor.internal.placement.Moves;
import io.github.distributedsupervisor.internal.placement.OpenRequests;
import io.github.distributedsupervisor.internal.placement.OperatorRequests;
import io.github.distributedsupervisor.internal.placement.PoisonRecords;
import io.github.distributedsupervisor.internal.placement.ReconcileLoop;
import io.github.distributedsupervisor.internal.placement.RequestHandler;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.placement.TakenNames;
import io.github.distributedsupervisor.internal.placement.UnreadableRecords;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the parts that keep the children of a node in step with the cluster. */
public final class CoordinatorAssembly {

    /** A host writes missing records again at each sweep, so a name without a record is free after a few sweeps. */
    private static final int SWEEPS_WITHOUT_RECORD = 3;

    private CoordinatorAssembly() {}

    /**
     * What the {@link NodeParts} need from the rest of a supervisor.
     *
     * @param drain handles a request of another node to drain this one
     * @param undrain handles a request of another node to let this one take children again
     * @param updates sends a request to the coordinator of its child
     * @param atEachSweep must not block
     */
    public record Surroundings(
            Consumer<Consumer<NodeReply>> drain,
            Consumer<Consumer<NodeReply>> undrain,
            Function<NodeRequest.ChildRequest.Update, CompletableFuture<NodeReply>> updates,
            Runnable atEachSweep) {}

    /** Creates the coordinator and the lease of a node, and completes the links. The simulation runs these parts too. */
    public static NodeParts coordinate(
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            TakenNames taken,
            BackLinks links,
            Surroundings surroundings) {
        NodeDirectory directory = context.directory();
        Authority guard = context.guard();
        Threads threads = context.threads();
        Time time = context.time();
        DeclarationWatch declarations =
                new DeclarationWatch(context, types, new SameArguments(types.codec()), surroundings.updates());
        Optional<RecordConversion> conversion = types.codec() instanceof DefaultCodec codec
                ? Optional.of(new RecordConversion(context, host, codec))
                : Optional.empty();

        CoordinatedRecords records = new CoordinatedRecords(context);
        UnsavedStates unsaved = host.newUnsavedStates(context);
        Checks checks = new Checks(
                time,
                directory.partitions().count(),
                () -> links.parts.get().loop().look());
        Arrivals arrivals = new Arrivals(threads);
        Claims claims = new Claims(context, types, records, host, unsaved, arrivals, links::hasMessages);
        Assignments assignments = new Assignments(context, host, claims, checks, arrivals);
        Moves moves = new Moves(context, host, checks, arrivals);
        Coordinator coordinator = new Coordinator(context, types, records, host, claims, taken, assignments, checks);
        ChildDifferences differences = new ChildDifferences(host, directory);
        Auditor auditor = new Auditor(context, differences, checks);
        LostNodes lost = new LostNodes(time, guard);
        PoisonRecords poisonRecords = new PoisonRecords(context.claims(), host.events, lost::nameOf, time);
        DirectPath direct = new DirectPath(context, host, types, records, claims, coordinator, poisonRecords);
        OpenRequests open = new OpenRequests(threads);
        RecordRepair repair = host.newRecordRepair(context);
        ActionRunner runner =
                new ActionRunner(context, host, checks, coordinator, claims, repair, poisonRecords, assignments, moves);
        ReconcileLoop.RecordListener readers = (compared, coordinated, hosted) -> {
            conversion.ifPresent(each -> each.see(compared, coordinated, hosted));
            declarations.see(
                    Stream.concat(coordinated.stream(), hosted.stream()).toList());
        };
        Runnable atEachSweep = () -> {
            declarations.sweep();
            surroundings.atEachSweep().run();
        };
        ReconcileLoop loop = new ReconcileLoop(
                context,
                new ReconcileLoop.Parts(
                        checks,
                        host,
                        new UnreadableRecords(context.upkeep()),
                        lost,
                        taken,
                        auditor,
                        assignments,
                        moves,
                        runner,
                        open,
                        readers,
                        atEachSweep));

        Timer leaseThread = threads.ownThread("lease");
        LeaseKeeper keeper =
                new LeaseKeeper(context, new LeasedChildren(context, host, unsaved, checks, direct), leaseThread);
        OperatorRequests operators = new OperatorRequests(context, directory, host, types, records, coordinator);
        ChildQueries queries =
                new ChildQueries(context, host, types, differences, declarations::answer, links::borrowedEvents);
        RequestHandler requests = new RequestHandler(
                host,
                new ChildRequestHandler(
                        host,
                        coordinator,
                        direct,
                        claims,
                        moves,
                        operators,
                        unsaved,
                        surroundings.drain(),
                        surroundings.undrain(),
                        guard,
                        open),
                queries,
                directory,
                guard,
                assignments,
                checks,
                links::borrow);
        Drain drain = new Drain(context, host, links::hasBorrowed, checks::all);
        SplitMerge merge = new SplitMerge(context, host, unsaved, keeper);
        return links.parts.set(new NodeParts(
                context,
                host,
                checks,
                claims,
                direct,
                assignments,
                auditor,
                lost,
                loop,
                drain,
                queries,
                declarations,
                conversion,
                leaseThread,
                keeper,
                merge,
                requests));
    }

    public static TakenNames takenNames(NodeContext context) {
        return new TakenNames(
                SWEEPS_WITHOUT_RECORD * context.settings().sweepInterval().toMillis(),
                context.directory().partitions()::partitionOf,
                () -> !context.records().isStored());
    }
}
