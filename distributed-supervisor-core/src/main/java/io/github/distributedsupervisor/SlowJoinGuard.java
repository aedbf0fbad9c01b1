package io.github.distributedsupervisor;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LogListener;
import java.util.concurrent.CancellationException;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Keeps a member in its cluster when its join completes just as the attempt times out.
 *
 * <p>Before the next attempt, Hazelcast clears the address of the master. If the member has joined meanwhile, version
 * 5.7.0 warns that it cannot do so, and then does it anyway. The member rejects its master from then on and splits off.
 * A later repair would come too late, because the next message of the master may already wait for the lock. So this
 * listener throws at the warning, which it receives under that lock and at any log level. Hazelcast logs the exception
 * and goes on with the start.
 */
final class SlowJoinGuard implements LifecycleListener, HazelcastInstanceAware, LogListener {

    private static final String LOGGER = "com.hazelcast.internal.cluster.ClusterService";
    private static final String WARNING = "Cannot set master address to ";

    private SlowJoinGuard() {}

    /** Registers the listener in a configuration. Idempotent. */
    static void addTo(Config config) {
        if (config.getListenerConfigs().stream().noneMatch(each -> each.getImplementation() instanceof SlowJoinGuard)) {
            config.addListenerConfig(new ListenerConfig(new SlowJoinGuard()));
        }
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        hazelcast.getLoggingService().addLogListener(Level.WARNING, this);
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        // Hazelcast accepts only listeners that implement one of its interfaces
    }

    @Override
    public void log(LogEvent event) {
        LogRecord entry = event.getLogRecord();
        if (LOGGER.equals(entry.getLoggerName())
                && String.valueOf(entry.getMessage()).contains(WARNING)) {
            throw new CancellationException("This member was slow to join its cluster, but has joined."
                    + " Hazelcast's next attempt is cancelled. No action is needed.");
        }
    }
}
