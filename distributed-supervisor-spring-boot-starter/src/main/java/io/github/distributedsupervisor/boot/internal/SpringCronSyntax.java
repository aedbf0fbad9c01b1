package io.github.distributedsupervisor.boot.internal;

import io.github.distributedsupervisor.spi.CronSyntax;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;

/** Gives cron expressions in schedules of children the meaning that they have in {@code @Scheduled}. */
public final class SpringCronSyntax implements CronSyntax {

    /** Called by {@link java.util.ServiceLoader}. */
    public SpringCronSyntax() {}

    @Override
    public @Nullable ZonedDateTime next(String expression, ZonedDateTime after) {
        return CronExpression.parse(expression).next(after);
    }
}
