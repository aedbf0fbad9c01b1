package io.github.distributedsupervisor.test.internal.caller;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityNotFoundException;
import java.util.Collection;
import java.util.List;
import org.hibernate.Session;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ClassUtils;

/** Keeps the JPA entities of a test in step with turns, which have their own entity managers. Loaded only with JPA. */
final class ManagedEntities {

    private static final boolean HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", ManagedEntities.class.getClassLoader());

    private ManagedEntities() {}

    static void flush(Collection<Object> resources) {
        managersIn(resources).forEach(EntityManager::flush);
    }

    /** Only Hibernate lists its entities. Those of another provider are detached. */
    static void refresh(Collection<Object> resources) {
        for (EntityManager manager : managersIn(resources)) {
            if (HIBERNATE && manager.getDelegate() instanceof Session session) {
                List.copyOf(session.getManagedEntities()).forEach(entity -> refresh(manager, entity));
            } else {
                manager.clear();
            }
        }
    }

    private static void refresh(EntityManager manager, Object entity) {
        try {
            if (manager.contains(entity)) {
                manager.refresh(entity);
            }
        } catch (EntityNotFoundException deleted) {
            manager.detach(entity);
        }
    }

    private static List<EntityManager> managersIn(Collection<Object> resources) {
        return resources.stream()
                .filter(EntityManagerHolder.class::isInstance)
                .map(each -> ((EntityManagerHolder) each).getEntityManager())
                .filter(manager -> manager.getTransaction().isActive())
                .toList();
    }
}
