package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.multijvm.shop.Cart;
import io.github.distributedsupervisor.multijvm.shop.Gates;
import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import io.github.distributedsupervisor.operations.NodeRole;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Runs a replica of the {@link ShopApplication}. Its first argument is its witness file. */
final class ShopNode {

    private final DistributedSupervisor supervisor;
    private final HazelcastInstance hazelcast;
    private final Gates gates;
    private final MeterRegistry meters;

    private ShopNode(ApplicationContext context) {
        supervisor = context.getBean(DistributedSupervisor.class);
        hazelcast = context.getBean(HazelcastInstance.class);
        gates = context.getBean(Gates.class);
        meters = context.getBean(MeterRegistry.class);
    }

    public static void main(String[] arguments) {
        try {
            WitnessFile witness = new WitnessFile(Path.of(arguments[0]));
            ShopNode node = new ShopNode(new SpringApplicationBuilder(ShopApplication.class)
                    .initializers((GenericApplicationContext context) ->
                            context.registerBean(WitnessFile.class, () -> witness))
                    .run(arguments));
            Answers.serve(line -> node.answer(line.split(" ", -1)));
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(ShopNode.class).error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    private String answer(String[] words) {
        return switch (words[0]) {
            case "membership" -> membership();
            case "running" ->
                "count="
                        + supervisor.localChildren().keySet().stream()
                                .filter(name -> name.matches(words[1]))
                                .count();
            case "add" -> "count=" + addToCarts(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            case "starts" -> starts();
            case "lease" -> longestLeasePause();
            case "churn" -> {
                HeapChurn.start(Integer.parseInt(words[1]));
                yield "done";
            }
            case "caught" -> "count=" + gates.caught(words[1]);
            case "close" -> {
                gates.close(words[1]);
                yield "done";
            }
            case "open" -> {
                gates.openAll();
                yield "done";
            }
            default -> "error: unknown command";
        };
    }

    /** Describes the cluster. A member that was removed comes back with another id, which changes the hash. */
    private String membership() {
        NodeRole role = supervisor.operations().role().orElseThrow();
        int hash = hazelcast.getCluster().getMembers().stream()
                .mapToInt(member -> member.getUuid().hashCode())
                .sum();
        return role.kind() + "=1 listed=" + role.activeNodes().size() + " term=" + role.term() + " members=" + hash
                + " size=" + hazelcast.getCluster().getMembers().size();
    }

    /** Counts the starts of children on this node, with a word such as {@code cart/failover=3} for each kind. */
    private String starts() {
        return meters.find("distributed.supervisor.child.starts").counters().stream()
                .map(each -> each.getId().getTag("child.type") + "/"
                        + each.getId().getTag("reason") + "=" + (long) each.count())
                .collect(Collectors.joining(" "));
    }

    private String longestLeasePause() {
        Gauge seconds =
                meters.find("distributed.supervisor.lease.longest.pause").gauge();
        return seconds == null ? "none" : "millis=" + Math.round(seconds.value() * 1000);
    }

    private int addToCarts(int from, int to) {
        return IntStream.range(from, to)
                .parallel()
                .map(id -> supervisor.entity(Cart.class, "idle-" + id).add())
                .sum();
    }
}
