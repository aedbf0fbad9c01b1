package io.github.distributedsupervisor.boot.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Passes connections on to the database of a test, and breaks them when told to. New connections always work. */
public final class Relay implements AutoCloseable {

    private final String url;
    private final URI database;
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
    private final Set<Socket> unaware = ConcurrentHashMap.newKeySet();
    private volatile Duration loginTime = Duration.ZERO;
    private volatile Duration latency = Duration.ZERO;
    private final AtomicInteger roundTrips = new AtomicInteger();

    /** @param url a JDBC URL with a host and a port */
    public Relay(String url) throws IOException {
        this.url = url;
        this.database = URI.create(url.substring("jdbc:".length()));
        threads.execute(this::accept);
    }

    public String url() {
        return url.replace(database.getAuthority(), "127.0.0.1:" + server.getLocalPort());
    }

    public int roundTrips() {
        return roundTrips.get();
    }

    /** New connections get their first answer only after this time. */
    void delayLogins(Duration time) {
        loginTime = time;
    }

    /** Each round trip takes this much longer. */
    public void delay(Duration time) {
        latency = time;
    }

    /** Closes the open connections. */
    void cut() {
        sockets.forEach(this::end);
    }

    /** The open connections stay open, but nothing arrives any more. */
    void silence() {
        silent.addAll(sockets);
    }

    /** Silences the open connections so that their clients do not even learn when the server ends them. */
    public void failOver(boolean endsSessions) {
        Set<Socket> open = Set.copyOf(sockets);
        silent.addAll(open);
        open.stream()
                .filter(each -> each.getLocalPort() == server.getLocalPort())
                .forEach(unaware::add);
        if (endsSessions) {
            open.stream().filter(each -> !unaware.contains(each)).forEach(this::end);
        }
    }

    /** Ends the silent connections, as the operating system does at last. */
    public void endSilentConnections() {
        silent.forEach(this::end);
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket client = server.accept();
                sockets.add(client);
                Socket target;
                try {
                    target = new Socket(database.getHost(), database.getPort());
                } catch (IOException restarting) {
                    end(client);
                    continue;
                }
                sockets.add(target);
                AtomicBoolean asked = new AtomicBoolean();
                threads.execute(() -> copy(client, target, () -> {
                    if (!asked.getAndSet(true)) {
                        roundTrips.incrementAndGet();
                        LockSupport.parkNanos(latency.toNanos());
                    }
                }));
                threads.execute(() -> {
                    long end = System.nanoTime() + loginTime.toNanos();
                    while (System.nanoTime() < end) {
                        LockSupport.parkNanos(end - System.nanoTime());
                    }
                    copy(target, client, () -> asked.set(false));
                });
            }
        } catch (IOException closed) {
            cut();
        }
    }

    private void copy(Socket from, Socket to, Runnable beforeEachPart) {
        byte[] buffer = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            for (int size = from.getInputStream().read(buffer);
                    size >= 0;
                    size = from.getInputStream().read(buffer)) {
                if (!silent.contains(from)) {
                    beforeEachPart.run();
                    to.getOutputStream().write(buffer, 0, size);
                }
            }
        } catch (IOException broken) {
            // the other side is ended below
        } finally {
            end(from);
            if (!unaware.contains(to)) {
                end(to);
            }
        }
    }

    private void end(Socket socket) {
        try {
            sockets.remove(socket);
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
        threads.shutdownNow();
    }
}
