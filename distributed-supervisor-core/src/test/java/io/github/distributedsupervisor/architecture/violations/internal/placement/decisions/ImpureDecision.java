package io.github.distributedsupervisor.architecture.violations.internal.placement.decisions;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.architecture.violations.internal.cluster.SleepyManager;
import java.util.Random;

/** Breaks the rules for decisions: uses the clock, random numbers, Hazelcast and a higher layer. */
class ImpureDecision {

    long decide(HazelcastInstance hazelcast) {
        return System.nanoTime() + new Random().nextLong() + hazelcast.getName().length() + SleepyManager.patience();
    }
}
