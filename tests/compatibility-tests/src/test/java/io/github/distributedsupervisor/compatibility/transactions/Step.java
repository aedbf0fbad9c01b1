package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.ChildContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What a test lets a child do in the middle of a method. All replicas are in this JVM, so they share the steps. */
interface Step {

    Map<String, Step> OF_REQUEST = new ConcurrentHashMap<>();

    void run(Services services, ChildContext context) throws Exception;

    /** The step runs each time that the method runs for this request. */
    static void always(String request, Step step) {
        OF_REQUEST.put(request, step);
    }

    /** The step runs only the first time. */
    static void once(String request, Step step) {
        always(request, (services, context) -> {
            OF_REQUEST.remove(request);
            step.run(services, context);
        });
    }
}
