package io.github.distributedsupervisor.compatibility.plainspring;

import io.micrometer.context.ThreadLocalAccessor;
import java.util.Objects;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** The tenant of a thread. New threads inherit it, as in many applications. */
final class Tenant implements ThreadLocalAccessor<String> {

    private static final ThreadLocal<String> CURRENT = new InheritableThreadLocal<>();

    static String current() {
        return Objects.requireNonNullElse(CURRENT.get(), "default");
    }

    static <T> T with(String tenant, ThrowingSupplier<T> code) throws Throwable {
        CURRENT.set(tenant);
        try {
            return code.get();
        } finally {
            CURRENT.remove();
        }
    }

    @Override
    public Object key() {
        return "tenant";
    }

    @Override
    public String getValue() {
        return CURRENT.get();
    }

    @Override
    public void setValue(String value) {
        CURRENT.set(value);
    }

    @Override
    public void setValue() {
        CURRENT.remove();
    }
}
