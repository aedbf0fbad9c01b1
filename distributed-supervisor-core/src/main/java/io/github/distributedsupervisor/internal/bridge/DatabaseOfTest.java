package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;

/** A bean of the test kit's clusters. In the database set-up, it takes the place of the application's database. */
public interface DatabaseOfTest extends RowsOfTest {

    /** Lets this database keep the children of the supervisor that is being built, and decide which nodes run them. */
    void installIn(DistributedSupervisorBuilder builder, long toleranceMillis, MessagePolicies policies);
}
