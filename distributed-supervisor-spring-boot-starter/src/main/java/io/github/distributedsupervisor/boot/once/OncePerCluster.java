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
 * the current run finishes first. When its node dies, another node repeats the current run. It waits 5 to 80 minutes if three or more nodes were lost during that run. If runs were due while no
 * node could run the method, one late run replaces all of them. The {@code ErrorHandler} of the scheduler gets an
 * exception, and the next run is at its normal time. {@link ScheduledRun} tells the method which run it is.
 *
 * <p><b>A lifecycle bean</b> is started on one node. When it moves, {@code start()} is called on the new node only
 * after {@code stop()} has finished on the old one. On that node it starts and stops in Spring's order of
 * phases and dependencies, but no earlier and no later than the supervisor. Its {@code isAutoStartup()} is ignored.
 * When it returns to a node, {@code start()} is called on the object that has stopped there.
 *
 * <p><b>A listener</b> is a method of a singleton bean with {@code @JmsListener}, {@code @KafkaListener} or
 * {@code @RabbitListener}. Its container runs on one node, and has finished its last message before it starts on another.
 * A container that stops itself after an error is replaced. One that the application stops or pauses is left alone.
 *
 * <p><b>Network partitions.</b> Only one side runs the method and starts the bean: the side that the database lists, or
 * without a database the majority. A node that cannot reach the others
 * starts no more runs and calls {@code stop()}. Another node may take over after a third of
 * {@code distributed-supervisor.lease}. So set a lease that is more than three times as long as {@code stop()} takes.
 *
 * <p>Each method or bean is a child of the supervisor, so {@code /actuator/supervisor} shows where it runs.
 *
 * <h2>Scheduled methods</h2>
 *
 * <ul>
 *   <li>A run ends when the returned {@code CompletableFuture}, {@code Mono} or {@code Flux} completes. Runs of one
 *       method never overlap.
 *   <li>Each method has a thread outside {@code child-threads}, so neither jobs nor children delay it.
 *       Different methods therefore run at the same time, even if Spring's scheduler has one thread. Only a scheduler
 *       that is neither Spring's nor based on an executor of the JDK runs them on its own threads.
 *   <li>A cron expression without a zone uses that of the scheduler's clock.
 *   <li>{@code ScheduledTask.cancel()} throws an exception unless the context closes; call {@code SupervisorOperations.pauseSchedules} instead.
 *   <li>The bean must not be a prototype, and a method that returns nothing must not have an {@code @Async} that is woven
 *       with AspectJ.
 *   <li>In the database set-up, a run begins only when the database has noted it, so none begins during an outage. One
 *       that has begun continues for {@code cluster.outage-tolerance}. Between two runs, another node takes over without
 *       waiting for a lost one.
 *   <li>Each run writes to the cluster. A run of more than 30 s logs a warning.
 *   <li>With {@code distributed-supervisor.enabled: false}, each node runs everything.
 * </ul>
 *
 * <p>A changed schedule applies as soon as a node with it has the job. With {@code fixedRate}, a run on demand starts
 * the period again. {@code /actuator/scheduledtasks} knows only the last run on its own node. A {@linkplain #transactional transactional} job
 * cannot have {@code @Async}. In a network partition, the losing side
 * interrupts a running method after 5 s. The beans of a paused process work for a moment when it continues, so use
 * {@code ScheduledRun.incarnation()} as a fencing token where necessary.
 *
 * <h2>Lifecycle beans</h2>
 *
 * <p><b>Start and stop follow Spring's order.</b> Runs begin when all beans have started, and the lifecycle beans that
 * a job uses stop after its run. An annotated bean runs only while the supervisor does, whose lifecycle phase is
 * {@code Integer.MAX_VALUE - 4096}. A bean with a higher phase can therefore stop some time before it starts on another
 * node. To avoid that gap, give the bean and its dependencies a lower phase. Other beans cannot rely on an annotated
 * bean, because it may run elsewhere.
 *
 * <p>If a {@code @Bean} method returns only an interface, annotations in the bean's class are not found, and the start
 * says so.
 *
 * <p>A bean that is a listener container of Kafka starts again after an abnormal stop, even without
 * {@code restartIfStopped}.
 *
 * <h2>Broker listeners</h2>
 *
 * <ul>
 *   <li>Both annotations must be on a method of a singleton bean, and the application must use Spring's default
 *       endpoint registry. RabbitMQ needs Spring Boot 4.1 or newer.
 *   <li>The container exists only on the node that runs it. {@code getListenerContainer(id)} finds it there, but
 *       {@code getListenerContainers()} and container groups leave it out.
 *   <li>With {@code autoStartup} off, the container is created but not started.
 *   <li>With RabbitMQ's {@code acknowledge-mode: none}, the listener first handles all messages that it has already
 *       received, because the broker no longer has them.
 *   <li>The retries of a {@code @RetryableTopic} move with the listener, and one that is not due yet runs on the next
 *       node. The {@code @DltHandler} listens on all nodes.
 * </ul>
 *
 * <p>A container that can no longer listen counts as a crash. It is replaced on the same node, with growing delays and
 * without a limit, and the console shows the reason.
 *
 * <table>
 *   <caption>The container is replaced when</caption>
 *   <tr><th>Broker <th>The container is replaced when
 *   <tr><td>Kafka <td>one of its consumers dies or stops abnormally, for example through
 *       {@code CommonContainerStoppingErrorHandler}, a fatal authorization error or fencing
 *   <tr><td>RabbitMQ <td>it has a fatal error, such as a missing queue of the simple container, or has used up the
 *       attempts of its {@code recoveryBackOff}
 *   <tr><td>JMS <td>the {@code DefaultMessageListenerContainer} has used up the attempts of its {@code backOff}
 * </table>
 *
 * <p>A container that keeps trying by itself is left alone, such as RabbitMQ's direct container without its queue.
 * Containers of other classes, such as those for RabbitMQ's streams and Kafka's share groups, are not watched. Do not
 * restart a failed container yourself: one that has been replaced consumes nothing, and Kafka's
 * {@code restartAfterAuthExceptions} has no effect.
 *
 * <p>The application can still stop or pause a container:
 *
 * <pre>{@code
 * registry.getListenerContainer("orders").stop(); // null on the other nodes
 * }</pre>
 *
 * <p>The container stays stopped or paused until you start or resume it, or until the listener moves or restarts. A
 * record that always fails under {@code CommonContainerStoppingErrorHandler} is tried again after each restart. To stay
 * stopped instead, call {@code setStopContainerAbnormally(false)} on that handler.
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
     * For a scheduled method with {@code @Transactional}: whether its SQL commits together with the end of its run, and so
     * once for each due time. After a conflict or an outage, the run is repeated. Such a method sends durable messages to
     * children instead of calling them, and its transaction may be idle for five minutes or for its {@code timeout}.
     *
     * <p>A run that exceeds this or another limit fails. A frozen node keeps its locks for as long, so a repeated run is
     * also retried after a statement or lock timeout. After 15 attempts, which take over five minutes, it fails too.
     *
     * <p>Turn it off for a method that has {@code @Async}, calls workers or writes to another database. If its node dies
     * just after the commit, the run is then repeated. The same holds in the network set-up, and for a method whose
     * transactions are those of the services that it calls.
     *
     * @return true by default
     */
    boolean transactional() default true;

    /**
     * For a scheduled method without a period, such as {@code @Scheduled(initialDelay = 0)}: confirms that it runs once in
     * the life of the cluster, and not at each start. After an exception it is retried, with delays that grow to a minute,
     * until it succeeds, or until its transaction has met a conflict or a limit 400 times. The job needs a
     * {@linkplain #value name}, which tells that it has run. To run it once more, give it another one.
     * In the network set-up, the life of the cluster ends when its last node stops.
     *
     * @return false by default, with which such a method fails the start
     * @since 0.7.0
     */
    boolean onceEver() default false;

    /**
     * For a lifecycle bean: whether it counts as a crash when {@code isRunning()} has been false for one to two seconds.
     * The bean is then stopped and started again, with growing delays. Otherwise it stays stopped, which lets the
     * application stop it on purpose, and a warning is logged.
     *
     * @return false by default
     */
    boolean restartIfStopped() default false;
}
