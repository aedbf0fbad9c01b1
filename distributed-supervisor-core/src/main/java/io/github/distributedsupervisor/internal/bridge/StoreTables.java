package io.github.distributedsupervisor.internal.bridge;

/** A bean of the starter, with which the test kit gets the tables back after a test has dropped them. */
public interface StoreTables {

    /** Creates the missing tables if the start of the application may do that, and otherwise fails as it would. */
    void prepare();
}
