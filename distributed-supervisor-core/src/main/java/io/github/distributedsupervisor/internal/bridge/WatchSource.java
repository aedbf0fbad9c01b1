package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.PresenceChange;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/** A supervisor whose children can watch. */
public interface WatchSource {

    /**
     * What a watch covers.
     *
     * @param text a name, or the beginning of names, as the application has written it
     * @param known the names that the watcher takes to be present
     */
    record Wanted(String text, boolean exact, Collection<String> known) {

        public static Wanted name(String name) {
            return new Wanted(Objects.requireNonNull(name, "name"), true, List.of());
        }

        public static Wanted prefix(String prefix, Collection<String> known) {
            return new Wanted(Objects.requireNonNull(prefix, "prefix"), false, List.copyOf(known));
        }
    }

    /**
     * The changes that the current thread may see. The publisher never ends, and its subscriber must not block. The supplier
     * runs user code, and may return nothing.
     */
    Flow.Publisher<Supplier<List<PresenceChange>>> changesOf(Wanted wanted);
}
