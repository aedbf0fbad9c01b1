/**
 * Creates the starter's Hazelcast member, and lets members find each other through the database. Not API.
 *
 * <p>Discovery only helps nodes to meet; safety does not depend on it. A starting node first commits its address to
 * {@code supervisor_member}, and then reads the addresses of the others. Of two nodes that start together, at least one
 * therefore sees the other.
 *
 * <p>A copy of the production database contains the addresses of the production nodes. So that staging does not join
 * them, a node joins an address only after it has seen its row being renewed, which takes about a second. An identifier
 * of the database would not do: one in the tables is copied by a dump, and that of the server does not tell a promoted
 * replica from a restored snapshot.
 *
 * <p>A node removes a member at once if it has no connection to it, and the member's row has stood still during two
 * renewals of its own row ({@code StillRows}).  The row alone must not decide: a
 * paused process stops renewing too, but keeps its connections, and its removal would turn a short pause into a
 * failover and a merge. A wrong removal is safe, because the leases decide.
 *
 * <p>The rows also decide who may connect. Each process generates a TLS key, and its id is the hash of that key, with the
 * mark {@code /key}. A member accepts the keys that it has read ({@code KnownPeers}). It reads between two renewals of its
 * row, so a starting node waits for two renewals of each such row. One key pair in the database would save that second, but
 * each backup and read-only user would then hold the key to production. A member never accepts a plain connection. It opens
 * one to each running node without the mark, and Hazelcast uses it in both directions.
 *
 * <p>The name of the Hazelcast cluster includes Hazelcast's minor version and whether there is an SSL bundle, so nodes that cannot
 * work together do not meet. An address that accepts connections but never answers would block the start. In that case
 * the node creates its member again without addresses, and merges with the others later.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.setup.member;

import org.jspecify.annotations.NullMarked;
