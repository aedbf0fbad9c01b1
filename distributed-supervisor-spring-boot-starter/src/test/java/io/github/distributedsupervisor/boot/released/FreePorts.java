package io.github.distributedsupervisor.boot.released;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/** A node looks for old members at ten ports, and none of them may belong to another program. */
final class FreePorts {

    private FreePorts() {}

    /** Returns the first of them. */
    static int ten() {
        return IntStream.generate(FixtureWriter::somePort)
                .limit(100)
                .filter(first -> IntStream.range(first, first + 10).allMatch(FreePorts::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
