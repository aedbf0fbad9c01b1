package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.multijvm.outlet.Basket;
import io.github.distributedsupervisor.multijvm.outlet.Customers;
import io.github.distributedsupervisor.multijvm.outlet.OutletApplication;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.util.Arrays;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;

/** Runs a replica of the {@link OutletApplication}. It takes commands when its warm-up has ended. */
final class OutletNode {

    private OutletNode() {}

    public static void main(String[] arguments) {
        try {
            ApplicationContext context =
                    SpringApplication.run(OutletApplication.class, Arrays.copyOfRange(arguments, 1, arguments.length));
            Answers.serve(line -> answer(context, line.split(" ", -1)));
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(OutletNode.class).error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    private static String answer(ApplicationContext context, String[] words) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        return switch (words[0]) {
            case "route" -> {
                context.getBean(Customers.class).route(Integer.parseInt(words[1]));
                yield "routed";
            }
            case "active" -> {
                NodeRole role = supervisor.operations().role().orElseThrow();
                yield "nodes="
                        + (role.kind() == NodeRole.Kind.ACTIVE
                                ? role.activeNodes().size()
                                : 0);
            }
            case "totals" -> {
                Basket.Totals totals = supervisor.entity(Basket.class, words[1]).totals();
                yield "orders=%d ofItems=%d bonus=%d bonusOfItems=%d"
                        .formatted(totals.orders(), totals.ofItems(), totals.bonus(), totals.bonusOfItems());
            }
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }
}
