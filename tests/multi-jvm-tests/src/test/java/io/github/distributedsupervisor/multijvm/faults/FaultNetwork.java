package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * A separate network for the nodes of one cluster. Each node has its own network namespace. Virtual cables connect them
 * to a switch in another namespace, so the networks of the machine are not affected.
 */
final class FaultNetwork implements AutoCloseable {

    static final String DATABASE_ADDRESS = "10.231.77.254";

    private static final String DATABASE_PORT = "database";
    private static final String INTERFACE = "eth0";
    private static final String NARROW = "1mbit";

    private final String prefix = "dsf" + ProcessHandle.current().pid();
    private final String switchName = prefix + "-switch";
    private final int size;
    private final boolean[][] cut;
    private final boolean[] withoutDatabase;
    private final Thread removal = new Thread(this::remove, "network removal");
    private @Nullable String databaseNamespace;
    private double loss;
    private boolean shaped;
    private boolean oneMachine;

    private FaultNetwork(int size) {
        this.size = size;
        this.cut = new boolean[size][size];
        this.withoutDatabase = new boolean[size];
    }

    /** Creates the network. If that is not possible, skips the test, or fails if {@code CI=true} is set. */
    static FaultNetwork create(int size) throws IOException, InterruptedException {
        FaultNetwork network = new FaultNetwork(size);
        String problem = network.problem();
        if (problem != null) {
            missing("no network namespaces (root, iproute2 and iptables are needed): " + problem);
        }
        Runtime.getRuntime().addShutdownHook(network.removal);
        try {
            network.build();
        } catch (IOException | RuntimeException e) {
            network.close();
            throw e;
        }
        return network;
    }

    /** Skips the test because it lacks something, or fails if {@code CI=true} is set. */
    static void missing(String message) {
        if ("true".equals(System.getenv("CI"))) {
            throw new IllegalStateException(message);
        }
        System.out.println("SKIPPED, " + message);
        Assumptions.abort(message);
    }

    private String problem() throws InterruptedException {
        try {
            run("ip netns add " + switchName);
            run("ip netns exec " + switchName + " iptables -w -L INPUT");
            return null;
        } catch (IOException | IllegalStateException e) {
            remove();
            return e.getMessage();
        }
    }

    private void build() throws IOException, InterruptedException {
        run("ip -n " + switchName + " link add bridge0 type bridge");
        run("ip -n " + switchName + " link set bridge0 up");
        for (int i = 0; i < size; i++) {
            String node = namespace(i);
            run("ip netns add " + node);
            run("ip -n " + node + " link set lo up");
            connect(node, "port" + i, address(i));
        }
    }

    private void connect(String namespace, String port, String address) throws IOException, InterruptedException {
        run("ip -n " + switchName + " link add " + port + " type veth peer name " + INTERFACE + " netns " + namespace);
        run("ip -n " + switchName + " link set " + port + " master bridge0");
        run("ip -n " + switchName + " link set " + port + " up");
        run("ip -n " + namespace + " address add " + address + "/24 dev " + INTERFACE);
        run("ip -n " + namespace + " link set " + INTERFACE + " up");
    }

    /** Lets all nodes reach the namespace of a database, also during a split. That namespace outlives this network. */
    void connectDatabase(String namespace) throws IOException, InterruptedException {
        databaseNamespace = namespace;
        connect(namespace, DATABASE_PORT, DATABASE_ADDRESS);
    }

    String address(int node) {
        return "10.231.77." + (node + 1);
    }

    List<String> addresses() {
        return IntStream.range(0, size).mapToObj(this::address).toList();
    }

    /** The prefix that runs a command in the namespace of a node, without another process in between. */
    List<String> commandPrefix(int node) {
        return List.of("ip", "netns", "exec", namespace(oneMachine ? 0 : node));
    }

    /** From now on, all nodes are launched in the namespace of the first. */
    void useOneMachine() {
        oneMachine = true;
    }

    void runOn(int node, String command) throws IOException, InterruptedException {
        run("ip netns exec " + namespace(node) + " " + command);
    }

    /** Gives a node another network, which leads nowhere. */
    void addInterface(int node, String name, String address) throws IOException, InterruptedException {
        runOn(node, "ip link add " + name + " type veth peer name end-" + name);
        runOn(node, "ip address add " + address + " dev " + name);
        runOn(node, "ip link set " + name + " up");
        runOn(node, "ip link set end-" + name + " up");
    }

