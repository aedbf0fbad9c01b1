package io.github.distributedsupervisor.boot.once;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a {@code @Scheduled} method, the listener of a message broker or a {@code SmartLifecycle} bean on one node of
 * the cluster instead of on each.
 *
 * <pre>{@code
 * @Scheduled(cron = "${invoices.cron}")
 * @OncePerCluster
 * void send() { ... }
 *
 * @Bean
 * @OncePerCluster("fix-session")
 * SmartLifecycle fixSession() { ... }
 * }</pre>
 *
 * <p><b>A scheduled method</b> runs on one node each time it is due, and its runs never overlap. When its node leaves,
 * the current run finishes first. When its node dies, another node repeats the current run. If runs were due while no
 * node could run the method, one late run replaces all of them. The {@code ErrorHandler} of the scheduler gets an
 * exception, and the next run is at its normal time. {@link ScheduledRun} tells the method which run it is.
 *
 * <p><b>A lifecycle bean</b> is started on one node. When it moves, {@code start()} is called on the new node only
 * after {@code stop()} has finished on the old one. On that node it starts and stops in Spring's order of
 * phases and dependencies, but no earlier and no later than the supervisor. Its {@code isAutoStartup()} is ignored.
 *
 * <p><b>A listener</b> is a method of a singleton bean with {@code @JmsListener}, {@code @KafkaListener} or
 * {@code @RabbitListener}. Its container runs on one node, and has finished its last message before it starts on another.
 * A container that stops itself after an error is replaced. One that the application stops or pauses is left alone.
 *
 * <p><b>Quorum.</b> Without {@code distributed-supervisor.min-nodes}, each side of a split network runs the method and
 * starts the bean. With {@code min-nodes: majority} only the larger side does, and with
 * {@code cluster.type: database} only the side that the database lists. A node that cannot reach the others
 * starts no more runs and calls {@code stop()}. Another node may take over after a third of
 * {@code distributed-supervisor.lease}. So set a lease that is more than three times as long as {@code stop()} takes.
 *
 * <p>Each method or bean is a child of the supervisor, so {@code /actuator/supervisor} shows where it runs.
 */
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface OncePerCluster {

    /**
     * The name of the child. Set it if the class or the method may be renamed. It can have placeholders.
     *
     * @return by default the name of the bean; for a method, the name of the bean, a dot and the name of the method
     */
    String value() default "";

    /**
     * For a scheduled method in the recommended set-up, with the records in the database: whether each run begins only after
     * the database has noted it. Between two runs, another node then takes over without waiting for the lease of a lost
     * one. In return, the method does not run while the database is down. Without that setting, this has no effect.
     *
     * @return false by default
     */
    boolean fastFailover() default false;

    /**
     * For a scheduled method with {@code @Transactional}: whether its SQL commits together with the end of its run, and so
     * once for each due time. After a conflict or an outage, the run is repeated. This needs the recommended set-up, in which
     * {@code distributed-supervisor.cluster.type: database} keeps the records in the database.
     *
     * @return false by default
     */
    boolean transactional() default false;

    /**
     * For a lifecycle bean: whether it counts as a crash when {@code isRunning()} has been false for one to two seconds.
     * The bean is then stopped and started again, with growing delays. Otherwise it stays stopped, which lets the
     * application stop it on purpose, and a warning is logged.
     *
     * @return false by default
     */
    boolean restartIfStopped() default false;
}
