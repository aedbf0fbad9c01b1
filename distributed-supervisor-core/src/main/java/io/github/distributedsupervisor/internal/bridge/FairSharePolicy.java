package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.support.Settings;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Calls, messages and listeners compete for the same few places, such as connections, and a backlog of one must not
 * starve the others. This class decides whose turn it is at a {@link FairShareGate}. Calls may take every place.
 * Background work leaves a few, because work that hangs cannot be made to give its place back.
 *
 * @param places how many places all work may hold together
 * @param forCalls how many of them background work leaves to calls
 * @param forFirst how many more a group leaves to the groups that hold none
 * @param forTurns how many more all listeners leave to messages and runs
 * @param ofGroup how many places the group with a name may hold
 */
public record FairSharePolicy(int places, int forCalls, int forFirst, int forTurns, ToIntFunction<String> ofGroup) {

    /** The kinds of work. All but the first are background work. */
    public enum Kind {
        /** A caller or a blocked thread waits for it. */
        CALL,
        /** A durable message or a scheduled run. */
        TURN,
        /** The work of a durable listener. */
        EVENT
    }

    /** Work that takes turns with other groups, such as the messages of one type. */
    public record Group(Kind kind, String name) {

        /** All turns that are neither a durable message nor a scheduled run. */
        public static final Group CALLS = new Group(Kind.CALL, "calls");

        /** The turns that have run their method, and block a thread until they have committed. */
        public static final Group FINISHING = new Group(Kind.CALL, "finishing");

        public static Group ofTurns(String name) {
            return new Group(Kind.TURN, name);
        }

        public static Group ofListener(String name) {
            return new Group(Kind.EVENT, name);
        }
    }

    /** How many places each kind of work holds. */
    record Load(int calls, int turns, int events) {

        static final Load NONE = new Load(0, 0, 0);

        Load plus(Kind kind, int count) {
            return switch (kind) {
                case CALL -> new Load(calls + count, turns, events);
                case TURN -> new Load(calls, turns + count, events);
                case EVENT -> new Load(calls, turns, events + count);
            };
        }

        int total() {
            return calls + turns + events;
        }
    }

    /** A group that wants a place, with the number that it holds. */
    record Claim(Group group, int held) {}

    /** Any work may take any place. */
    public static FairSharePolicy of(int places) {
        return new FairSharePolicy(places, 0, 0, 0, any -> places);
    }

    /**
     * A fifth of a pool stays free for the application's requests, and for the inner transactions of admitted work. Any
     * one group can get half of the pool, so a small pool keeps fewer places from background work.
     */
    public static FairSharePolicy ofConnections(int poolSize) {
        int places = Math.max(1, poolSize - Math.max(1, Math.round(poolSize / 5f)));
        int spare = places - Math.max(1, poolSize / 2);
        int forFirst = spare > 1 ? Math.max(1, places / 8) : 0;
        return new FairSharePolicy(places, spare > 0 ? 1 : 0, forFirst, spare > 2 ? 1 : 0, any -> places);
    }

    /** The attempts of listeners that may borrow a connection unseen get half of a pool, and one for a listener that has none. */
    static FairSharePolicy ofAttempts(int poolSize) {
        int half = Math.max(1, poolSize / 2);
        int forFirst = poolSize - half > 1 ? 1 : 0;
        return new FairSharePolicy(half + forFirst, 0, forFirst, 0, any -> half);
    }

    /** Durable messages share half of the threads of children, and a quarter for types that have none. The rest is for calls. */
    public static FairSharePolicy ofReceivers(Settings settings, MessagePolicies policies) {
        int half = mostReceivers(settings);
        int forFirst = settings.virtualThreads() ? 0 : half / 2;
        return new FairSharePolicy(
                half + forFirst, 0, forFirst, 0, type -> policies.of(type).concurrency());
    }

    /** Of those, the receivers that retry a message get half. */
    public FairSharePolicy ofRetries() {
        return new FairSharePolicy(
                forRetries(places - forFirst) + forFirst / 2,
                0,
                forFirst / 2,
                0,
                type -> forRetries(ofGroup.applyAsInt(type)));
    }

    /** A retry may well hang again, so retries get half of some places, rounded up. */
    public static int forRetries(int places) {
        return places - places / 2;
    }

    public static int mostReceivers(Settings settings) {
        return settings.virtualThreads() ? Integer.MAX_VALUE : Math.max(1, settings.childThreads() / 2);
    }

    /**
     * Returns whether a group may take one more place. Background work that holds some leaves the last free place to
     * others, unless it takes turns for that place with waiting calls.
     */
    boolean admits(Claim claim, Load load, boolean callsWait) {
        Kind kind = claim.group().kind();
        if (load.total() >= places
                || claim.held() >= ofGroup.applyAsInt(claim.group().name())) {
            return false;
        }
        int left = claim.held() == 0 ? 0 : forFirst;
        int background = places - forCalls - left;
        return kind == Kind.CALL
                || (load.turns() + load.events() < background
                        && (kind != Kind.EVENT || load.events() < background - forTurns)
                        && (left == 0 || callsWait || load.total() < places - 1));
    }

    /**
     * Returns the claim that gets the next place, or null if none may. The group that holds the fewest goes first, and
     * equal groups take turns. Calls go before background work, which gets every second place until its group holds
     * more than half as many as the calls.
     *
     * @param waiting the group that has waited longest for a place comes first
     * @param afterCall whether the last place went to a call
     */
    @Nullable
    Claim next(List<Claim> waiting, Load load, boolean afterCall) {
        Claim call = fewest(waiting, true, load, true);
        Claim background = fewest(waiting, false, load, call != null);
        boolean backgroundIsDue = background != null && afterCall && 2 * background.held() <= load.calls();
        return call == null || backgroundIsDue ? background : call;
    }

    private @Nullable Claim fewest(List<Claim> waiting, boolean ofCalls, Load load, boolean callsWait) {
        Claim found = null;
        for (Claim each : waiting) {
            if ((each.group().kind() == Kind.CALL) == ofCalls
                    && (found == null || each.held() < found.held())
                    && admits(each, load, callsWait)) {
                found = each;
            }
        }
        return found;
    }
}
