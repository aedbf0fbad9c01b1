package io.github.distributedsupervisor.spi;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the records of one supervisor's children outside the cluster, so that they survive when all nodes stop. All
 * nodes use the same store. Each node saves and loads the records of the partitions that it owns.
 *
 * <p>Must be thread-safe, because several threads call the methods at the same time. The methods may block: these
 * threads exist only for the store.
 *
 * <p>An exception means that nothing was saved. The start of a child then fails. Any other change continues without the
 * store and is saved later. A slow call is treated in the same way. The supervisor stops waiting for a call after some
 * seconds, and interrupts it half a minute later.
 *
 * <p>To check whether the store answers, the supervisor calls {@link #load} with a name that no child has.
 *
 * <h2>The JDBC store outside the database mode</h2>
 *
 * <p>{@code startChild} returns when the child is saved, which takes two saves. Every other change takes effect in the
 * cluster, waits at most 1.5 s for the database, and is otherwise saved later. A paused node cannot overwrite a newer
 * row. While the database is down, {@code startChild} fails after three seconds with the reason. If nodes join or leave
 * meanwhile, requests for names that are not in the cluster fail too, because the database may have them.
 *
 * <p>A store also works with other databases than the four of the database mode. Check that their commits wait for the
 * disk.
 *
 * <ul>
 *   <li>For a database with {@code BOOLEAN} and {@code BLOB}, set {@code store.platform: generic}. For any other, name
 *       your script in {@code store.schema}, or create the table yourself.
 *   <li>CockroachDB is not supported, and the store warns of it.
 *   <li>Without JDBC, implement {@code ChildStore}, and pass it to {@code builder.store} in a
 *       {@code DistributedSupervisorCustomizer}. Its {@code readClock} can give the cluster its time.
 * </ul>
 */
public interface ChildStore {

    /**
     * Returns the names of all stored children, including removed ones.
     *
     * @return the names
     */
    Set<String> names();

    /**
     * Loads children.
     *
     * @param names any names
     * @return the {@link StoredChild#content} that was saved last, by name; names that are not stored are missing
     */
    Map<String, byte[]> load(Collection<String> names);

    /**
     * Saves a child, unless the store has a newer record with the same name. A record is newer when it has a higher
     * incarnation, or the same incarnation and a higher revision. This check is necessary because a node that was
     * paused or disconnected may save outdated records when it continues.
     *
     * <p>Must return only when the record survives a crash of this process and of the store, because a checkpoint then
     * counts as stored.
     *
     * @param child the child
     */
    void save(StoredChild child);

    /**
     * Deletes the record of a child, but only if the stored record is {@link StoredChild#removed}.
     *
     * @param name the name of the child
     */
    void forget(String name);

    /**
     * Reads the clock of the store's server. A node that finds no cluster begins with this time instead of its own, so
     * that a wrong clock on its machine lets no receipt or child expire early. Called while the supervisor is built,
     * which fails if this method keeps failing. It is also called regularly afterwards, to notice when the time of the
     * cluster has fallen behind.
     *
     * @return empty, which is the default, if the store has no clock of its own
     */
    default Optional<Instant> readClock() {
        return Optional.empty();
    }
}
