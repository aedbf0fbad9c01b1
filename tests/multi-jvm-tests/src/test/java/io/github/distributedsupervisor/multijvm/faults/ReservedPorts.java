package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Clusters of jobs that run at once may share the machine's loopback address. Each takes a block of ports, and keeps
 * the others out of it by listening on its last one. Other tests use lower ports, and outgoing connections higher ones.
 */
final class ReservedPorts implements AutoCloseable {

    private static final int BLOCK = 10;
    private static final int FROM = 31_000;
    private static final int TO = 32_000;

    private final ServerSocket last;

    private ReservedPorts(ServerSocket last) {
        this.last = last;
    }

    static ReservedPorts take() throws IOException {
        for (int port = FROM + BLOCK - 1; ; port += BLOCK) {
            try {
                return new ReservedPorts(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
            } catch (BindException e) {
                if (port + BLOCK >= TO) {
                    throw e;
                }
            }
        }
    }

    int ofNode(int index) {
        if (index >= BLOCK - 1) {
            throw new IllegalArgumentException("a block has no port for node " + index);
        }
        return last.getLocalPort() - BLOCK + 1 + index;
    }

    @Override
    public void close() throws IOException {
        last.close();
    }
}
