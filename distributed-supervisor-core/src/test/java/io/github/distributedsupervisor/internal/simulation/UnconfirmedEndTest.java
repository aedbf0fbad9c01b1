package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.calls.Finder;
import io.github.distributedsupervisor.internal.calls.RegistryWhereabouts;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A node that the list of active nodes does not name gets no confirmation for the receipts of an ended child. */
class UnconfirmedEndTest {

    private static final String NAME = "ended";

    private final Simulation simulation = new Simulation(1, Set.of(), false);
    private final SimulatedNode node =
            LeaseRequestTest.startNodes(simulation, 1).get(0);
    private final ChildRecord tombstone = tombstoneWithReceipts();
    private final CompletableFuture<@Nullable Void> leaseRound = new CompletableFuture<>();

    /** Its channel searches again only after the search has ended. Until then, all messages to that name wait. */
    @Test
    void searchEndsAfterTenSecondsAndCanBeginAgain() {

        CompletableFuture<Finder.Result> first = search();
        pass(9_000);
        assertThat(first).isNotDone();
        pass(2_000);

        assertThat(first)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(TimeoutException.class);

        leaseRound.complete(null);
        CompletableFuture<Finder.Result> second = search();
        pass(1_000);
        assertThat(second).isCompletedWithValueMatching(found -> Arrays.equals(found.remains(), tombstone.state()));
    }

    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    private ChildRecord tombstoneWithReceipts() {
        long now = node.directory().epochMillis();
        StoredSpec spec = new StoredSpec("account", NAME, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, node.id(), UUID.randomUUID(), now)
                .checkpointed(ReceiptFrame.around(new byte[0], Integer.BYTES, now + 600_000)
                        .array())
                .removed(null, now);
    }

    private CompletableFuture<Finder.Result> search() {
        RegistryWhereabouts whereabouts = new RegistryWhereabouts(
                node.directory(),
                records(),
                node.host(),
                new ChildTypes(Map.of(), Map.of(), Account.CODEC, SizeLimits.NONE, RestartIntensity.DEFAULT),
                () -> false,
                () -> leaseRound,
                (name, creates) -> CompletableFuture.completedFuture(NodeReply.NONE),
                node.parts().direct()::wake,
                ShortLeases.NONE,
                node.threads().timer(),
                AccountProcess.RULES.contexts().tenants(),
                Runnable::run);
        return Finder.find(whereabouts, NAME, false);
    }

    /** The record of each name is the tombstone, which is final after the round of the lease. */
    private RecordLookup records() {
        InvocationHandler answers =
                (proxy, method, arguments) -> method.getName().equals("whenFinal")
                        ? leaseRound.thenApply(confirmed -> true)
                        : CompletableFuture.completedFuture(tombstone);
        return (RecordLookup)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RecordLookup.class}, answers);
    }

    private void pass(long millis) {
        simulation.runUntil(simulation.now() + millis);
    }
}
