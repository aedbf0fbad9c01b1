package io.github.distributedsupervisor.boot.features;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * One application, started as the nodes of a cluster and with {@code distributed-supervisor.enabled=false}. The
 * application declares its class of children as a prototype. Without a supervisor, that bean is a singleton.
 */
final class Applications implements AutoCloseable {

    @EnableAutoConfiguration
    static class Boot {}

    private static final String WEB = "spring.main.web-application-type";

    private final Class<?> configuration;
    private final Class<? extends Child> type;
    private final String[] properties;
    private final SupervisorCluster cluster;
    private final List<String> children = new ArrayList<>();
    private @Nullable ConfigurableApplicationContext plain;
    private int started;

    Applications(int nodes, Class<?> configuration, Class<? extends Child> type, String... properties) {
        this.configuration = configuration;
        this.type = type;
        this.properties = properties.clone();
        System.setProperty(WEB, "none"); // Spring Boot reads this before the properties of the cluster
        try {
            this.cluster = SupervisorCluster.builder()
                    .nodes(nodes)
                    .classes(Boot.class, configuration)
                    .properties(properties)
                    .start();
        } finally {
            System.clearProperty(WEB);
        }
    }

    /** Creates a new bean or child, and returns what its callers get. Children run on node 0. */
    <T> T create(Where where, Class<T> as) {
        if (where == Where.PLAIN_BEAN) {
            plain = startPlain();
            return plain.getBean(as);
        }
        String name = "child-" + started++;
        children.add(name);
        SupervisorNode host = supervisor().nodes().stream()
                .filter(SupervisorNode::local)
                .findFirst()
                .orElseThrow();
        supervisor().startChild(ChildSpec.of(type).name(name), host);
        return cluster.supervisor(where == Where.LOCAL_CHILD ? 0 : 1).child(name, as);
    }

    private ConfigurableApplicationContext startPlain() {
        SpringApplication application = new SpringApplication(Boot.class, configuration);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        ApplicationContextInitializer<GenericApplicationContext> withoutSupervisor = context -> {
            TestPropertyValues.of(properties)
                    .and("distributed-supervisor.enabled=false")
                    .applyTo(context);
            context.addBeanFactoryPostProcessor(beans -> Stream.of(beans.getBeanNamesForType(type, true, false))
                    .forEach(name -> beans.getBeanDefinition(name).setScope(BeanDefinition.SCOPE_SINGLETON)));
        };
        application.addInitializers(withoutSupervisor);
        return application.run();
    }

    /** The context in which the bean or child exists that was created last. */
    ConfigurableApplicationContext context(Where where) {
        return where == Where.PLAIN_BEAN ? Objects.requireNonNull(plain) : node(0);
    }

    ConfigurableApplicationContext node(int index) {
        return (ConfigurableApplicationContext) cluster.node(index).applicationContext();
    }

    DistributedSupervisor supervisor() {
        return cluster.supervisor(0);
    }

    String lastChild() {
        return children.get(children.size() - 1);
    }

    /** Ends what a test has created. */
    void clear() {
        children.forEach(supervisor()::terminateChild);
        children.clear();
        if (plain != null) {
            plain.close();
            plain = null;
        }
    }

    @Override
    public void close() {
        try {
            clear();
        } finally {
            cluster.close();
        }
    }
}
