package io.github.distributedsupervisor.internal.records;

import com.hazelcast.cluster.Member;
import java.io.Serial;

/** A record could not be saved or loaded: by the store, or by the cluster member that owns its partition. */
public final class RecordStoreException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public RecordStoreException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Creates the message for a member that owns partitions but does not have this library: the problem and how to
     * solve it.
     */
    public static String foreign(Member member) {
        return "member " + member.getAddress().getHost() + ":"
                + member.getAddress().getPort()
                + " owns partitions but does not have this library, so children whose names are"
                + " in these partitions cannot start: make it a lite member, or add this library to its class path";
    }
}
