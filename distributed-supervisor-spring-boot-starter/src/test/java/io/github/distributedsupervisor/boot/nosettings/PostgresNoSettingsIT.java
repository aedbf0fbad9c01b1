package io.github.distributedsupervisor.boot.nosettings;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresNoSettingsIT extends NoSettingsContract {

    @Override
    List<String> newDatabase(Path folder) {
        String url = System.getProperty("postgresql.url");
        String name = "shop_" + UUID.randomUUID().toString().substring(0, 8);
        new JdbcTemplate(new DriverManagerDataSource(url, "postgres", "")).execute("CREATE DATABASE " + name);
        return List.of(
                "spring.datasource.url=" + url.substring(0, url.lastIndexOf('/') + 1) + name,
                "spring.datasource.username=postgres");
    }
}
