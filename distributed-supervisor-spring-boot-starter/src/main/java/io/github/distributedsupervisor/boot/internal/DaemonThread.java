package io.github.distributedsupervisor.boot.internal;

/** Creates the starter's own threads, which do not keep the JVM alive. */
public final class DaemonThread {

    private DaemonThread() {}

    public static Thread create(String name, Runnable task) {
        return daemon(new Thread(task, name));
    }

    /** The thread inherits no value of a thread-local variable, such as the tenant of its creator. */
    public static Thread withoutContext(String name, Runnable task) {
        return daemon(new Thread(null, task, name, 0, false));
    }

    private static Thread daemon(Thread thread) {
        thread.setDaemon(true);
        return thread;
    }
}
