/**
 * The JDBC store. Not API.
 *
 * <p>{@code StoreDatabase} opens the database, and {@code JdbcClusterDatabase} gives one supervisor its tables. The
 * parts are in the packages below, which form no cycle: {@code sql} and {@code connections} serve all others;
 * {@code rows}, {@code messages} and {@code members} have the tables; {@code checks} and {@code schema} prepare them at
 * the start; {@code transactions} and {@code pool} work on the application's connections.
 *
 * <h2>The start</h2>
 *
 * <p>Three steps come after the application's migrations and before the member joins. {@code StoreSchema} completes the
 * tables, {@code HiddenChildren} checks a name that nobody has chosen, and {@code OldData} opens what nodes with their
 * records in memory have left.
 *
 * <p>Before them, {@code TableSearch} chooses the schemas of the tables, and all statements name these. It asks a new
 * connection, because a pooled one may still have the schema of a tenant. Behind a router, or a wrapper that seems to
 * change the schema, the connections of HikariCP are replaced for that. With another pool, a node on PostgreSQL creates
 * no tables in a search path that a session has set, unless {@code store.table} names the schema.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc;

import org.jspecify.annotations.NullMarked;
