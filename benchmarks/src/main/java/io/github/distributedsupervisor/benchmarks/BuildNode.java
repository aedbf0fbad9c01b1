package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.benchmarks.Deposits.Account;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;

/** A process of {@link BuildsBenchmark}. It uses only the API that release 0.7.0 has too. */
final class BuildNode {

    private static final String PROFILE = "builds";

    private final DistributedSupervisor supervisor;
    private final Orders orders;

    enum Kind {
        SUPERVISOR
    }

    /** Each load takes the number of its callers or messages, and answers with its throughput. */
    enum Command {
        AWAIT_NODES,
        PLAIN,
        DURABLE,
        TRANSACTIONAL,
        MESSAGES
    }

    private BuildNode(ApplicationContext context) {
        new Books(context.getBean(JdbcTemplate.class)).create();
        supervisor = context.getBean(DistributedSupervisor.class);
        orders = new Orders(context);
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        BuildNode node =
                new BuildNode(Deposits.start(Deposits.Application.class, Deposits.PROFILE, Orders.PROFILE, PROFILE));
        MeasuredNode.serve((command, number) -> new double[] {node.run(Command.valueOf(command), number)});
    }

    private double run(Command command, int number) {
        return switch (command) {
            case AWAIT_NODES -> 0;
            case PLAIN -> calls("plain", number);
            case DURABLE -> calls("durable", number);
            case TRANSACTIONAL -> calls("account", number);
            case MESSAGES -> orders.byMessages(number);
        };
    }

    private double calls(String type, int callers) {
        return Deposits.perSecond(callers, Deposits.children(supervisor, type));
    }

    @Profile(PROFILE)
    @SupervisedChild(value = "plain", onDemand = true)
    static class PlainChild implements Account, Child {
        long balance;

        @Override
        public long deposit(long amount) {
            balance += amount;
            return balance;
        }
    }

    @Profile(PROFILE)
    @Durable
    @SupervisedChild(value = "durable", onDemand = true)
    static class DurableChild extends PlainChild implements Stateful<Long> {

        @Override
        public Long captureState() {
            return balance;
        }

        @Override
        public void restoreState(Long saved) {
            balance = saved;
        }
    }
}
