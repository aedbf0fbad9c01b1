package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.CurrentEvent;
import io.github.distributedsupervisor.internal.turn.transactions.CurrentRun;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Warns once for each method when work relies on a request key although its retries can outlast the receipt. Thread-safe. */
final class ExpiringKeys {

    private static final Logger LOG = LogText.logger(ExpiringKeys.class);

    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    /** Called on the thread of the caller. */
    void check(OnceMethod method, String signature) {
        if (method.keyIndex() >= 0 && (CurrentEvent.id() != null || CurrentRun.exists()) && reported.add(signature)) {
            LOG.warn(
                    "{} calls {}, whose request key is kept for {} minutes. A listener, job or reminder can be retried later"
                            + " than that, and the call would then take effect twice. Send a durable message from a"
                            + " transactional listener or job instead, or let the entity keep the key in its state. This is"
                            + " logged only once",
                    CurrentRun.exists() ? "child '" + CurrentChild.name() + "'" : "a durable listener",
                    signature,
                    Duration.ofMillis(method.keepMillis()).toMinutes(),
                    new IllegalStateException("this code has called"));
        }
    }
}
