package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.records.RecordClaims;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.RecordUpkeep;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.Transport;

/** The objects that most parts of a node need. */
public record NodeContext(
        HazelcastInstance hazelcast,
        NodeDirectory directory,
        Records records,
        Transport transport,
        Threads threads,
        Authority guard,
        Time time,
        Settings settings) {

    public PeerRequests peers() {
        return new PeerRequests(transport, threads);
    }

    public RecordSaves saves() {
        return records;
    }

    public RecordClaims claims() {
        return records;
    }

    public RecordLookup lookup() {
        return records;
    }

    public RecordUpkeep upkeep() {
        return records;
    }

    public LeaseAuthority leases() {
        return guard;
    }

    public TakeoverAuthority takeovers() {
        return guard;
    }

    public AuthorityStatus status() {
        return guard;
    }
}
