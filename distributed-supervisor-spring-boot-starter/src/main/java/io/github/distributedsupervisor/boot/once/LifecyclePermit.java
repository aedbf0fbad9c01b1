package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/**
 * Says whether a lifecycle bean may run on this node. Spring starts and stops a stand-in instead of the bean, so the
 * permit follows Spring's order of phases and dependencies.
 */
final class LifecyclePermit {

    private static final Logger LOG = LogText.logger(LifecyclePermit.class);

    private final String beanName;
    private final Gate<LifecycleChild> gate = new Gate<>();
    private volatile Runnable listener = () -> {};

    LifecyclePermit(String beanName) {
        this.beanName = beanName;
    }

    Gate<LifecycleChild> gate() {
        return gate;
    }

    /** Sets what is called when the gate has opened or closed. Replaces the listener of an earlier child. */
    void onChange(Runnable newListener) {
        listener = newListener;
    }

    private void changed() {
        try {
            listener.run();
        } catch (RejectedExecutionException e) {
            LOG.debug("The supervisor has closed before the bean '{}' was to start or stop", beanName, e);
        }
    }

    /**
     * Returns what Spring starts and stops.
     *
     * @param bean gives the phase; null when Spring does not manage it, for example because of its scope
     * @param timeout how long a stop may take
     */
    SmartLifecycle standIn(@Nullable Lifecycle bean, Duration timeout) {
        return new SmartLifecycle() {

            @Override
            public void start() {
                gate.open();
                changed();
            }

            /** Waits, because Spring stops the dependencies of the bean as soon as this returns. */
            @Override
            public void stop() {
                gate.close();
                changed();
                if (!gate.awaitEmpty(timeout)) {
                    LOG.warn(
                            "The bean '{}' has not stopped within {}; the other beans stop all the same. Consider a"
                                    + " longer spring.lifecycle.timeout-per-shutdown-phase.",
                            beanName,
                            timeout);
                }
            }

            @Override
            public boolean isRunning() {
                return gate.isOpen();
            }

            @Override
            public int getPhase() {
                return bean instanceof SmartLifecycle smart ? smart.getPhase() : DEFAULT_PHASE;
            }
        };
    }
}
