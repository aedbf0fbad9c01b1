package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Keeps the scripts of the store, and the settings that it reads from a data source, in a native image. */
final class StoreRuntimeHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        hints.proxies().registerJdkProxy(Connection.class).registerJdkProxy(Statement.class);
        hints.proxies().registerJdkProxy(ConnectionProxy.class);
        hints.reflection().registerType(ConnectionHolder.class, MemberCategory.INVOKE_DECLARED_METHODS);
        hints.reflection().registerType(AbstractRoutingDataSource.class, MemberCategory.INVOKE_DECLARED_METHODS);
        hints.resources().registerPattern(SchemaScript.FOLDER + "*.sql");
        for (String type : List.of("com.zaxxer.hikari.pool.HikariPool", "com.zaxxer.hikari.pool.PoolEntry")) {
            hints.reflection().registerTypeIfPresent(classLoader, type, MemberCategory.ACCESS_DECLARED_FIELDS);
        }
        for (String type : List.of(
                "com.zaxxer.hikari.HikariDataSource",
                "com.zaxxer.hikari.HikariCredentialsProvider",
                "com.mysql.cj.MysqlConnection",
                "liquibase.integration.spring.SpringLiquibase",
                "org.flywaydb.core.Flyway",
                "org.flywaydb.core.api.configuration.ClassicConfiguration",
                "org.mariadb.jdbc.Connection",
                "org.postgresql.PGConnection",
                "org.postgresql.util.PSQLException",
                "org.postgresql.util.PSQLWarning",
                "org.postgresql.util.ServerErrorMessage",
                "org.springframework.jdbc.datasource.DataSourceTransactionManager",
                "org.springframework.orm.jpa.JpaTransactionManager",
                "jakarta.persistence.EntityManagerFactory")) {
            hints.reflection().registerTypeIfPresent(classLoader, type, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
    }
}
