package io.github.distributedsupervisor.boot.internal.member;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Finds the address that {@code cluster.interface: auto} stands for. */
public final class PrivateAddress {

    private static final String IS_AUTO = "distributed-supervisor.cluster.interface is 'auto', but ";
    private static final String NAME_IT = "Set the property to the address at which the other nodes reach this one, or"
            + " to a pattern such as 10.0.*.*. Remove it to use this machine only.";

    private PrivateAddress() {}

    /** Returns the only private address of this machine for {@code auto}, and any other value as it is. */
    public static String resolve(String networkInterface) {
        return networkInterface.strip().equalsIgnoreCase("auto") ? onlyOneOf(ofThisMachine()) : networkInterface;
    }

    public static String onlyOneOf(List<InetAddress> addresses) {
        List<String> found =
                texts(addresses.stream().filter(PrivateAddress::isPrivate).toList());
        if (found.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    IS_AUTO + "this machine has no private IPv4 address. It has " + texts(addresses) + ".", NAME_IT);
        }
        if (found.size() > 1) {
            throw new InvalidSupervisorSetupException(
                    IS_AUTO + "this machine has several private addresses: " + found + ".", NAME_IT);
        }
        return found.get(0);
    }

    /** Includes 100.64.0.0/10, from which some clouds take the addresses of pods. */
    private static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address instanceof Inet4Address
                && (address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xC0) == 64));
    }

    private static List<String> texts(List<InetAddress> addresses) {
        return addresses.stream()
                .map(InetAddress::getHostAddress)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<InetAddress> ofThisMachine() {
        try {
            List<InetAddress> addresses = new ArrayList<>();
            for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (each.isUp() && !each.isLoopback()) {
                    addresses.addAll(Collections.list(each.getInetAddresses()));
                }
            }
            return addresses;
        } catch (SocketException e) {
            throw new InvalidSupervisorSetupException(
                    IS_AUTO + "the addresses of this machine cannot be read: " + e.getMessage(), NAME_IT, e);
        }
    }
}
