package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.springframework.context.PayloadApplicationEvent;

/** Selects the listeners of an event that does not pass through Spring's multicaster, as that would. Any thread. */
final class KnownListeners {

    private static final Logger LOGGER = LogText.logger(KnownListeners.class);

    private final List<Known> all = new CopyOnWriteArrayList<>();
    private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

    /** @param method the one that Spring knows */
    record Known(BeanListener listener, Method method, EventSelection selection) {}

    void add(BeanListener listener, Method method, EventSelection selection) {
        all.add(new Known(listener, method, selection));
    }

    List<Known> of(Object event) {
        PayloadApplicationEvent<?> wrapped = new PayloadApplicationEvent<>(this, event);
        List<Known> fitting =
                all.stream().filter(each -> each.selection().fits(wrapped)).toList();
        if (fitting.isEmpty() && reported.add(event.getClass())) {
            LOGGER.warn(
                    "Nobody gets the {} that was given to supervisor.events(), because no @DurableEventListener takes it."
                            + " Ordinary listeners get only the events of publishEvent.",
                    event.getClass().getName());
        }
        return fitting.stream()
                .filter(each -> each.selection().shouldHandle(wrapped))
                .toList();
    }
}
