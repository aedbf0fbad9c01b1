package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/**
 * Puts an entity to sleep just before its next turn, which wakes it with nothing but its saved state. A sleep after
 * each turn would change its status, and let it miss events. Used by one thread at a time.
 */
final class EntityRestores {

    /** A {@code @Scheduled} method counts as a timer, because each new instance would run it again. */
    private static final ClassValue<Boolean> IS_RESTORED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ChildClass.of(type).entity()
                    && Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                            .noneMatch(method -> MergedAnnotations.from(method).isPresent(Scheduled.class));
        }
    };

    private final ChildTypes types;

    /** The start ids of the children that have had a turn. */
    private final Set<UUID> used = new HashSet<>();

    EntityRestores(ChildTypes types) {
        this.types = types;
    }

    void beforeTurn(ProbedLife life) {
        ChildRecord record = life.record();
        boolean restored =
                types.classOf(record.spec().type()).filter(IS_RESTORED::get).isPresent();
        if (restored && !used.add(record.startId()) && !life.thread.isRunning()) {
            life.host.stops().passivateEarly(life.name());
            life.thread.runAll();
        }
    }
}
