/**
 * Configures Hazelcast and the supervisor, and starts and stops them with the application context.
 *
 * <h2>The set-up</h2>
 *
 * <p>{@code SetUpFacts} reads the properties and the bean definitions, and {@code SetUpRules} chooses between database
 * and memory. The result is the bean {@code SetUp}, which exists before the member does. In the database set-up,
 * {@code DatabaseMode} prepares the tables before the member joins.
 *
 * <ul>
 *   <li><b>No failure leads to the other set-up.</b> A node that fell back to memory would run each job beside the
 *       nodes that use the database.
 *   <li><b>The name in the database is that of the application.</b> In memory it also contains the user of the process,
 *       because nothing else keeps the clusters of one machine apart.
 *   <li><b>The call timeout covers a silent machine</b>, not only a killed process, because that is how a cloud loses
 *       nodes.
 * </ul>
 *
 * <h2>Injection and errors</h2>
 *
 * <p>The application makes the proxy of a child in a {@code @Bean} method, because an annotation on the interface would
 * bind it to one name. Errors in the configuration have their own exception types, so that a failure analyzer need not
 * parse a message.
 */
@NullMarked
package io.github.distributedsupervisor.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
