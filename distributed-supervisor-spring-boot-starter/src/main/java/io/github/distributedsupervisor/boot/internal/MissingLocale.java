package io.github.distributedsupervisor.boot.internal;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.EmptyContext;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.i18n.LocaleContextHolder;

/** Warns once when a child or listener asks Spring for the current locale, and so gets the default one. */
public final class MissingLocale implements EmptyContext {

    private static final Logger LOGGER = LogText.logger(MissingLocale.class);

    private final AtomicBoolean warned = new AtomicBoolean();

    @Override
    public String name() {
        return "missing-locale";
    }

    @Override
    public Runnable cleanUp() {
        return LocaleContextHolder.getLocaleContext() == null ? LocaleContextHolder::resetLocaleContext : () -> {};
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        if (warned.get() || LocaleContextHolder.getLocaleContext() != null) {
            return cleanUp();
        }
        LocaleContextHolder.setLocaleContext(this::warn);
        return LocaleContextHolder::resetLocaleContext;
    }

    private Locale warn() {
        Locale fallback = LocaleContextHolder.getLocale(null);
        if (warned.compareAndSet(false, true)) {
            LOGGER.warn(
                    "An entity, worker or durable listener has asked for the current locale, and gets the default"
                            + " locale '{}' instead of its caller's. To use the caller's locale, pass it as an argument"
                            + " or in the event.",
                    fallback,
                    new IllegalStateException("this code has asked"));
        }
        return fallback;
    }
}
