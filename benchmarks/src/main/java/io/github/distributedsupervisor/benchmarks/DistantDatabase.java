package io.github.distributedsupervisor.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** A new database behind a proxy on the loopback interface, which counts round trips and adds 1 ms to each. */
final class DistantDatabase implements AutoCloseable {

    private static final long DELAY_NANOS = 1_000_000;

    private final URI server = URI.create(DatabaseServer.current().url().substring("jdbc:".length()));
    private final String name = "d" + UUID.randomUUID().toString().replace("-", "");
    private final ServerSocket entrance = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final LongAdder roundTrips = new LongAdder();

    interface Work {
        void run() throws IOException;
    }

    DistantDatabase() throws IOException {
        SupervisedCarts.database().execute("CREATE DATABASE " + name);
        untilClosed(() -> {
            while (true) {
                connect(entrance.accept());
            }
        });
    }

    /** The option that points a process at this database. */
    String option(boolean throughProxy) {
        return "-Dspring.datasource.url=jdbc:" + server.getScheme() + "://127.0.0.1:"
                + (throughProxy ? entrance.getLocalPort() : server.getPort()) + "/" + name;
    }

    /** The round trips of some work, without those that the idle application makes in the same time. */
    double roundTripsOf(Work work) throws IOException, InterruptedException {
        long idleNanos = TimeUnit.SECONDS.toNanos(4);
        roundTrips.reset();
        TimeUnit.NANOSECONDS.sleep(idleNanos);
        double idle = (double) roundTrips.sumThenReset();
        long began = System.nanoTime();
        work.run();
        return roundTrips.sum() - idle * (System.nanoTime() - began) / idleNanos;
    }

    /** A round trip begins when the client speaks after the server. */
    private void connect(Socket client) throws IOException {
        Socket database = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        AtomicBoolean answered = new AtomicBoolean(true);
        untilClosed(() -> copy(database, client, () -> answered.set(true)));
        untilClosed(() -> copy(client, database, () -> {
            if (answered.getAndSet(false)) {
                roundTrips.increment();
                LockSupport.parkNanos(DELAY_NANOS);
            }
        }));
    }

    private static void copy(Socket from, Socket to, Runnable beforeEachPart) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] part = new byte[1 << 18];
            for (int length = from.getInputStream().read(part);
                    length > 0;
                    length = from.getInputStream().read(part)) {
                beforeEachPart.run();
                to.getOutputStream().write(part, 0, length);
            }
        }
    }

    private static void untilClosed(Work work) {
        new Thread(() -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // the other direction has closed the sockets
                    }
                })
                .start();
    }

    @Override
    public void close() throws IOException {
        entrance.close();
    }
}
