package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.Clusters;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerMessageTableIT extends H2MessageTableTest {

    @Override
    TestDatabase newDatabase() {
        return MessageStore.newDatabase();
    }
}
