package io.github.distributedsupervisor.boot.autoconfigure;

import java.util.Map;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/** Keeps the starter's own member quiet, unless the application has chosen a level for it. */
final class HazelcastLog {

    private static final String ALL = "com.hazelcast";

    private static final Map<String, LogLevel> LEVELS = Map.of(
            ALL,
            LogLevel.WARN,
            // lists the members after each change
            ALL + ".internal.cluster.ClusterService",
            LogLevel.INFO,
            // warns of Java's modules
            ALL + ".instance.impl.HazelcastInstanceFactory",
            LogLevel.ERROR);

    private HazelcastLog() {}

    static void shorten(LoggingSystem logging) {
        if (!hasUsualLevel(logging)) {
            return;
        }
        LEVELS.forEach((name, level) -> {
            if (!isSet(logging, name)) {
                logging.setLogLevel(name, level);
            }
        });
    }

    private static boolean hasUsualLevel(LoggingSystem logging) {
        LoggerConfiguration root = logging.getLoggerConfiguration(LoggingSystem.ROOT_LOGGER_NAME);
        return root != null
                && root.getEffectiveLevel() == LogLevel.INFO
                && !isSet(logging, ALL)
                && !isSet(logging, "com");
    }

    private static boolean isSet(LoggingSystem logging, String name) {
        LoggerConfiguration logger = logging.getLoggerConfiguration(name);
        return logger != null && logger.getConfiguredLevel() != null;
    }
}
