package io.github.distributedsupervisor.boot.internal.brokers;

import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.util.ClassUtils;

/** Asks a bean that is a container of Kafka why it has stopped. Works without that library, too. */
public final class KafkaBeans {

    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.kafka.listener.AbstractMessageListenerContainer", KafkaBeans.class.getClassLoader());

    private KafkaBeans() {}

    /** Whether the bean is a container of which a consumer has stopped after an error. */
    public static boolean hasFailed(Object bean) {
        return PRESENT
                && bean instanceof AbstractMessageListenerContainer<?, ?> container
                && !container.isInExpectedState();
    }
}
