package com.example.gateway;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;

/** A charger connects to any replica, and all replicas can reach it. */
@SpringBootApplication
@EnableScheduling
public class GatewayApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(GatewayApplication.class, arguments);
    }

    @Bean
    HandlerMapping sockets(ChargerConnections connections) {
        return new SimpleUrlHandlerMapping(Map.of(ChargerConnections.PATH, connections), -1);
    }
}
