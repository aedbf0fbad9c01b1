package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Runs applications that have a store but no supervisor. */
final class StoreContexts {

    private StoreContexts() {}

    static ApplicationContextRunner runner() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class));
    }

    static ClusterDatabase storeOf(ApplicationContext context) {
        return context.getBean(ChildStores.class).storeOf("rooms");
    }

    static ChildRows rowsOf(ApplicationContext context) {
        return new ChildRows(storeOf(context));
    }

    /** A record whose content is its revision. */
    static StoredChild ann(int revision) {
        return new StoredChild("ann", "room", "RUNNING", false, 1, revision, new byte[] {(byte) revision});
    }
}
