package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the address at which the other nodes reach this one. The first rule that fits applies:
 *
 * <ol>
 *   <li>The address that leads to the database, because the other nodes are in that network too.
 *   <li>The only address, as in a container whose database is behind a proxy on localhost. IPv6 counts only where there
 *       is no IPv4.
 *   <li>The address of the default route, as on a laptop with a VPN.
 *   <li>Several addresses remain, so the start fails.
 * </ol>
 */
final class AddressRules {

    private static final String PROPERTY = "distributed-supervisor.cluster.interface";
    private static final String NAME_IT = "Set " + PROPERTY + " to the address at which the other nodes reach this one,"
            + " or to a pattern such as 10.0.*.*. For this machine only, set it to 127.0.0.1.";

    private AddressRules() {}

    /**
     * The networks of a machine.
     *
     * @param addresses those that another machine might reach
     * @param toDatabase the addresses from which it reaches the hosts of the database
     * @param byDefault the addresses of its default routes
     */
    record Facts(List<InetAddress> addresses, List<InetAddress> toDatabase, List<InetAddress> byDefault) {}

    /**
     * An address of this machine.
     *
     * @param reason completes the word "because"
     */
    record Choice(InetAddress address, String reason) {}

    /** Chooses among all addresses. A machine without a network gets loopback. */
    static Choice any(Facts facts) {
        return among(facts)
                .orElseGet(() -> new Choice(InetAddress.getLoopbackAddress(), "this machine has no network"));
    }

    /** Chooses among the private addresses, as {@code cluster.interface: auto} does. A default route decides nothing. */
    static Choice onlyPrivate(Facts facts) {
        List<InetAddress> toDatabase = facts.toDatabase().stream()
                .filter(address -> !facts.byDefault().contains(address))
                .toList();
        return among(new Facts(
                        facts.addresses().stream()
                                .filter(AddressRules::isPrivate)
                                .toList(),
                        toDatabase,
                        List.of()))
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "This node cannot choose its address, because this machine has no private address. It has "
                                + texts(facts.addresses()) + ".",
                        NAME_IT));
    }

    private static Optional<Choice> among(Facts facts) {
        List<InetAddress> addresses = facts.addresses();
        Optional<InetAddress> toDatabase =
                facts.toDatabase().stream().filter(addresses::contains).findFirst();
        if (toDatabase.isPresent() || addresses.isEmpty()) {
            return toDatabase.map(address -> new Choice(address, "it leads to the database"));
        }
        List<InetAddress> version4 =
                addresses.stream().filter(Inet4Address.class::isInstance).toList();
        List<InetAddress> left = version4.isEmpty() ? addresses : version4;
        if (texts(left).size() == 1) {
            return Optional.of(new Choice(left.get(0), "it is the only one"));
        }
        InetAddress byDefault = facts.byDefault().stream()
                .filter(left::contains)
                .findFirst()
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "This node cannot choose its address, because this machine has several addresses, and nothing"
                                + " shows which of them the other nodes reach: " + texts(left) + ".",
                        NAME_IT));
        return Optional.of(new Choice(byDefault, "it has the default route among " + texts(left)));
    }

    /** Includes 100.64.0.0/10, from which some clouds take the addresses of pods, and fc00::/7. */
    private static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address instanceof Inet4Address
                ? address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xC0) == 64)
                : (bytes[0] & 0xFE) == 0xFC;
    }

    private static List<String> texts(List<InetAddress> addresses) {
        return addresses.stream().map(Networks::text).distinct().sorted().toList();
    }
}
