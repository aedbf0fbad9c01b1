package io.github.distributedsupervisor.boot.operations;

import java.util.List;
import java.util.UUID;

class H2OperationsTest extends OperationsContract {

    @Override
    List<String> database() {
        return List.of("spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }
}
