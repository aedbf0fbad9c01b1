package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Explains that this machine does not have the address that is configured for Hazelcast. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class UnknownAddressFailureAnalyzer implements FailureAnalyzer {

    private static final String PROPERTY = "distributed-supervisor.cluster.interface";

    private final @Nullable Environment environment;

    UnknownAddressFailureAnalyzer(@Nullable Environment environment) {
        this.environment = environment;
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        String address = environment == null ? null : environment.getProperty(PROPERTY);
        for (Throwable each = failure; address != null && each != null; each = each.getCause()) {
            String message = each.getMessage();
            if (message != null
                    && message.startsWith("Hazelcast CANNOT start")
                    && message.contains("network interface")) {
                return new FailureAnalysis(
                        PROPERTY + " is '" + address + "', but this machine has no such address. It has " + addresses()
                                + ".",
                        "Set the property to one of these addresses, or to a pattern such as 10.0.*.*. With a database,"
                                + " remove it to let the node choose.",
                        each);
            }
        }
        return null;
    }

    private static List<String> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .filter(address -> !address.contains(":"))
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }
}
