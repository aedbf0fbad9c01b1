package io.github.distributedsupervisor.boot.internal;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.springframework.context.SmartLifecycle;

/** The children that run the jobs and beans with {@code @OncePerCluster}, as the auto-configuration needs them. */
public interface OncePerClusterChildren {

    /** The type of each of these children is this text and its name. */
    String TYPE = "once-per-cluster:";

    /** The phase in which the supervisors join and leave: before the web server starts, and after it has stopped. */
    int SUPERVISOR_PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

    /**
     * Registers the types of the children with a supervisor.
     *
     * @param builder the builder of the first supervisor
     */
    void registerWith(DistributedSupervisorBuilder builder);

    /**
     * Returns the specs of the children to start.
     *
     * @return the specs; the keys describe the method or bean in error messages
     */
    Map<String, ChildSpec> specs();

    /**
     * Returns the types of those specs that this node must not start now.
     *
     * @return the types of the jobs in scoped beans whose schedules are off
     */
    Set<String> switchedOffTypes();

    /**
     * Sets the one listener for changes of {@link #switchedOffTypes}.
     *
     * @param listener runs on the thread that has created the bean anew, and must not block
     */
    void onSwitch(Runnable listener);

    /**
     * Passes on the scheduled methods that are transactional.
     *
     * @param action gets the class of the bean and the method
     */
    void forEachTransactional(BiConsumer<Class<?>, Method> action);

    /**
     * Tells a job of another tier from one that this version of the application lacks. The first call reads class files.
     *
     * @param job the name of a job that this node does not run
     * @return whether the application's classes have it
     */
    boolean isInactive(String job);
}
