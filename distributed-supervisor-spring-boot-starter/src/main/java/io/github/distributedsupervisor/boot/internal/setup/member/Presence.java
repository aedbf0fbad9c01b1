package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.cluster.Address;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.SimpleDiscoveryNode;
import com.hazelcast.spi.discovery.integration.DiscoveryService;
import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable;
import io.github.distributedsupervisor.internal.cluster.database.StillRows;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.dao.DataAccessException;

/**
 * Keeps the address of one member in the database, and a copy of the others' addresses, from which Hazelcast's threads
 * get their answers. During an outage the copy stays as it is. It is a service and not a strategy of Hazelcast, which
 * would lose the order of the addresses.
 */
final class Presence implements DiscoveryService {

    private static final Logger LOGGER = LogText.logger(Presence.class);
    private static final long READ_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long READ_AT_START_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int ATTEMPTS_AT_START = 3;

    /** Whose addresses Hazelcast gets. */
    enum Search {
        /** A member that finds no cluster founds its own instead of ending. */
        NOBODY,
        /** A start neither waits for a client, nor joins a cluster of clients. */
        NODES,
        /** Only the master of a cluster answers the search for the other side of a partition, and a client can be the master. */
        ALL
    }

    private final MemberTable table;
    private final String host;
    /** False if the others reach this member through a proxy. */
    private final boolean hadAddress;

    private final String address;
    private final @Nullable KnownPeers peers;
    private final Supplier<Search> search;
    private final Consumer<Set<String>> stillMembers;
    private final StillRows stillRows = new StillRows();
    private final Thread thread = DaemonThread.create("distributed-supervisor-discovery", this::keep);

    private volatile List<DiscoveryNode> others = List.of();
    private volatile List<DiscoveryNode> withClients = List.of();
    private volatile boolean ended;
    private boolean announced;
    private boolean failing;
    private final LiveMembers members = new LiveMembers();
    private final LiveMembers clients = new LiveMembers();
    private volatile List<String> running = List.of();

    Presence(
            MemberTable table,
            Address address,
            @Nullable KnownPeers peers,
            Supplier<Search> search,
            Consumer<Set<String>> stillMembers) {
        this.stillMembers = stillMembers;
        this.table = table;
        this.peers = peers;
        this.host = address.getHost();
        this.hadAddress = isOfThisMachine(host);
        this.address = address.getHost() + ":" + address.getPort();
        this.search = search;
    }

    /**
     * Commits the address and reads afterwards, so of two members that start together at least one sees the other. Runs
     * on the thread that creates the member.
     */
    @Override
    public synchronized void start() {
        announced = true;
        for (int attempt = 1; ; attempt++) {
            try {
                table.removeOutdated(address);
                awaitProofs();
                thread.start();
                return;
            } catch (DataAccessException | StoreBusyException e) {
                if (attempt == ATTEMPTS_AT_START) { // members that start together can deadlock in MySQL
                    throw e;
                }
            }
        }
    }

    /** Waits until each recent row was renewed or is overdue, and until its process knows the key of this one. */
    private void awaitProofs() {
        long end = System.nanoTime() + LiveMembers.RENEWED_WITHIN.toNanos();
        while (true) {
            see(renewThenRead());
            if (!(members.anyUnproven() || members.anyUnaware() || clients.anyUnaware())
                    || System.nanoTime() - end > 0) {
                return;
            }
            LockSupport.parkNanos(READ_AT_START_NANOS);
        }
    }

    private void keep() {
        while (!ended) {
            LockSupport.parkNanos(READ_NANOS);
            report(refresh());
        }
        close();
    }

    /** Passes the addresses on without the lock of this object, because the listener takes a lock of Hazelcast. */
    private void report(Set<String> still) {
        try {
            stillMembers.accept(still);
        } catch (RuntimeException | LinkageError e) {
            LOGGER.debug("Cannot remove the members at {}; their heartbeat timeout applies", still, e);
        }
    }

