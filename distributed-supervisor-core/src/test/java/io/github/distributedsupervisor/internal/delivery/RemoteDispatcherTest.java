package io.github.distributedsupervisor.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A listener with a rate of one each second, one hanging method, and one other node. */
class RemoteDispatcherTest implements RemoteDispatcher.Nodes, RemoteDispatcher.Reader, Time {

    private static final long SECOND = 1_000_000_000;

    @SuppressWarnings("NullAway") // no method enters
    private final RunningMethods methods = new RunningMethods(null);

    private long now;
    private NodeReply toLoans = NodeReply.RETRY;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatCannotHelpGetsLittleOfTheRateUntilItCan(boolean isUnfit) {
        RemoteDispatcher dispatcher =
                new RemoteDispatcher("mail:events", 1, 4, SECOND, this, this, timerWithoutAlarms(), this);
        toLoans = isUnfit ? NodeReply.text(0, ListenerCall.Result.UNFIT.name()) : NodeReply.RETRY;

        assertThat(lentOf(100, dispatcher)).isBetween(1, 10);

        toLoans = NodeReply.text(0, ListenerCall.Result.FINISHED.name());
        assertThat(lentOf(100, dispatcher)).isGreaterThan(60);
    }

    private int lentOf(int attempts, RemoteDispatcher dispatcher) {
        EventReads.Event event =
                new EventReads.Event(new StoredMessage(1, "mail:events", 0, new byte[0], null), 1, false);
        int lent = 0;
        for (int i = 0; i < attempts; i++) {
            now += SECOND;
            dispatcher.look(methods, true);
            String node = dispatcher.idlest(1);
            if (node != null) {
                dispatcher.lend(node, List.of(event), false, result -> {});
                lent++;
            }
        }
        return lent;
    }

    private static Timer timerWithoutAlarms() {
        ScheduledThreadPoolExecutor direct = new ScheduledThreadPoolExecutor(0) {
            @Override
            public void execute(Runnable action) {
                action.run();
            }
        };
        direct.shutdown();
        return new Timer(direct);
    }

    @Override
    public RemoteDispatcher.View view(String type) {
        return new RemoteDispatcher.View(Set.of("other"), Set.of("other"), true);
    }

    @Override
    public CompletableFuture<NodeReply> send(String node, LoanRequest request) {
        return CompletableFuture.completedFuture(
                request instanceof LoanRequest.Lend ? toLoans : NodeReply.collected(Map.of()));
    }

    @Override
    public void change(Runnable change) {
        change.run();
    }

    @Override
    public Runnable inherit(long id, long key) {
        throw new AssertionError("nothing was lent before");
    }

    @Override
    public void suspect(Set<Long> ids) {
        throw new AssertionError("no node is lost");
    }

    @Override
    public long epochMillis() {
        return millis();
    }

    @Override
    public long nanos() {
        return now;
    }
}
