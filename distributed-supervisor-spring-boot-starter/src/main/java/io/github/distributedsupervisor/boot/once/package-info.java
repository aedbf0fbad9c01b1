/**
 * Beans that run once in the cluster: {@code @Scheduled} methods and {@code SmartLifecycle} beans with
 * {@link io.github.distributedsupervisor.boot.once.OncePerCluster}.
 *
 * <p>{@code OncePerClusterBeans} finds them and declares a child for each. {@code ScheduledJob} and
 * {@code LifecycleChild} are these children. {@code ScheduledMethodProcessor} and {@code LifecycleBeanProcessor}
 * prevent Spring from running them on every node. {@code JobLifecycle} and {@code LifecyclePermit} hold the children
 * back while Spring would not run their beans. {@code JobRun} is one run, with the scheduler and the executor that the
 * application has for it.
 */
@NullMarked
package io.github.distributedsupervisor.boot.once;

import org.jspecify.annotations.NullMarked;
