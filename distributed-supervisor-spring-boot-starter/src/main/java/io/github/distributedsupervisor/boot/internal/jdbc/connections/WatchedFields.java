package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;

/**
 * The watch of silent connections needs private fields of the pool and the driver, which another version may lack. This
 * reads them, and warns once for each class that is built differently. Any thread.
 */
final class WatchedFields {

    private static final Logger LOGGER = LogText.logger(WatchedFields.class);
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private WatchedFields() {}

    /** Returns null if the field is null or cannot be read. */
    static <T> @Nullable T read(Object owner, String field, Class<T> type) {
        try {
            return type.cast(new DirectFieldAccessor(owner).getPropertyValue(field));
        } catch (BeansException | ClassCastException e) {
            warnOnce(owner, e);
            return null;
        }
    }

    static void warnOnce(Object owner, RuntimeException cause) {
        if (WARNED.add(owner.getClass().getName())) {
            LOGGER.warn(
                    "The supervisor cannot read {}, so connections that are silent after a failover of the database may"
                            + " stay open. Set socketTimeout in the URL, above your longest statement. Cause: {}",
                    owner.getClass().getName(),
                    cause.getMessage());
        }
    }
}