    /** Renews the own row and reads the others. Returns the addresses whose rows stand still. */
    private synchronized Set<String> refresh() {
        if (ended) {
            return Set.of();
        }
        try {
            List<MemberTable.Row> rows = table.renewAndRead().orElseGet(this::renewThenRead);
            see(rows);
            if (failing) {
                LOGGER.info("The database has the address {} of this member again", address);
            }
            failing = false;
            return stillRows.see(rows.stream()
                    .map(row -> new StillRows.Row(row.address(), row.seenAt()))
                    .toList());
        } catch (RuntimeException e) {
            if (!failing) {
                LOGGER.warn(
                        "Cannot renew the address {} in the database, so new members may not find this one: {}",
                        address,
                        e.getMessage());
            }
            failing = true;
            running = List.of();
            // the last read may have come just after a stall, and a partition must heal during an outage too
            withClients = searched(members.running(), clients.running());
            stillRows.interrupt();
            if (peers != null) {
                peers.miss();
            }
            return Set.of();
        }
    }

    private List<MemberTable.Row> renewThenRead() {
        if (!table.announce(address)) {
            members.forget();
            clients.forget();
        }
        return table.others();
    }

    private void see(List<MemberTable.Row> rows) {
        clients.see(rows.stream().filter(MemberTable.Row::isClient).toList());
        List<String> notRenewed =
                members.see(rows.stream().filter(row -> !row.isClient()).toList());
        if (!notRenewed.isEmpty()) {
            LOGGER.warn(
                    "This member does not join those at {}, because they do not renew their addresses in this database."
                            + " Either they have ended, or this database is a copy of theirs. Nodes of two databases never join",
                    notRenewed.stream()
                            .map(each -> each.replaceAll("\\p{Cntrl}", "?"))
                            .toList());
        }
        running = members.runningIds(host);
        if (peers != null) {
            tell(peers, rows);
        }
        others = nodesAt(members.joinable());
        withClients = searched(members.mergeable(), clients.mergeable());
    }

    /** A laptop that changes its network loses the address in the rows of its nodes. They meet over loopback then. */
    private void tell(KnownPeers known, List<MemberTable.Row> rows) {
        List<String> all = Stream.concat(members.running().stream(), clients.running().stream())
                .toList();
        boolean moved = hadAddress && !all.isEmpty() && !isOfThisMachine(host);
        known.see(rows, all, other -> moved && (other.equals(host) || isOfThisMachine(other)));
    }

    private static boolean isOfThisMachine(String host) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<DiscoveryNode> searched(List<String> ofNodes, List<String> ofClients) {
        return nodesAt(Stream.concat(ofNodes.stream(), ofClients.stream()).toList());
    }

    private static List<DiscoveryNode> nodesAt(List<String> addresses) {
        return addresses.stream()
                .map(Presence::parse)
                .filter(Objects::nonNull)
                .<DiscoveryNode>map(SimpleDiscoveryNode::new)
                .toList();
    }

    /** Returns null for a text that is no address. */
    static @Nullable Address parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            return new Address(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        } catch (UnknownHostException | IllegalArgumentException | IndexOutOfBoundsException e) {
            LOGGER.debug("Skipping the address '{}' of a member", text, e);
            return null;
        }
    }

    @Override
    public Iterable<DiscoveryNode> discoverNodes() {
        return switch (search.get()) {
            case NOBODY -> List.of();
            case NODES -> others;
            case ALL -> withClients;
        };
    }

    List<String> running() {
        return running;
    }

    /** The addresses of the other members, as they were read last. */
    List<Address> others() {
        return others.stream().map(DiscoveryNode::getPrivateAddress).toList();
    }

    @Override
    public Map<String, String> discoverLocalMetadata() {
        return Map.of();
    }

    /** May be called on a thread of Hazelcast, so the own thread deletes the row. */
    @Override
    public void destroy() {
        ended = true;
        LockSupport.unpark(thread);
    }

    /** Returns when the row is deleted, or when that has failed. Idempotent. */
    synchronized void close() {
        destroy();
        try {
            if (announced) {
                announced = false;
                table.withdraw();
            }
        } catch (DataAccessException | StoreBusyException e) {
            LOGGER.debug("Cannot delete the address {}; it expires", address, e);
        }
    }
}
