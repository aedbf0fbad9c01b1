package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.spi.ExceptionForm;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.util.ClassUtils;

/** The exceptions of method validation and of Spring Security, and how they get to a caller. Both are optional. */
final class RefusalForms {

    private static final String DENIAL = "org.springframework.security.access.AccessDeniedException";
    private static final String VIOLATION = "jakarta.validation.ConstraintViolationException";
    private static final Set<String> VERDICTS =
            Set.of(DENIAL, VIOLATION, "org.springframework.validation.method.MethodValidationException");

    private RefusalForms() {}

    /** @param children the classes of the application's children, by name */
    static void registerWith(DistributedSupervisorBuilder builder, Map<String, Class<?>> children) {
        ClassLoader loader = RefusalForms.class.getClassLoader();
        builder.exceptionForm(new MethodValidationForm(children));
        if (ClassUtils.isPresent(VIOLATION, loader)) {
            builder.exceptionForm(new ViolationsForm(children));
        }
        if (ClassUtils.isPresent(DENIAL, loader)) {
            Security.registerWith(builder);
        }
    }

    /** Whether an exception can be the verdict on the result of a method that has run to its end. */
    static boolean isVerdict(Throwable failure) {
        for (Class<?> each = failure.getClass(); each != null; each = each.getSuperclass()) {
            if (VERDICTS.contains(each.getName())) {
                return true;
            }
        }
        return false;
    }

    /** The value, or a text that says why it is missing. */
    static @Nullable Object orNote(@Nullable Object value, Predicate<Object> sendable) {
        return value == null || sendable.test(value)
                ? value
                : "(a " + value.getClass().getName() + " that the child could not send)";
    }

    private record ByMessage<E extends Exception>(Class<E> type, Function<String, E> constructor)
            implements ExceptionForm<E> {

        @Override
        public E recreate(@Nullable String message, @Nullable Object description) {
            return constructor.apply(Objects.toString(message, ""));
        }
    }

    private static final class Security {

        static void registerWith(DistributedSupervisorBuilder builder) {
            builder.exceptionForm(new ByMessage<>(AccessDeniedException.class, AccessDeniedException::new))
                    .exceptionForm(
                            new ByMessage<>(AuthorizationDeniedException.class, AuthorizationDeniedException::new))
                    .exceptionForm(new ByMessage<>(
                            AuthenticationCredentialsNotFoundException.class,
                            AuthenticationCredentialsNotFoundException::new))
                    .exceptionForm(new ByMessage<>(
                            InsufficientAuthenticationException.class, InsufficientAuthenticationException::new));
        }
    }
}
