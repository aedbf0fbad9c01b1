package io.github.distributedsupervisor.internal.support;

import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;

/** Creates virtual threads by reflection, because the library is compiled for Java 17, which has none. */
final class VirtualThreads {

    private static final Logger LOG = LogText.logger(VirtualThreads.class);

    private VirtualThreads() {}

    /** An executor that runs each task on a new virtual thread. Empty when this Java version has none. */
    static Optional<ExecutorService> executor(String namePrefix, ClassLoader classLoader) {
        try {
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            builder = type.getMethod("name", String.class, long.class).invoke(builder, namePrefix, 1L);
            builder = type.getMethod("inheritInheritableThreadLocals", boolean.class)
                    .invoke(builder, false);
            ThreadFactory made = (ThreadFactory) type.getMethod("factory").invoke(builder);
            ThreadFactory factory = task -> {
                Thread thread = made.newThread(task);
                thread.setContextClassLoader(classLoader);
                return thread;
            };
            return Optional.of((ExecutorService) Executors.class
                    .getMethod("newThreadPerTaskExecutor", ThreadFactory.class)
                    .invoke(null, factory));
        } catch (NoSuchMethodException | ClassNotFoundException e) {
            LOG.info(
                    "virtual threads are configured, but Java {} has none: children run on platform threads",
                    Runtime.version().feature());
            return Optional.empty();
        } catch (IllegalAccessException | InvocationTargetException e) {
            LOG.info("virtual threads are not available: children run on platform threads", e);
            return Optional.empty();
        }
    }
}
