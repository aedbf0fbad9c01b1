package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The nodes that take part, as one node knows them. Two nodes with the same digest know the same nodes, the same
 * state of each, and the same number of nodes for a majority. So they can name nodes by their positions.
 *
 * @param nodes the ids, in the same order on all nodes
 */
public record Roster(List<String> nodes, UUID digest) {

    private static final int RADIX = 32;

    static Roster of(List<Announcement> announcements, Electorate electorate) {
        Map<String, Announcement> sorted = new TreeMap<>();
        announcements.forEach(each -> sorted.put(each.node(), each));
        StringBuilder text = new StringBuilder()
                .append(electorate.size())
                .append(new TreeSet<>(electorate.departed().keySet()));
        sorted.forEach((node, each) -> text.append(node).append(each.version()).append(each.state()));
        return new Roster(
                List.copyOf(sorted.keySet()),
                UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** The node that relays the lease requests of the others. */
    public String relay() {
        return nodes.get(0);
    }

    /** Writes some of the nodes as a text with one bit for each node. Leaves out unknown nodes. */
    public String encode(Set<String> some) {
        BigInteger bits = BigInteger.ZERO;
        for (int i = 0; i < nodes.size(); i++) {
            bits = some.contains(nodes.get(i)) ? bits.setBit(i) : bits;
        }
        return bits.toString(RADIX);
    }

    /** Reads the nodes of {@link #encode}, except for the given one. */
    public List<String> decode(String text, String except) {
        BigInteger bits = new BigInteger(text, RADIX);
        return IntStream.range(0, nodes.size())
                .filter(bits::testBit)
                .mapToObj(nodes::get)
                .filter(node -> !node.equals(except))
                .toList();
    }
}
