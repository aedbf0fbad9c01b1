/** Lets the containers of JMS, Kafka and RabbitMQ listeners start and stop with a child. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.listeners;

import org.jspecify.annotations.NullMarked;
