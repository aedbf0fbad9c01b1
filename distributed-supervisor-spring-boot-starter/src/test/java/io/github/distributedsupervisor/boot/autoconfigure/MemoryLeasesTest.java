package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.internal.records.rows.MemoryLeases;
import io.github.distributedsupervisor.internal.records.rows.MemoryList;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** The test kit and the simulation rely on the same rules as the databases have. */
class MemoryLeasesTest implements LeaseStoreContract {

    @Override
    public void withStores(Consumer<Function<String, Stores>> test) {
        Map<String, MemoryRows.Tables> all = new HashMap<>();
        test.accept(supervisor -> {
            MemoryRows.Access access = new MemoryRows.Access() {
                @Override
                public <T> T run(Function<MemoryRows.Tables, T> statement) {
                    return statement.apply(all.computeIfAbsent(supervisor, name -> new MemoryRows.Tables()));
                }
            };
            return new Stores(new MemoryLeases(access), new MemoryList(access));
        });
    }
}
