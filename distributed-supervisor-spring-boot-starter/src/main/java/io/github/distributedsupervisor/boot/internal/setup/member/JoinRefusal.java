package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LogListener;
import java.util.EventListener;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Remembers why a cluster refused the last member that was started. Hazelcast writes the reason only into the log. The
 * exception that ends the application says only "Node failed to start!".
 */
public final class JoinRefusal implements LifecycleListener, HazelcastInstanceAware, LogListener {

    private static final Pattern REASON = Pattern.compile(
            "(?:Reason of failure for node join|A Configuration mismatch was detected): (.*)", Pattern.DOTALL);

    private static volatile @Nullable String last;

    /** Registers the listener in a configuration. Idempotent. */
    static void observe(Config config) {
        for (ListenerConfig present : config.getListenerConfigs()) {
            EventListener listener = present.getImplementation();
            if (listener instanceof JoinRefusal) {
                return;
            }
        }
        config.addListenerConfig(new ListenerConfig(new JoinRefusal()));
    }

    public static @Nullable String last() {
        return last;
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        last = null;
        hazelcast.getLoggingService().addLogListener(Level.SEVERE, this);
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        // not needed, but Hazelcast accepts only listeners that implement one of its interfaces
    }

    @Override
    public void log(LogEvent event) {
        Matcher reason = REASON.matcher(String.valueOf(event.getLogRecord().getMessage()));
        if (reason.find()) {
            last = reason.group(1);
        }
    }
}
