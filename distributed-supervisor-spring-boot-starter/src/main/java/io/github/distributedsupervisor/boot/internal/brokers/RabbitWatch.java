package io.github.distributedsupervisor.boot.internal.brokers;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener.Watched;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.MessageListenerContainer;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.ListenerContainerConsumerFailedEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.backoff.BackOff;

/** Follows one container of RabbitMQ: its fatal errors, its attempts to connect, and the calls of its listener. */
final class RabbitWatch {

    /** How long a broker gets to confirm the end of a consumer whose listener is idle. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(5);

    private final AbstractMessageListenerContainer container;
    private final AtomicInteger calls = new AtomicInteger();

    private RabbitWatch(AbstractMessageListenerContainer container) {
        this.container = container;
    }

    /** Watches a container that is not initialized yet. */
    static Watched<MessageListenerContainer> of(MessageListenerContainer container, Consumer<String> failed) {
        if (container instanceof AbstractMessageListenerContainer usual) {
            RabbitWatch watch = new RabbitWatch(usual);
            watch.install(failed);
            return new Watched<>(container, watch::end);
        }
        return new Watched<>(container, () -> ContainerWaits.stop(container));
    }

    private void install(Consumer<String> failed) {
        Advice[] advice = (Advice[]) Objects.requireNonNull(read("getAdviceChain"));
        MethodInterceptor counting = this::count;
        container.setAdviceChain(
                Stream.concat(Stream.of(counting), Stream.of(advice)).toArray(Advice[]::new));
        container.setRecoveryBackOff(
                new ReportingBackOff((BackOff) Objects.requireNonNull(read("getRecoveryBackOff")), failed));
        ApplicationEventPublisher application = (ApplicationEventPublisher) read("getApplicationEventPublisher");
        container.setApplicationEventPublisher(event -> {
            // a stop by the application interrupts slow consumers, which counts as fatal too
            if (event instanceof ListenerContainerConsumerFailedEvent failure
                    && failure.isFatal()
                    && !(failure.getThrowable() instanceof InterruptedException)) {
                failed.accept("has stopped itself: " + failure.getReason());
            }
            if (application != null) {
                application.publishEvent(event);
            }
        });
    }

    /** Calls a protected getter. The application's factory chooses the class, so there can be no subclass. */
    private @Nullable Object read(String getter) {
        Method method = Objects.requireNonNull(
                ReflectionUtils.findMethod(AbstractMessageListenerContainer.class, getter),
                () -> "this version of Spring AMQP is not supported, because its containers lack " + getter);
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, container);
    }

    private @Nullable Object count(MethodInvocation call) throws Throwable {
        calls.incrementAndGet();
        try {
            return call.proceed();
        } finally {
            calls.decrementAndGet();
        }
    }

    private void end() {
        container.setShutdownTimeout(Integer.MAX_VALUE); // by default, it waits only five seconds for its listener
        // without acknowledgements, the broker has forgotten the messages that were fetched ahead
        boolean returnsMessages = !container.getAcknowledgeMode().isAutoAck();
        if (container instanceof DirectMessageListenerContainer) {
            stopDirect(returnsMessages);
        } else {
            container.setForceStop(returnsMessages);
            container.stop();
        }
        container.setQueues(); // the application may still hold the container, and start it
        // the container does not wait for a call whose connection is lost, or that an earlier stop has left behind
        ContainerWaits.until(() -> calls.get() == 0);
        container.destroy();
    }

    /**
     * This container waits until the broker has confirmed the end of each consumer, which never happens on a closed
     * channel. So it waits on a thread that can be interrupted.
     */
    private void stopDirect(boolean returnsMessages) {
        List<Thread> waiting = new CopyOnWriteArrayList<>();
        Executor threads = task -> {
            Thread thread = DaemonThread.create("distributed-supervisor-listener-stop", task);
            thread.start();
            waiting.add(thread);
        };
        container.setTaskExecutor(threads);
        container.setForceStop(false); // it would end a consumer only after its next message
        if (returnsMessages) {
            container.stop(() -> {}); // gives back what arrives from now on
        } else {
            threads.execute(container::stop);
        }
        awaitConfirmation(waiting);
        waiting.forEach(Thread::interrupt);
    }

    private void awaitConfirmation(List<Thread> waiting) {
        long[] idleSince = {System.nanoTime()};
        ContainerWaits.until(() -> {
            if (calls.get() > 0) {
                idleSince[0] = System.nanoTime();
            }
            return waiting.stream().noneMatch(Thread::isAlive)
                    || System.nanoTime() - idleSince[0] >= CONFIRMATION.toNanos();
        });
    }
}