    /** Lets a node reach the ports of PostgreSQL and MySQL on localhost, as a sidecar does. */
    void proxyDatabase(int node) throws IOException, InterruptedException {
        run("ip netns exec " + namespace(node) + " tee /proc/sys/net/ipv4/conf/all/route_localnet", "1");
        for (int port : List.of(5432, 3306)) {
            runOn(
                    node,
                    "iptables -w -t nat -A OUTPUT -d 127.0.0.1 -p tcp --dport " + port + " -j DNAT --to-destination "
                            + DATABASE_ADDRESS);
        }
        runOn(node, "iptables -w -t nat -A POSTROUTING -o " + INTERFACE + " -j SNAT --to-source " + address(node));
    }

    /** Replaces the addresses of all nodes with those of IPv6, and returns the database's, as a URL has it. */
    String useOnlyIpv6() throws IOException, InterruptedException {
        for (int i = 0; i < size; i++) {
            runOn(i, "ip -4 address flush dev " + INTERFACE);
            runOn(i, "ip address add fd77::" + (i + 1) + "/64 dev " + INTERFACE + " nodad");
        }
        run("ip -n " + databaseNamespace + " address add fd77::fe/64 dev " + INTERFACE + " nodad");
        return "[fd77::fe]";
    }

    private String namespace(int node) {
        return prefix + "-" + node;
    }

