package io.github.distributedsupervisor.boot.internal.setup;

import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/**
 * A start that only records the classes for CDS or the AOT cache. Spring halts it before any child could run, so it needs
 * no database and no other node. This is no condition on beans, because Spring AOT has evaluated those at build time.
 */
public final class TrainingRun {

    private TrainingRun() {}

    public static boolean isActive() {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
                SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
    }
}
