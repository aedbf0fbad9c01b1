package io.github.distributedsupervisor.brokers;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** With the direct container, which calls the listener on the threads of the client. */
@EnabledIfSystemProperty(named = "rabbitmq.port", matches = ".+")
class RabbitDirectIT extends RabbitIT {

    @Override
    String type() {
        return "direct";
    }
}
