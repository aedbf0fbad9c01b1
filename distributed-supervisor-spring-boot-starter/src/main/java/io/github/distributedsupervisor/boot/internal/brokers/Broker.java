package io.github.distributedsupervisor.boot.internal.brokers;

import java.lang.reflect.AnnotatedElement;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** The supported kinds of listeners. Their libraries are optional, so each class is loaded only when it is needed. */
public enum Broker {
    JMS(
            "org.springframework.jms.annotation.JmsListener",
            "org.springframework.jms.config.internalJmsListenerEndpointRegistry"),
    KAFKA(
            "org.springframework.kafka.annotation.KafkaListener",
            "org.springframework.kafka.config.internalKafkaListenerEndpointRegistry"),
    RABBIT(
            "org.springframework.amqp.rabbit.annotation.RabbitListener",
            "org.springframework.amqp.rabbit.config.internalRabbitListenerEndpointRegistry");

    private final String annotation;
    private final String registryBean;

    Broker(String annotation, String registryBean) {
        this.annotation = annotation;
        this.registryBean = registryBean;
    }

    /** Whether a method or class has the listener annotation of a supported broker. */
    public static boolean listens(AnnotatedElement element) {
        return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
                .anyMatch(each -> isSupported(each.getType()));
    }

    private static boolean isSupported(Class<?> annotationType) {
        return Stream.of(values())
                .anyMatch(each -> each.annotation.equals(annotationType.getName()) && each.fitsLibrary());
    }

    /** The registry of Spring AMQP has other signatures before version 4.1. */
    private boolean fitsLibrary() {
        return this != RABBIT
                || ClassUtils.isPresent(
                        "org.springframework.amqp.core.MessageListenerContainer", Broker.class.getClassLoader());
    }

    private Class<?> registry() {
        return switch (this) {
            case JMS -> JmsListeners.class;
            case KAFKA -> KafkaListeners.class;
            case RABBIT -> RabbitListeners.class;
        };
    }

    /** Replaces Spring's own registries of listener containers with subclasses. Leaves those of the application. */
    public static final class Registrar implements BeanDefinitionRegistryPostProcessor {

        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            for (Broker broker : values()) {
                // an application that was compiled ahead of time already has the subclasses
                if (!AotDetector.useGeneratedArtifacts()
                        && registry.containsBeanDefinition(broker.registryBean)
                        && broker.fitsLibrary()
                        && isOfSpring(registry.getBeanDefinition(broker.registryBean))) {
                    registry.removeBeanDefinition(broker.registryBean);
                    registry.registerBeanDefinition(broker.registryBean, new RootBeanDefinition(broker.registry()));
                }
            }
        }

        private static boolean isOfSpring(BeanDefinition definition) {
            String source = definition.getFactoryBeanName() != null
                    ? definition.getFactoryBeanName()
                    : definition.getBeanClassName();
            return source != null && source.startsWith("org.springframework.");
        }
    }
}
