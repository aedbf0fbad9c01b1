package io.github.distributedsupervisor.boot.internal.context;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Finds the tenant resolvers of the application's factories, without creating a lazy one. Loaded only with Hibernate. */
public final class TenantResolvers {

    private final ConfigurableListableBeanFactory beanFactory;

    private record Found(Map<String, TenantCheck.Resolver> resolvers, List<String> unreadFactories) {}

    private volatile Found found = new Found(Map.of(), List.of());

    public TenantResolvers(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    /** Called when all beans exist. A factory is read at the first message, because it may still be starting in the background. */
    public void findFactories() {
        found = new Found(Map.of(), List.of(beanFactory.getBeanNamesForType(EntityManagerFactory.class, false, false)));
    }

    /** Called when all beans exist. Waits for a factory that is starting in the background. */
    public boolean exist() {
        findFactories();
        return !resolvers().isEmpty();
    }

    /** Threads that read the same factory at once get the same result. */
    public Map<String, TenantCheck.Resolver> resolvers() {
        Found now = found;
        for (String bean : now.unreadFactories()) {
            if (beanFactory.containsSingleton(bean)) {
                now = read(bean, now);
                found = now;
            }
        }
        return now.resolvers();
    }

    private Found read(String bean, Found before) {
        Map<String, TenantCheck.Resolver> resolvers = new HashMap<>(before.resolvers());
        try {
            SessionFactoryImplementor factory =
                    beanFactory.getBean(bean, EntityManagerFactory.class).unwrap(SessionFactoryImplementor.class);
            if (factory != null && factory.getCurrentTenantIdentifierResolver() instanceof CheckedResolver resolver) {
                resolvers.put(bean, resolver);
            }
        } catch (PersistenceException e) {
            // the factory of another provider
        }
        return new Found(
                resolvers,
                before.unreadFactories().stream()
                        .filter(each -> !each.equals(bean))
                        .toList());
    }
}
