package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.threadlocals.ApplicationPackages;
import java.util.regex.Pattern;

/** Tells the accessors of the application from those of libraries, which hold the user, the MDC, the locale, the trace and the request. */
final class OwnAccessors {

    private static final String LIBRARIES = "(io\\.(micrometer|opentelemetry|sentry)|org\\.springframework|reactor"
            + "|io\\.github\\.distributedsupervisor\\.boot\\.internal\\.context)\\..*";

    private static final Pattern ACCESSOR = Pattern.compile(LIBRARIES + "Accessor");

    private static final ClassValue<Boolean> OF_LIBRARY = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ACCESSOR.matcher(type.getName()).matches();
        }
    };

    /** The packages of the application that are below those of a library, such as org.springframework.samples. */
    private final ApplicationPackages belowLibraries;

    OwnAccessors(ApplicationPackages packages) {
        this.belowLibraries = new ApplicationPackages(packages.names().stream()
                .filter(name -> name.matches(LIBRARIES))
                .toList());
    }

    boolean include(Class<?> accessor) {
        return !OF_LIBRARY.get(accessor)
                || (!belowLibraries.names().isEmpty() && belowLibraries.contain(accessor.getName()));
    }
}
