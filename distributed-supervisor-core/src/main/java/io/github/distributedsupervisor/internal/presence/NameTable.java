package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The claims of all nodes, of which the newest one wins each name. One thread changes it, and any may read it. */
final class NameTable {

    private final ConcurrentMap<String, Slot> byName = new ConcurrentHashMap<>();
    private final ConcurrentNavigableMap<String, Slot> byKey = new ConcurrentSkipListMap<>();
    private final AtomicInteger registered = new AtomicInteger();
    private final BiConsumer<String, @Nullable Reason> changed;

    private static final class Slot {
        final String name;

        /** The newest first, and at most one of each member. */
        volatile List<Claim> claims = List.of();

        Slot(String name) {
            this.name = name;
        }
    }

    /** @param changed hears each name that has another winner, and why the last one has gone if there was one */
    NameTable(BiConsumer<String, @Nullable Reason> changed) {
        this.changed = changed;
    }

    List<Claim> claimsOf(String name) {
        Slot slot = byName.get(name);
        return slot == null ? List.of() : slot.claims;
    }

    @Nullable
    Claim winnerOf(String name) {
        return first(claimsOf(name));
    }

    private static @Nullable Claim first(List<Claim> claims) {
        return claims.isEmpty() ? null : claims.get(0);
    }

    @Nullable
    Claim claimOf(String name, String member) {
        for (Claim claim : claimsOf(name)) {
            if (claim.isOf(member)) {
                return claim;
            }
        }
        return null;
    }

    boolean hasWorker(String name) {
        return claimsOf(name).stream().anyMatch(claim -> !claim.isRegistration());
    }

    /** How many names a registration has won. */
    int registered() {
        return registered.get();
    }

    /**
     * Replaces or removes the claim of a member.
     *
     * @param reason why its earlier claim has ended; null if that is not known
     */
    void set(String name, String member, @Nullable Claim claim, @Nullable Reason reason) {
        List<Claim> before = claimsOf(name);
        List<Claim> after = new ArrayList<>(before);
        after.removeIf(each -> each.isOf(member));
        if (claim != null) {
            after.add(claim);
            after.sort(Claim.NEWEST_FIRST);
        }
        store(name, List.copyOf(after), before.isEmpty());
        Claim old = first(before);
        Claim now = first(after);
        registered.addAndGet(count(now) - count(old));
        if (old == null ? now != null : !old.isSameAs(now)) {
            changed.accept(name, old == null ? null : whyGone(old, old.isOf(member) ? reason : null, now));
        }
    }

    private void store(String name, List<Claim> claims, boolean isNew) {
        if (claims.isEmpty()) {
            if (byName.remove(name) != null) {
                byKey.remove(NameParts.keyOf(name));
            }
            return;
        }
        Slot slot = byName.computeIfAbsent(name, Slot::new);
        slot.claims = claims;
        if (isNew) {
            byKey.put(NameParts.keyOf(name), slot);
        }
    }

    private static int count(@Nullable Claim winner) {
        return winner != null && winner.isRegistration() ? 1 : 0;
    }

    /** The news of a successor can overtake that of the end. */
    private static Reason whyGone(Claim old, @Nullable Reason told, @Nullable Claim successor) {
        if (told != null || successor == null) {
            return Objects.requireNonNullElse(told, Reason.UNKNOWN);
        }
        if (old.isRegistration()) {
            return Reason.REPLACED;
        }
        return successor.isRegistration() || successor.isOf(old.source().member()) ? Reason.UNKNOWN : Reason.MOVED;
    }

    /** The names that a member claims. This looks at all names. */
    Set<String> namesOf(String member) {
        Set<String> names = new HashSet<>();
        for (String name : byName.keySet()) {
            if (claimOf(name, member) != null) {
                names.add(name);
            }
        }
        return names;
    }

    /** The scopes that have names, in order. */
    List<String> scopes() {
        List<String> scopes = new ArrayList<>();
        for (String key = byKey.ceilingKey(""); key != null; ) {
            String scope = NameParts.scopeInKey(key);
            scopes.add(scope);
            key = byKey.ceilingKey(NameParts.behind(scope));
        }
        return scopes;
    }

    /** The names of a scope whose texts have a prefix, and whose keys follow another one. In order, and read lazily. */
    Stream<String> names(String scope, String prefix, String afterKey) {
        String from = NameParts.key(scope, prefix);
        boolean fromStart = from.compareTo(afterKey) > 0;
        return byKey.tailMap(fromStart ? from : afterKey, fromStart).entrySet().stream()
                .takeWhile(entry -> entry.getKey().startsWith(from))
                .map(entry -> entry.getValue().name);
    }
}
