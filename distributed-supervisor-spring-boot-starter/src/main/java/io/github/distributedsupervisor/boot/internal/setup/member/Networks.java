package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks the operating system for the addresses and routes of this machine. Sends nothing to any of them. */
final class Networks {

    /** The interfaces by which a machine reaches its own containers and virtual machines. */
    private static final Pattern TO_GUESTS =
            Pattern.compile("(docker|podman|cni|virbr|vmnet|vboxnet|lxcbr|lxdbr).*|br-\\p{XDigit}{12}|bridge1\\d\\d");

    /** Addresses that are reserved for documentation, so only a default route leads there. */
    private static final List<String> NOWHERE = List.of("198.51.100.1", "2001:db8::1");

    private static final Pattern AUTHORITY = Pattern.compile("^[^?;]*?//([^/?;]*)");
    private static final Pattern HOST = Pattern.compile("(?:.*@)?(\\[[\\p{XDigit}:.]+]|[\\w.-]+)(?::\\d+)?");
    private static final int ANY_PORT = 9;

    private Networks() {}

    /** Takes the JDBC URL of the database, which is empty if there is none. */
    static AddressRules.Facts facts(String url) {
        return new AddressRules.Facts(addresses(), routesTo(hostsOf(url)), routesTo(NOWHERE));
    }

    static List<String> hostsOf(String url) {
        Matcher authority = AUTHORITY.matcher(url);
        return !authority.find()
                ? List.of()
                : Stream.of(authority.group(1).split(",", -1))
                        .map(HOST::matcher)
                        .filter(Matcher::matches)
                        .map(host -> host.group(1))
                        .toList();
    }

    /** Leaves out the name of the interface, which Java appends to an IPv6 address. */
    static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    private static List<InetAddress> addresses() {
        try {
            List<InetAddress> addresses = new ArrayList<>();
            for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (each.isUp()
                        && !each.isLoopback()
                        && !TO_GUESTS.matcher(each.getName()).matches()) {
                    addresses.addAll(Collections.list(each.getInetAddresses()));
                }
            }
            addresses.removeIf(InetAddress::isLinkLocalAddress);
            return addresses;
        } catch (SocketException e) {
            throw new InvalidSupervisorSetupException(
                    "This node cannot read the addresses of its machine: " + e.getMessage(),
                    "Set distributed-supervisor.cluster.interface to the address at which the other nodes reach it.",
                    e);
        }
    }

    private static List<InetAddress> routesTo(List<String> hosts) {
        return hosts.stream()
                .flatMap(Networks::resolve)
                .flatMap(Networks::routeTo)
                .toList();
    }

    private static Stream<InetAddress> resolve(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return Stream.empty(); // a driver may understand names that DNS does not
        }
    }

    /** Connecting a datagram socket only chooses its route. */
    private static Stream<InetAddress> routeTo(InetAddress target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(target, ANY_PORT));
            return Stream.of(socket.getLocalAddress());
        } catch (SocketException | UncheckedIOException | UnsupportedOperationException e) {
            return Stream.empty();
        }
    }
}
