package io.github.distributedsupervisor;

import com.hazelcast.config.Config;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands before the port of a member. Passes the bytes on in pieces of random sizes, and remembers them. */
final class WireTap implements AutoCloseable {

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<ByteArrayOutputStream> streams = new CopyOnWriteArrayList<>();

    /** Changes the configuration, so that other members connect to this tap. */
    WireTap(Config member, long seed) throws IOException {
        member.getNetworkConfig().setPortAutoIncrement(false).setPublicAddress("127.0.0.1:" + port.getLocalPort());
        int target = member.getNetworkConfig().getPort();
        Random seeds = new Random(seed);
        inBackground(() -> {
            while (true) {
                Socket outside = port.accept();
                sockets.add(outside);
                Socket inside = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.add(inside);
                copy(outside, inside, new Random(seeds.nextLong()));
                copy(inside, outside, new Random(seeds.nextLong()));
            }
        });
    }

    private void copy(Socket from, Socket to, Random random) throws IOException {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        streams.add(seen);
        to.setTcpNoDelay(true);
        inBackground(() -> {
            byte[] piece = new byte[1 << 16];
            try (to) {
                int size;
                while ((size = from.getInputStream().read(piece, 0, 1 + random.nextInt(1 << random.nextInt(17)))) > 0) {
                    seen.write(piece, 0, size);
                    to.getOutputStream().write(piece, 0, size);
                }
            }
        });
    }

    boolean hasSeen(String text) {
        return streams.stream()
                .anyMatch(seen -> seen.toString(StandardCharsets.ISO_8859_1).contains(text));
    }

    long bytes() {
        return streams.stream().mapToLong(ByteArrayOutputStream::size).sum();
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // a socket was closed, which ends the work
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
