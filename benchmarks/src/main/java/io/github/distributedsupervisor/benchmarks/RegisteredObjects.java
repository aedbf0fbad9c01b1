package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Objects that each of two processes registers with this library. */
final class RegisteredObjects implements Contestant {

    private final SupervisorContestant node = SupervisorContestant.inMemory();
    private final DistributedSupervisor supervisor = node.supervisor();

    /** What a connection offers. */
    public interface Socket {
        CompletableFuture<Quote> send(Quote quote);
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        node.awaitNodes(nodes);
        start(namesIn(Loopback.isFirst()));
    }

    private static List<String> namesIn(boolean first) {
        return IntStream.range(0, OBJECTS)
                .mapToObj(i -> "socket:" + (first ? "first/" : "second/") + i)
                .toList();
    }

    @Override
    public LongFunction<CompletionStage<?>> calls(boolean remote) {
        List<Socket> sockets = namesIn(Loopback.isFirst() != remote).stream()
                .map(name -> supervisor.child(name, Socket.class))
                .toList();
        return number -> sockets.get((int) (number % OBJECTS)).send(Quote.any(number));
    }

    @Override
    public void start(List<String> names) {
        names.forEach(name -> supervisor.register(name, Socket.class, CompletableFuture::completedFuture));
    }
}
