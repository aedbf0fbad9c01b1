package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Address;
import java.util.Set;

/** What a member with a {@link ProcessKey} knows of the others. Hazelcast's threads ask, so no method may block. */
public interface Peers {

    /** Returns the addresses of the nodes without TLS. Only a connection that this member opens to one of them is plain. */
    Set<Address> plain();

    /**
     * Returns the addresses to which this member keeps a connection open, because Hazelcast alone would not get one.
     * Hazelcast uses a connection in both directions, and knows it by the id of the peer.
     */
    Set<Address> toConnect();
}
