package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Tells a node how far its stored entities, messages and keys have got their tenants. {@code docs/design/tenants.md} has the steps.
 * The defaults are those of a store that has never had anything else. Any thread; methods block, except where noted.
 */
public interface TenantUpgrade {

    TenantUpgrade DONE = new TenantUpgrade() {};

    /** Whether nodes may still run that know only plain names and keys, so that all must use these. May be a second behind. */
    default boolean isPending() {
        return false;
    }

    /** Like {@link #isPending}, but never behind. */
    default boolean isPendingNow() {
        return false;
    }

    /** Whether a transaction that has sent something under a plain name or key may still be open. Does not block. */
    default boolean isRecent() {
        return false;
    }

    /** Whether {@link #locate} may have something to do for this name. Does not block. */
    default boolean concerns(String name) {
        return false;
    }

    /** Whether some entities of this type may have plain names. */
    default boolean hasPlainNames(String type) {
        return false;
    }

    /**
     * Returns the name under which an entity is stored, after it has renamed the entity if that is due. A running one keeps its name until
     * its host stops it. Null while it can be neither reached nor renamed.
     *
     * @param plain its plain name; null for the hint of a durable message
     * @throws ChildUnavailableException when an entity with its plain name has no owner
     */
    default @Nullable String locate(String name, @Nullable String plain) {
        return name;
    }

    /** Whether due messages may wait under plain names. Does not block. */
    default boolean mayMissMessages() {
        return false;
    }

    /** Gives the messages to a plain name the names of their tenants' entities. Returns false while it is still {@linkplain #isPendingNow pending}. */
    default boolean forwardMessages(String plain) {
        return true;
    }
}
