package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.SimpleTimeZoneAwareLocaleContext;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;

/** Carries the locale and the time zone of Spring's {@link LocaleContextHolder}. */
final class LocalePropagator implements ContextPropagator {

    static final String NAME = "locale";

    @Override
    public String name() {
        return NAME;
    }

    /** Returns the language tag and the id of the time zone, with a space between them. Either may be empty. */
    @Override
    public @Nullable Object capture() {
        LocaleContext context = LocaleContextHolder.getLocaleContext();
        if (context == null) {
            return null;
        }
        Locale locale = context.getLocale();
        TimeZone zone = context instanceof TimeZoneAwareLocaleContext aware ? aware.getTimeZone() : null;
        return (locale == null ? "" : locale.toLanguageTag()) + " " + (zone == null ? "" : zone.getID());
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        LocaleContext before = LocaleContextHolder.getLocaleContext();
        hold(value == null ? null : contextOf((String) value));
        return () -> hold(before);
    }

    /** Setting null removes two thread-local entries, which the next read creates again. That is slow for each turn. */
    private static void hold(@Nullable LocaleContext context) {
        if (context != null || LocaleContextHolder.getLocaleContext() != null) {
            LocaleContextHolder.setLocaleContext(context);
        }
    }

    private static LocaleContext contextOf(String text) {
        String[] parts = text.split(" ", 2);
        return new SimpleTimeZoneAwareLocaleContext(
                parts[0].isEmpty() ? null : Locale.forLanguageTag(parts[0]),
                parts[1].isEmpty() ? null : TimeZone.getTimeZone(parts[1]));
    }
}
