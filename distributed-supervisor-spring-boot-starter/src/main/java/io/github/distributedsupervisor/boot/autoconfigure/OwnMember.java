package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.util.StringUtils;

/** Creates the Hazelcast member of an application that has no Hazelcast configuration of its own. */
final class OwnMember {

    /** Returns when the member has joined. After a failure, it may be called again with the same configuration. */
    HazelcastInstance create(Config config) {
        return StringUtils.hasText(config.getInstanceName())
                ? Hazelcast.getOrCreateHazelcastInstance(config)
                : Hazelcast.newHazelcastInstance(config);
    }
}
