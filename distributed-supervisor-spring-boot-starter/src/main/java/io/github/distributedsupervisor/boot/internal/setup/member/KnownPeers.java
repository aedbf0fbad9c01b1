package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.cluster.Address;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable.Row;
import io.github.distributedsupervisor.internal.transport.Peers;
import io.github.distributedsupervisor.internal.transport.ProcessKey;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * Has the generated key of this process, and decides from the rows of {@code supervisor_member} whom its member accepts,
 * and to whom it connects. One thread passes it the rows, and any thread may ask.
 */
public final class KnownPeers implements Peers {

    /** A minute of reads. A row can be missing for a moment, for example after a failover of the database. */
    static final int READS_WITHOUT_ROW = 60;

    /** After this many failed reads, the address of a node without TLS may belong to a stranger. */
    static final int FAILED_READS = 20;

    private final ProcessKey own = ProcessKey.generate();

    /** For each key, how many reads in a row have lacked it. */
    private volatile Map<String, Integer> keys = Map.of();

    private volatile Set<Address> plain = Set.of();
    private volatile Set<Address> toConnect = Set.of();
    private int failedReads;

    /**
     * Notes a successful read. A key counts even if its row is not renewed, because both sides must know each other. So a
     * node on a copy of the database trusts the original nodes in vain.
     *
     * @param rows youngest first
     * @param running the addresses whose rows are being renewed
     * @param overLoopback whether a host is this machine, and cannot be reached at the address in its row
     */
    void see(List<Row> rows, List<String> running, Predicate<String> overLoopback) {
        Map<String, Integer> known = new HashMap<>();
        keys.forEach((key, reads) -> known.put(key, reads + 1));
        known.values().removeIf(reads -> reads >= READS_WITHOUT_ROW);
        Set<String> addresses = new HashSet<>();
        Set<Address> withoutTls = new HashSet<>();
        Set<Address> wanted = new HashSet<>();
        for (Row row : rows) {
            String key = row.key();
            if (key != null) {
                known.put(key, 0);
            }
            // only the latest process at an address still listens there
            boolean listens = addresses.add(row.address()) && row.age().compareTo(LiveMembers.EXPIRES_AFTER) < 0;
            Address address = listens ? Presence.parse(row.address()) : null;
            if (address != null && key == null) {
                withoutTls.add(address);
                if (running.contains(row.address())) {
                    wanted.add(address); // its own connections are refused
                }
            } else if (address != null && running.contains(row.address()) && overLoopback.test(address.getHost())) {
                wanted.add(new Address(InetAddress.getLoopbackAddress(), address.getPort()));
            }
        }
        keys = known;
        plain = withoutTls;
        toConnect = wanted;
        failedReads = 0;
    }

    /** Notes a failed read. The keys stay, so that the nodes can reconnect during an outage of the database. */
    void miss() {
        if (++failedReads >= FAILED_READS) {
            plain = Set.of();
            toConnect = Set.of();
        }
    }

    /** Returns the hash of the key of this process. */
    public String key() {
        return own.id();
    }

    public SSLContext context() {
        return own.context(this::trusts);
    }

    boolean trusts(String key) {
        return key.equals(own.id()) || keys.containsKey(key);
    }

    @Override
    public Set<Address> plain() {
        return plain;
    }

    @Override
    public Set<Address> toConnect() {
        return toConnect;
    }
}
