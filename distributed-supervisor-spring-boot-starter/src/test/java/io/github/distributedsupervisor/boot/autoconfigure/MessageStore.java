package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.util.UUID;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The table of messages in a real database, without a supervisor. */
final class MessageStore implements AutoCloseable {

    final MessageTable table;
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    MessageStore(TestDatabase database) {
        TestPropertyValues.of(database.mode("shop")).applyTo(context);
        context.register(Configurations.getClasses(
                AutoConfigurations.of(DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class)));
        context.refresh();
        table = StoreContexts.storeOf(context).messages();
    }

    /** Creates a database on the server of {@code .ci/postgresql} or {@code .ci/mariadb}. */
    static TestDatabase newDatabase() {
        TestDatabase server =
                System.getProperty("postgresql.url") != null ? TestDatabase.postgresql() : TestDatabase.mariadb();
        String name = "messages_" + UUID.randomUUID().toString().substring(0, 8);
        server.sql().execute("CREATE DATABASE " + name);
        return new TestDatabase(server.url().replaceFirst("/\\w+$", "/" + name), server.user(), server.password());
    }

    @Override
    public void close() {
        context.close();
    }
}
