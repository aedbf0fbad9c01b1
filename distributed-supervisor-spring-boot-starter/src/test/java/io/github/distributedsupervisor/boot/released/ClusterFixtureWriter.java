package io.github.distributedsupervisor.boot.released;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import java.nio.file.Path;
import java.time.Duration;

/** Writes the fixtures in the database mode, and adds durable and declared children, for the releases that have them. */
final class ClusterFixtureWriter {

    static final String[] MODE = {
        "distributed-supervisor.cluster.type=database",
        "distributed-supervisor.cluster.lock-directory=target/locks",
        "distributed-supervisor.children[0].name=declared",
        "distributed-supervisor.children[0].type=account"
    };

    private ClusterFixtureWriter() {}

    @Durable
    @SupervisedChild("account")
    static class AccountChild extends Shop.TillChild {}

    public static void main(String[] arguments) throws Exception {
        FixtureWriter.write(Path.of(arguments[0]), ClusterFixtureWriter::openAccounts, MODE);
    }

    static void openAccounts(DistributedSupervisor supervisor) {
        TimedFixtureWriter.subscribe(supervisor);
        supervisor.startChild(ChildSpec.of("account").name("durable"));
        supervisor.call("durable", 11L);
        supervisor.startChild(ChildSpec.of("account").name("durable-sleeping").passivateAfter(Duration.ofSeconds(1)));
        supervisor.call("durable-sleeping", 12L);
        await().until(() -> supervisor.localChildren().containsKey("declared"));
        supervisor.call("declared", 13L);
        await().until(() -> supervisor.whereis("durable-sleeping").orElseThrow().status() == ChildStatus.PASSIVE);
    }
}
