package io.github.distributedsupervisor.sample.node;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Closes the application before the JVM runs its shutdown hooks. H2 closes a shared file in a hook of its own, which
 * cannot be turned off and would run while the children still save their states. Other databases do not need this.
 */
public final class OrderlyStop {

    private OrderlyStop() {}

    /**
     * Handles Ctrl+C and SIGTERM. The exit status stays that of the JVM.
     *
     * @param application the running application
     */
    public static void onSignals(ConfigurableApplicationContext application) {
        on("INT", () -> exit(application, 130));
        on("TERM", () -> exit(application, 143));
    }

    static void exit(ConfigurableApplicationContext application, int status) {
        Thread stop = new Thread(
                () -> {
                    application.close();
                    Runtime.getRuntime().exit(status);
                },
                "node-stop");
        stop.setDaemon(false); // or the JVM would run its hooks as soon as the web server has stopped
        stop.start();
    }

    /** Handles a signal by reflection, because the compiler warns of the JDK's only API for signals. */
    private static void on(String name, Runnable stop) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            var run =
                    MethodHandles.publicLookup().findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
            Object handler = MethodHandleProxies.asInterfaceInstance(
                    handlerType, MethodHandles.dropArguments(run.bindTo(stop), 0, signal));
            signal.getMethod("handle", signal, handlerType)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(OrderlyStop.class)
                    .debug("Cannot handle signals, so the shutdown hooks run at once", e);
        }
    }
}
