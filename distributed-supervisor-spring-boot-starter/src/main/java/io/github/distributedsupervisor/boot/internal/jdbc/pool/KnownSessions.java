package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.DriverSession;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions.Listing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers on which server each session of the application is, and decides which ones are gone. A new primary may
 * have the same ids for other sessions, so the ids alone do not tell. One thread.
 */
final class KnownSessions {

    /** The store notices a failover within this time. Until then, a missing session says nothing about its address. */
    private static final long NOTICE_NANOS = Duration.ofSeconds(30).toNanos();

    private enum Place {
        NOT_ASKED,
        /** It was opened at another address than the store's connections, or behind a pooler. */
        OUT_OF_SIGHT,
        ON_PRIMARY,
        /** The primary lacked it although nothing had failed. So its address may lead to several servers. */
        ELSEWHERE,
        GONE
    }

    /** @param losses how many connections the store had lost at the last look before the session was first seen */
    private record Known(long losses, long seenNanos, Place place, String server) {

        Known at(Place found, String ofServer) {
            return new Known(losses, seenNanos, found, ofServer);
        }

        boolean isOn(Listing listing, long askedNanos) {
            Duration uptime = listing.uptime();
            return server.equals(listing.server()) && (uptime == null || uptime.toNanos() >= askedNanos - seenNanos);
        }
    }

    private final Map<DriverSession, Known> known = new HashMap<>();
    private long lossesAtLastLook;

    void see(Set<DriverSession> open, long losses, long nowNanos) {
        known.keySet().retainAll(open);
        open.forEach(session -> known.putIfAbsent(session, new Known(lossesAtLastLook, nowNanos, Place.NOT_ASKED, "")));
        lossesAtLastLook = losses;
        known.replaceAll((session, each) ->
                each.place == Place.ELSEWHERE && each.losses < losses && nowNanos - each.seenNanos < NOTICE_NANOS
                        ? each.at(Place.NOT_ASKED, "")
                        : each);
    }

    boolean hasNew() {
        return known.values().stream().anyMatch(each -> each.place == Place.NOT_ASKED);
    }

    /** Whether a session is older than a connection that the store has lost, and may have gone with it. */
    boolean hasSuspect(long losses) {
        return known.values().stream().anyMatch(each -> each.place == Place.ON_PRIMARY && each.losses < losses);
    }

    /**
     * Returns the suspects that are certainly not on the primary.
     *
     * @param askedNanos a time after all sessions were seen, and before the listing
     */
    List<DriverSession> goneFrom(Listing listing, long losses, long askedNanos) {
        known.replaceAll((session, each) ->
                each.place == Place.NOT_ASKED ? placed(session, each, listing, each.losses < losses) : each);
        boolean oneServer = known.values().stream().noneMatch(each -> each.place == Place.ELSEWHERE);
        List<DriverSession> gone = new ArrayList<>();
        known.forEach((session, each) -> {
            if (each.place == Place.ON_PRIMARY
                    && each.losses < losses
                    && (each.isOn(listing, askedNanos) ? listing.missing().contains(session) : oneServer)) {
                gone.add(session);
            }
        });
        gone.forEach(session -> known.computeIfPresent(session, (key, each) -> each.at(Place.GONE, "")));
        return gone;
    }

    private static Known placed(DriverSession session, Known fresh, Listing listing, boolean afterLoss) {
        if (!session.scope().equals(listing.scope())) {
            return fresh.at(Place.OUT_OF_SIGHT, "");
        }
        if (!listing.missing().contains(session)) {
            return fresh.at(Place.ON_PRIMARY, listing.server());
        }
        return fresh.at(afterLoss ? Place.ON_PRIMARY : Place.ELSEWHERE, ""); // on a primary that was never asked
    }
}
