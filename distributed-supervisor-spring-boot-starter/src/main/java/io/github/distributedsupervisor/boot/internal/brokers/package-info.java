/**
 * Lets the containers of JMS, Kafka and RabbitMQ listeners start and stop with a child.
 *
 * <p>The callback of {@code stop} does not prove that a listener is idle: it comes at once if the container is stopping
 * already, and in some states never. The starter therefore counts Kafka's consumer threads, JMS's active consumers and
 * the calls of a RabbitMQ listener, and waits for zero. Only the listener's own work can make that wait long. A
 * RabbitMQ that does not confirm the end of a direct consumer gets 5 s.
 *
 * <p>The containers of Kafka's retry topics stop first when the context closes. They put off a record with the
 * application's scheduler, which refuses tasks from then on, and Spring Kafka would take that refusal for a failure of
 * the listener.
 *
 * <p>Each start of a listener creates a new container, and the starter prepares it before it runs. A container of
 * RabbitMQ or JMS looks the same whether an error or the application has stopped it. So the starter does not poll its
 * state. It listens to the container's events, and wraps its back-off to learn when the attempts to connect are used
 * up. A plain lifecycle bean gives no such signals, which is why {@code restartIfStopped} is a choice.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.brokers;

import org.jspecify.annotations.NullMarked;
