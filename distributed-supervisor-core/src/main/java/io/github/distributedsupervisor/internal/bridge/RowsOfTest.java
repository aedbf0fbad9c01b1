package io.github.distributedsupervisor.internal.bridge;

import java.util.function.Supplier;

/** A bean of the test kit, whose database in memory has taken the place of the store. The starter looks for it. */
public interface RowsOfTest {

    /**
     * Called before a child starts. Each row is then written when the application's transaction has committed.
     *
     * @param application its transactions, which write no row
     */
    void commitWith(Supplier<Transactions> application);
}
