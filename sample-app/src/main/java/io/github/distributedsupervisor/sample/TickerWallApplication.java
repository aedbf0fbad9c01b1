package io.github.distributedsupervisor.sample;

import io.github.distributedsupervisor.sample.feed.FeedRegistrar;
import io.github.distributedsupervisor.sample.node.OrderlyStop;
import io.github.distributedsupervisor.sample.node.PortSelection;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/**
 * The Ticker Wall application. Start it twice: the second process joins the first one, and half of the feeds move to
 * it.
 */
@SpringBootApplication
@Import(FeedRegistrar.class)
public class TickerWallApplication {

    /**
     * Starts a node.
     *
     * @param arguments the arguments of a Spring Boot application, such as {@code --server.port=9000}
     */
    public static void main(String[] arguments) {
        System.getProperties().putIfAbsent("h2.bindAddress", "127.0.0.1"); // H2 would listen on all addresses
        SpringApplication application = new SpringApplication(TickerWallApplication.class);
        application.addListeners(new PortSelection());
        OrderlyStop.onSignals(application.run(arguments));
    }
}
