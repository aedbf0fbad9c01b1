/**
 * Beans that run once in the cluster: {@code @Scheduled} methods and {@code SmartLifecycle} beans with
 * {@link io.github.distributedsupervisor.boot.once.OncePerCluster}.
 *
 * <p>{@code OncePerClusterBeans} finds them and declares a child for each. {@code ScheduledJob} and
 * {@code LifecycleChild} are these children. {@code ScheduledMethodProcessor} and {@code LifecycleBeanProcessor}
 * prevent Spring from running them on every node. {@code JobLifecycle} and {@code LifecyclePermit} hold the children
 * back while Spring would not run their beans. {@code JobRun} is one run, with the scheduler and the executor that the
 * application has for it.
 *
 * <p>Each job is a child with a type of its own, so it runs only on nodes that have the job. Its schedule is a reminder
 * that sets itself again after each run. The schedules of a scoped bean can change, so {@code ScopedJobs} keeps their
 * {@code Timetable} up to date. While it is empty, the node withholds the type of the job.
 *
 * <p>Spring must not also run the job. The starter therefore replaces Spring's processors for {@code @Scheduled}
 * methods and lifecycle beans with subclasses that skip whatever has {@code @OncePerCluster}. An aspect would lose the
 * runs that are due during a move, and a wrapper around the scheduler cannot tell which method a task calls.
 *
 * <p>If a job returns a future, its child waits for that even when it is interrupted. Otherwise the work would continue
 * while another node begins it again.
 */
@NullMarked
package io.github.distributedsupervisor.boot.once;

import org.jspecify.annotations.NullMarked;
