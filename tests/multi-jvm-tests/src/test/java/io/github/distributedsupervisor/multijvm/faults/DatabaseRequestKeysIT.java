package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** This build and the last release answer the retries of each other from their receipts. */
class DatabaseRequestKeysIT {

    private final Path directory = Files.createTempDirectory(Path.of("target"), "request-keys-");
    private final Server database =
            Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    private final List<NodeProcess> nodes = new ArrayList<>();

    DatabaseRequestKeysIT() throws IOException, SQLException {}

    @AfterEach
    void stop() {
        nodes.forEach(NodeProcess::kill);
        database.stop();
    }

    @Test
    void retriesTakeEffectOnceThroughUpdatesRollbacksAndACrash() throws Exception {
        NodeProcess old = start(true);
        assertCredits(old, "busy", 5);

        NodeProcess updated = replace(old, false);
        assertCredits(updated, "busy", 40);

        old = replace(updated, true);
        assertCredits(old, "busy", 45);

        updated = replace(old, false);
        assertCredits(updated, "busy", 80);
        assertCredits(updated, "quiet", 3);
        updated.kill();

        old = start(true);
        assertCredits(old, "quiet", 4);
        assertCredits(old, "busy", 120);
        old.kill();

        assertCredits(start(false), "busy", 121);
    }

    /** Retries all earlier keys, and adds new ones up to this number. */
    private static void assertCredits(NodeProcess node, String wallet, long last) throws InterruptedException {
        assertThat(node.ask(wallet + " 1 " + last)).isEqualTo(Map.of("wrong", 0L, "balance", last));
    }

    private NodeProcess replace(NodeProcess running, boolean lastRelease) throws Exception {
        NodeProcess next = start(lastRelease);
        running.ask("close");
        running.kill();
        return next;
    }

    private NodeProcess start(boolean lastRelease) throws Exception {
        List<String> settings = new ArrayList<>(
                List.of("cluster.name=wallets", "cluster.lock-directory=" + directory.resolve("locks"), "lease=10s"));
        settings.replaceAll(setting -> "--distributed-supervisor." + setting);
        settings.add("--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + database.getPort()
                + "/mem:wallets;DB_CLOSE_DELAY=-1");
        NodeProcess node = NodeProcess.launchApplication(
                WalletNode.class,
                lastRelease ? ClassPaths.withLastRelease() : ClassPaths.ofTheBuild(),
                nodes.size(),
                List.of(),
                directory,
                settings.toArray(String[]::new));
        nodes.add(node);
        node.awaitReady();
        return node;
    }
}
