package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.util.ClassUtils;

/** Finds Flyway and Liquibase by their beans, which Spring Boot creates only while the tool is enabled. */
final class MigrationTools {

    private static final Logger LOGGER = LogText.logger(MigrationTools.class);

    /** @param dataSource the property of its bean */
    private record Tool(String name, String type, String dataSource) {}

    private static final List<Tool> TOOLS = List.of(
            new Tool("Flyway", "org.flywaydb.core.Flyway", "configuration.dataSource"),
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
