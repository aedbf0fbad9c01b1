package io.github.distributedsupervisor.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What an address has answered to the first three bytes of a member without TLS.
 *
 * @param from the address of this machine from which it was reached
 * @param answer empty if the connection was closed
 */
public record Greeting(InetSocketAddress address, InetAddress from, String answer) {

    /** The greeting of a member without TLS, and its answer. */
    public static final String PLAIN = "HZC";

    /** The answer of a member with TLS. Hazelcast logs it as the name of an unknown protocol. */
    public static final String TLS = "TLS";

    /** Returns nothing if the address cannot be reached or is silent. */
    public static Optional<Greeting> of(InetSocketAddress address, int timeoutMillis) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(PLAIN.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readNBytes(3), StandardCharsets.US_ASCII);
            return Optional.of(new Greeting(address, socket.getLocalAddress(), answer));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
