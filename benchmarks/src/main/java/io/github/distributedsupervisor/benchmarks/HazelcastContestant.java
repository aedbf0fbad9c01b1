package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/** A member without a supervisor. A call is a plain operation, and an object is an entry of a map with two backups. */
final class HazelcastContestant implements Contestant {

    /** About the size of an encoded {@link Quote}. */
    private static final int QUOTE_BYTES = 150;

    private final HazelcastInstance hazelcast;

    HazelcastContestant() {
        Config config = Loopback.config();
        config.getMapConfig("objects").setBackupCount(2);
        hazelcast = Hazelcast.newHazelcastInstance(config);
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        while (hazelcast.getCluster().getMembers().size() != nodes) {
            Thread.sleep(50);
        }
    }

    @Override
    public LongFunction<CompletionStage<?>> calls(boolean remote) {
        return EchoOperation.toOtherMember(hazelcast, QUOTE_BYTES);
    }

    @Override
    public void start(List<String> names) throws InterruptedException {
        IMap<String, byte[]> objects = hazelcast.getMap("objects");
        Rounds.all(names.size(), i -> objects.setAsync(names.get((int) i), new byte[QUOTE_BYTES]));
    }
}
