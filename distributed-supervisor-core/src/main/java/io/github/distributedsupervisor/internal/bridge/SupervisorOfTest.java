package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import java.util.List;

/** A bean of the test kit, which runs the children without Hazelcast and without tables. The starter looks for it. */
public interface SupervisorOfTest extends RowsOfTest {

    DistributedSupervisorBuilder builder(MessagePolicies policies);

    /** A connection whose transactions are savepoints in that of a test, so that the database cannot tell them apart. */
    interface NestedConnection {

        /** The SQL of its current transaction. */
        List<String> statements();
    }
}
