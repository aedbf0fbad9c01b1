/**
 * Configures Hazelcast and the supervisor, and starts and stops them with the application context.
 *
 * <h2>Implied settings</h2>
 *
 * <p>{@code ImpliedSettings} adds its values as a source of properties, after the configuration classes have added
 * theirs, so that each explicit one wins. {@code DatabaseMode} settles those that depend on the database, before the
 * member joins.
 *
 * <ul>
 *   <li><b>The name is implied only on H2.</b> The default contains the user of the process. In production, another
 *       user would begin a second cluster beside the first.
 *   <li><b>The tables decide where the records are</b> ({@code ExistingRecords}). A marked list means rows, any other
 *       list or a stored child means memory, and an empty database begins with rows. All supervisors of a cluster count
 *       together, so that an added one does not end the rollback of the others.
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
