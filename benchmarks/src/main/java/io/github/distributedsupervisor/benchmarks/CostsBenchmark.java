package io.github.distributedsupervisor.benchmarks;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/**
 * Prints what work costs beside backlogs and receipts, at a usual size and at ten times that. It runs one node with a
 * pool of ten, and needs a PostgreSQL that has loaded {@code pg_stat_statements}.
 */
public final class CostsBenchmark {

    private static final List<String> PARTS = List.of("calls", "orders", "receipts", "backlogs");

    private CostsBenchmark() {}

    /** Runs the parts that the arguments name, or all of them. */
    public static void main(String[] arguments) {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        List<String> named =
                Stream.of(arguments).filter(each -> !each.startsWith("-D")).toList();
        if (!PARTS.containsAll(named)) {
            throw new IllegalArgumentException("the parts are " + PARTS);
        }
        List<String> parts = named.isEmpty() ? PARTS : named;
        SupervisedCarts.database().execute("CREATE EXTENSION pg_stat_statements");
        Costs.resetStatements();
        TransactionBenchmark.createTables(SupervisedCarts.database());
        try (ConfigurableApplicationContext context = TransactionBenchmark.start(
                Application.class, TransactionBenchmark.PROFILE, Orders.PROFILE, ReceiptCosts.PROFILE)) {
            if (parts.contains("calls")) {
                TransactionCosts.ofCalls(context);
            }
            if (parts.contains("orders")) {
                TransactionCosts.ofOrders(context);
            }
            if (parts.contains("receipts")) {
                new ReceiptCosts(context).print();
            }
        }
        if (parts.contains("backlogs")) {
            System.setProperty("distributed-supervisor.cluster.name", BacklogCosts.PROFILE);
            new BacklogCosts(TransactionBenchmark.start(Application.class, BacklogCosts.PROFILE)).print();
        }
        HostProcess.end();
    }

    @EnableAutoConfiguration
    @Import({TransactionBenchmark.LockedAccounts.class, TransactionCosts.BookingListener.class, BacklogListeners.class})
    static class Application {}
}
