package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.util.ClassUtils;

/**
 * Finds Flyway and Liquibase by their beans, which Spring Boot creates only while the tool is enabled. An application
 * can also run Flyway without a bean, at any time.
 */
final class MigrationTools {

    private static final Logger LOGGER = LogText.logger(MigrationTools.class);

    /** @param dataSource the property of its bean */
    private record Tool(String name, String type, String dataSource) {}

    private static final String FLYWAY = "org.flywaydb.core.Flyway";

    /** A flag in {@code spring.properties}. The library's own tests set it, because few of them run Flyway. */
    private static final String UNUSED_FLYWAY = "io.github.distributedsupervisor.internal.unused-flyway";

    private static final List<Tool> TOOLS = List.of(
            new Tool("Flyway", FLYWAY, "configuration.dataSource"),
            new Tool("Liquibase", "liquibase.integration.spring.SpringLiquibase", "dataSource"));

    private MigrationTools() {}

    /** Returns the name of the tool that migrates this database. */
    static Optional<String> managing(DataSource dataSource, ListableBeanFactory beans) {
        ClassLoader loader = ClassUtils.getDefaultClassLoader();
        return TOOLS.stream()
                .filter(tool -> ClassUtils.isPresent(tool.type(), loader))
                .filter(tool ->
                        beans
                                .getBeansOfType(ClassUtils.resolveClassName(tool.type(), loader), false, false)
                                .values()
                                .stream()
                                .anyMatch(bean -> migrates(tool, bean, dataSource)))
                .map(Tool::name)
                .findFirst();
    }

    /**
     * Whether Flyway may run without a bean. {@code spring.flyway.enabled=false} does not rule that out, because an
     * application that runs it must set that. So the property counts only in a test or an embedded database.
     */
    static boolean flywayMayRunLater(DataSource dataSource, ListableBeanFactory beans, boolean test) {
        if (!ClassUtils.isPresent(FLYWAY, null) || SpringProperties.getFlag(UNUSED_FLYWAY)) {
            return false;
        }
        Environment environment = beans.getBeanProvider(Environment.class).getIfUnique();
        boolean off = environment != null && !environment.getProperty("spring.flyway.enabled", Boolean.class, true);
        return !(off && (test || EmbeddedDatabaseConnection.isEmbedded(dataSource)));
    }

    /** A tool often logs in as another user. In doubt it counts, because a table that it does not know can fail it later. */
    private static boolean migrates(Tool tool, Object bean, DataSource dataSource) {
        try {
            return !(PropertyAccessorFactory.forBeanPropertyAccess(bean).getPropertyValue(tool.dataSource())
                            instanceof DataSource its)
                    || its.equals(dataSource)
                    || TablePlace.databaseOf(its).equals(TablePlace.databaseOf(dataSource));
        } catch (BeansException | DataAccessException e) {
            LOGGER.debug("Cannot tell which database {} migrates", tool.name(), e);
            return true;
        }
    }
}
