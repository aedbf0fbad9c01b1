package io.github.distributedsupervisor.boot.messages;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerMessagesIT extends DurableMessagesContract {

    @Override
    List<String> database() {
        return Stream.concat(Stream.of("supervisor-test.database=application"), Clusters.server().stream())
                .toList();
    }
}
