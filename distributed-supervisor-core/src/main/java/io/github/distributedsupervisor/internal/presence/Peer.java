package io.github.distributedsupervisor.internal.presence;

import org.jspecify.annotations.Nullable;

/** What this node knows of its exchange with one other node. */
final class Peer {

    final String member;
    final Feed feed;
    Copy copy = new Copy();

    /** Shared by its claims; null before its first update. */
    Claim.@Nullable Source source;

    /** Its latest round that this node has seen. */
    long seen;

    /** The latest round of this node that it has echoed. */
    long echoed;

    /** False while its member has no supervisor that takes updates. */
    boolean listens = true;

    /** Since when it has owed an echo without giving any. */
    long owingSinceMillis;

    /** When an update was last sent to it. */
    long sentMillis;

    /** Whether the next update waits for a tick, because the last session has failed at its beginning. */
    boolean pauses;

    Peer(String member, Feed feed, long nowMillis) {
        this.member = member;
        this.feed = feed;
        this.owingSinceMillis = nowMillis;
    }
}