    /** Cuts a group off from all other nodes, in both directions. */
    void split(Integer... group) throws IOException, InterruptedException {
        List<Integer> inside = Arrays.asList(group);
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                cut[from][to] = inside.contains(from) != inside.contains(to);
            }
        }
        apply();
    }

    /** Drops all packets from one node to another, but none in the other direction. */
    void cutOneWay(int from, int to) throws IOException, InterruptedException {
        cut[from][to] = true;
        apply();
    }

    /** Drops all packets between a node and these others. The remaining nodes still reach both sides. */
    void cutBetween(int node, List<Integer> others) throws IOException, InterruptedException {
        for (int other : others) {
            cut[node][other] = true;
            cut[other][node] = true;
        }
        applyTo(node);
        for (int other : others) {
            applyTo(other);
        }
    }

    /** Drops all packets between these nodes and the database. */
    void cutOffDatabase(int... nodes) throws IOException, InterruptedException {
        for (int node : nodes) {
            withoutDatabase[node] = true;
        }
        apply();
    }

    /** Lets a node neither accept nor refuse new connections. */
    void ignoreNewConnections(int node) throws IOException, InterruptedException {
        run("ip netns exec " + namespace(node) + " iptables -w -A INPUT -p tcp --syn -j DROP");
    }

    /** Takes the address of a node off the network. */
    void unplug(int node) throws IOException, InterruptedException {
        run("ip -n " + switchName + " link set port" + node + " down");
    }

    void plugIn(int node) throws IOException, InterruptedException {
        run("ip -n " + switchName + " link set port" + node + " up");
    }

    /** Drops all packets of the open connections to the database, in both directions. New connections work. */
    void silenceDatabaseConnections() throws IOException, InterruptedException {
        String inside = "ip netns exec " + databaseNamespace;
        String rules = run(inside + " ss -Htn state established src " + DATABASE_ADDRESS, "")
                .lines()
                .map(line -> line.replaceFirst(
                        ".* (\\S+):(\\d+) *$",
                        "-A INPUT -p tcp -s $1 --sport $2 -j DROP\n-A OUTPUT -p tcp -d $1 --dport $2 -j DROP\n"))
                .collect(Collectors.joining());
        if (rules.isEmpty()) {
            throw new IllegalStateException("the database has no connections");
        }
        run(inside + " iptables-restore -w", "*filter\n" + rules + "COMMIT\n");
    }

    /** Leads new connections to another port of the database's namespace. Open connections stay where they are. */
    void redirectNewDatabaseConnections(int from, int to) throws IOException, InterruptedException {
        run("ip netns exec " + databaseNamespace + " iptables -w -t nat -A PREROUTING -p tcp --syn --dport " + from
                + " -j REDIRECT --to-ports " + to);
    }

    /** Drops this fraction of all packets, chosen at random. */
    void lose(double part) throws IOException, InterruptedException {
        loss = part;
        apply();
    }

    /**
     * Delays the packets of each node. If the kernel has no netem, limits the bandwidth instead, so that packets wait.
     *
     * @return {@code netem} or {@code narrow}
     */
    String delay(int millis, int jitterMillis) throws IOException, InterruptedException {
        try {
            shape("netem delay " + millis + "ms " + jitterMillis + "ms");
            return "netem";
        } catch (IllegalStateException e) {
            System.out.println("no netem, narrow cables instead: " + e.getMessage());
            shape("tbf rate " + NARROW + " burst 5kb latency " + (millis + jitterMillis) + "ms");
            return "narrow";
        }
    }

    private void shape(String discipline) throws IOException, InterruptedException {
        for (int i = 0; i < size; i++) {
            run("tc -n " + namespace(i) + " qdisc replace dev " + INTERFACE + " root " + discipline);
            shaped = true;
        }
    }

    private void unshape() throws IOException, InterruptedException {
        for (int i = 0; shaped && i < size; i++) {
            run("tc -n " + namespace(i) + " qdisc delete dev " + INTERFACE + " root");
        }
        shaped = false;
    }

    /** Ends all cuts, losses and delays. */
    void heal() throws IOException, InterruptedException {
        for (boolean[] row : cut) {
            Arrays.fill(row, false);
        }
        Arrays.fill(withoutDatabase, false);
        loss = 0;
        apply();
        unshape();
    }

    private void apply() throws IOException, InterruptedException {
        for (int to = 0; to < size; to++) {
            applyTo(to);
        }
        if (databaseNamespace != null) {
            run("ip netns exec " + databaseNamespace + " iptables-restore -w", rulesOfDatabase());
        }
    }

    private void applyTo(int to) throws IOException, InterruptedException {
        StringBuilder rules = new StringBuilder("*filter\n:INPUT ACCEPT [0:0]\n");
        if (withoutDatabase[to]) {
            rules.append("-A INPUT -s " + DATABASE_ADDRESS + " -j DROP\n");
        }
        for (int from = 0; from < size; from++) {
            if (cut[from][to]) {
                rules.append("-A INPUT -s ").append(address(from)).append(" -j DROP\n");
            }
        }
        if (loss > 0) {
            rules.append("-A INPUT -i " + INTERFACE + " -m statistic --mode random --probability ")
                    .append(loss)
                    .append(" -j DROP\n");
        }
        run(
                "ip netns exec " + namespace(to) + " iptables-restore -w",
                rules.append("COMMIT\n").toString());
    }

    private String rulesOfDatabase() {
        return IntStream.range(0, size)
                .filter(node -> withoutDatabase[node])
                .mapToObj(node -> "-A INPUT -s " + address(node) + " -j DROP\n")
                .collect(Collectors.joining("", "*filter\n:INPUT ACCEPT [0:0]\n", "COMMIT\n"));
    }

    private static void run(String command) throws IOException, InterruptedException {
        run(command, "");
    }

    static String run(String command, String input) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        IOException unread = null;
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            unread = e; // the program has ended early, and its output says why
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(20, TimeUnit.SECONDS) || process.exitValue() != 0 || unread != null) {
            throw new IllegalStateException(command + ": " + output.strip(), unread);
        }
        return output;
    }

    private void remove() {
        List<String> commands = new ArrayList<>();
        if (databaseNamespace != null) {
            // the kernel removes the cables of a deleted namespace later, and the next network needs this name at once
            commands.add("ip -n " + switchName + " link delete " + DATABASE_PORT);
            commands.add("ip netns exec " + databaseNamespace + " iptables -w -F");
            commands.add("ip netns exec " + databaseNamespace + " iptables -w -t nat -F");
        }
        commands.add("ip netns delete " + switchName);
        for (int i = 0; i < size; i++) {
            commands.add("ip netns delete " + namespace(i));
        }
        for (String command : commands) {
            try {
                run(command);
            } catch (IOException | IllegalStateException e) {
                // it does not exist
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Removes the network. If this is not called, a shutdown hook does it. */
    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(removal);
        } catch (IllegalStateException e) {
            // the process is ending, and the hook runs
        }
    }
}
