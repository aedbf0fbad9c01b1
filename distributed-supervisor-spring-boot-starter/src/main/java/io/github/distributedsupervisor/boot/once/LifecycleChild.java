package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.StopReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/** The child that starts and stops a lifecycle bean. The bean runs while this child runs and Spring permits it. */
final class LifecycleChild implements Child {

    private final SmartLifecycle bean;
    private final LifecyclePermit permit;
    private final Watch watch;
    private Runnable endWatch = () -> {};
    private boolean started;

    /** Notices when the bean has stopped by itself, and lets the child crash. */
    interface Watch {

        /** Called before each start of the bean. Returns what ends the watch. */
        Runnable begin(ChildContext context);
    }

    LifecycleChild(SmartLifecycle bean, LifecyclePermit permit, Watch watch) {
        this.watch = watch;
        this.bean = bean;
        this.permit = permit;
    }

    @Override
    public void onStart(ChildContext context) {
        permit.onChange(() -> context.schedule(Duration.ZERO, () -> follow(context)));
        follow(context);
    }

    private void follow(ChildContext context) {
        if (!started && permit.gate().enter(this)) {
            endWatch = watch.begin(context);
            start();
        } else if (started && !permit.gate().isOpen()) {
            stop();
        }
    }

    private void start() {
        started = true;
        try {
            bean.start();
        } catch (RuntimeException | Error e) {
            try {
                stop(); // it may be partly started, and the next attempt may be on another node
            } catch (RuntimeException failed) {
                e.addSuppressed(failed);
            }
            throw e;
        }
    }

    /** Drops the reminders of a scheduled job that had the same name. */
    @Override
    public void onSchedule(Due due) {}

    @Override
    public void onStop(StopReason reason) {
        if (started) {
            stop();
        }
    }

    /** Waits even when interrupted, because the bean must not start on another node before it has stopped here. */
    private void stop() {
        started = false;
        endWatch.run();
        try {
            boolean running = bean.isRunning();
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            // also when it is not running, because it may be about to connect again
            bean.stop(() -> stopped.complete(null));
            if (running) {
                stopped.join();
            }
        } finally {
            permit.gate().leave(this);
        }
    }
}
