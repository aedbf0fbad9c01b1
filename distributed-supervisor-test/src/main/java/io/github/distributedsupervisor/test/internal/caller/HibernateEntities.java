package io.github.distributedsupervisor.test.internal.caller;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.event.internal.EvictVisitor;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.RefreshContext;

/** Refreshes the entities of a Hibernate session, and detaches those without a row. Loaded only with Hibernate. */
final class HibernateEntities {

    private HibernateEntities() {}

    static boolean areIn(EntityManager manager) {
        return manager.getDelegate() instanceof EventSource;
    }

    /** A failed refresh would mark the transaction for a rollback. */
    static void refresh(EntityManager manager) {
        EventSource session = (EventSource) manager.getDelegate();
        Map<Boolean, List<Object>> byHasRow = Stream.of(
                        session.getPersistenceContext().reentrantSafeEntityEntries())
                .map(Map.Entry::getKey)
                .collect(Collectors.partitioningBy(entity -> session.getEntityPersister(null, entity)
                                .getDatabaseSnapshot(session.getIdentifier(entity), session)
                        != null));
        List<Object> deleted = byHasRow.getOrDefault(false, List.of());
        for (Object entity : byHasRow.getOrDefault(true, List.of())) {
            if (session.contains(entity)) {
                // Hibernate 7.2 cascades along the old associations, except to entities that count as refreshed.
                RefreshContext refreshed = RefreshContext.create();
                deleted.forEach(refreshed::add);
                session.refresh(session.getEntityName(entity), entity, refreshed);
            }
        }
        deleted.forEach(entity -> detachAlone(entity, session));
    }

    /** {@code detach} would cascade to entities that the turn has moved to another owner. */
    private static void detachAlone(Object entity, EventSource session) {
        PersistenceContext context = session.getPersistenceContext();
        EntityEntry entry = context.getEntry(entity);
        if (entry == null) {
            return;
        }
        if (entry.getPersister().hasNaturalIdentifier()) {
            context.getNaturalIdResolutions().handleEviction(entry.getId(), entity, entry.getPersister());
        }
        new EvictVisitor(session, entity).process(entity, entry.getPersister());
        context.removeEntityHolder(entry.getEntityKey());
        context.removeEntry(entity);
    }
}
