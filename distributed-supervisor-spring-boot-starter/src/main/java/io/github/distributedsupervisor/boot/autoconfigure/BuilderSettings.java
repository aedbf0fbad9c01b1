package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.boot.internal.setup.GivenProperties;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/** Gives the builder of a supervisor the values of its properties. */
record BuilderSettings(ConfigurableListableBeanFactory beanFactory, Environment environment) {

    private static final String[] BACK_OFF = {
        "restart.backoff.initial",
        "restart.backoff.multiplier",
        "restart.backoff.max",
        "restart.backoff.jitter",
        "restart.backoff.reset-after"
    };

    void apply(DistributedSupervisorBuilder builder, SupervisorProperties properties) {
        builder.nodeName(StringUtils.hasText(properties.nodeName()) ? properties.nodeName() : null)
                .callTimeout(properties.callTimeoutOrDefault())
                .startTimeout(properties.startTimeout())
                .handoffTimeout(properties.handoffTimeout())
                .drainTimeout(properties.drainTimeout())
                .sweepInterval(properties.sweepInterval())
                .quorum(Quorum.parse(properties.minNodes()))
                .lease(properties.lease())
                .rebalance(
                        properties.rebalance().stableAfter(),
                        properties.rebalance().maxConcurrentMoves())
                .minResidency(properties.rebalance().minResidency())
                .capacity(properties.mailbox().capacity(), properties.mailbox().maxInFlight())
                .sizeLimits(bytes(properties.maxMessageSize()), bytes(properties.maxStateSize()))
                .maxReceiptsSize(bytes(properties.maxReceiptsSize()))
                .maxStreams(properties.streams().maxOpen())
                .childThreads(properties.childThreads())
                .backupCount(properties.backupCount())
                .historySize(properties.historySize())
                .nodes(properties.nodes().toArray(String[]::new))
                .nodeMonitoring(properties.nodeMonitoring())
                .virtualThreads(Threading.VIRTUAL.isActive(environment));
        if (setsAny(builder.name(), "restart.max-restarts", "restart.within")) {
            builder.restartIntensity(properties.restart().intensity());
        }
        if (setsAny(builder.name(), BACK_OFF)) {
            builder.restartBackOff(properties.restart().backoff().toBackOff());
        }
        DataSize maxMemory = properties.mailbox().maxMemory();
        if (maxMemory != null) {
            builder.messageMemory(maxMemory.toBytes());
        }
        beanFactory.getBeanProvider(PlacementStrategy.class).ifUnique(builder::placement);
        messagePackages(properties).stream().filter(StringUtils::hasText).forEach(builder::messagePackage);
    }

    /** A further supervisor also has the values of the first one. */
    private boolean setsAny(
            String supervisor,
            String... names) { // the name of the first supervisor need not be valid as a part of a property's name
        boolean mayBeFurther = ConfigurationPropertyName.isValid(supervisor);
        GivenProperties given = new GivenProperties(environment);
        return Stream.of(names)
                .anyMatch(name ->
                        given.has(name) || (mayBeFurther && given.has("supervisors." + supervisor + "." + name)));
    }

    private static int bytes(DataSize size) {
        return (int) Math.max(-1, Math.min(Integer.MAX_VALUE, size.toBytes())); // core refuses values below 1
    }

    private List<String> messagePackages(SupervisorProperties properties) {
        List<String> packages = new ArrayList<>(properties.messagePackages());
        if (AutoConfigurationPackages.has(beanFactory)) {
            packages.addAll(AutoConfigurationPackages.get(beanFactory));
        }
        // A module test of Spring Modulith narrows those packages to its module, which also uses the values of others.
        for (String name : beanFactory.getBeanDefinitionNames()) {
            if (beanFactory.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                    && bean.getFactoryMethodMetadata() == null
                    && bean.getMetadata().isAnnotated(SpringBootApplication.class.getName())
                    && !bean.getMetadata().hasAnnotation(AutoConfigurationPackage.class.getName())) {
                packages.add(ClassUtils.getPackageName(bean.getMetadata().getClassName()));
            }
        }
        return packages;
    }
}
