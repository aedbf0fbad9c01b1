package io.github.distributedsupervisor.multijvm.faults;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An application that has only the starter runs its children with a majority of its nodes, and never twice. */
class MajorityIT {

    /** Longer than Hazelcast needs to remove a silent member, and the lease after that. */
    private static final Duration SPLIT = Duration.ofSeconds(25);

    private static final Duration SEVERAL_LEASES = Duration.ofSeconds(12);

    /** The lock file of the killed process proves its death. */
    @Test
    void twoProcessesOnOneMachineFailOverWithoutASetting() throws Exception {
        try (LifecycleCluster cluster = new LifecycleCluster("majority-one-machine", 1)) {
            cluster.startWithoutSettings(0);
            for (int victim = 0; victim < 2; victim++) {
                int survivor = victim + 1;
                cluster.startWithoutSettings(survivor);
                cluster.awaitSpreadOver(victim, survivor);

                cluster.node(victim).kill();

                cluster.awaitBeans(survivor, here -> here == LifecycleNode.BEANS);
            }
            cluster.judge(2);
        }
    }

    @Test
    void twoMachinesInAPartitionRunNothingUntilItHeals() throws Exception {
        try (LifecycleCluster cluster = new LifecycleCluster("majority-partition", 2)) {
            cluster.startOnOwnMachines(0, 1);
            cluster.awaitSpreadOver(0, 1);

            cluster.network.split(0);
            cluster.awaitBeans(0, here -> here == 0);
            cluster.awaitBeans(1, here -> here == 0);
            cluster.assertNothingRunsFor(SPLIT);

            cluster.network.heal();
            cluster.judge(1);
        }
    }

    /** The survivor cannot tell the kill from a partition. */
    @Test
    void survivorOfTwoMachinesWaitsForTheReplacement() throws Exception {
        try (LifecycleCluster cluster = new LifecycleCluster("majority-kill", 2)) {
            cluster.startOnOwnMachines(0, 1);
            cluster.awaitSpreadOver(0, 1);

            cluster.node(0).kill();
            cluster.awaitBeans(1, here -> here == 0);
            cluster.assertNothingRunsFor(SEVERAL_LEASES);

            cluster.startOnOwnMachines(0);
            cluster.judge(1);
        }
    }

    @Test
    void loneProcessOfThreeListedMembersRunsNothing() throws Exception {
        try (LifecycleCluster cluster = new LifecycleCluster("majority-first-start", 3)) {
            cluster.startOnOwnMachines(0);
            cluster.assertNothingRunsFor(SEVERAL_LEASES);

            cluster.startOnOwnMachines(1);
            cluster.judge(1);
        }
    }
}
