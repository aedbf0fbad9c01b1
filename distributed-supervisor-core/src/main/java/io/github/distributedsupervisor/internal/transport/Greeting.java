package io.github.distributedsupervisor.internal.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Asks an address what it answers to the first three bytes of a member without TLS.
 */
public final class Greeting {

    /** The greeting of a member without TLS, and its answer. */
    private static final String PLAIN = "HZC";

    /** The answer of a member with TLS. Hazelcast logs it as the name of an unknown protocol. */
    public static final String TLS = "TLS";

    private Greeting() {}

    /** The answer is empty if the connection was closed. There is none if the address cannot be reached or is silent. */
    public static Optional<String> answerOf(InetSocketAddress address, int timeoutMillis) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(PLAIN.getBytes(StandardCharsets.US_ASCII));
            return Optional.of(new String(socket.getInputStream().readNBytes(3), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
