package io.github.distributedsupervisor.boot.tenantkey.holder;

import org.jspecify.annotations.Nullable;
import org.springframework.core.NamedThreadLocal;

/** The usual holder. */
final class TenantContext {

    private static final ThreadLocal<String> CURRENT = new InheritableThreadLocal<>();

    private TenantContext() {}

    static @Nullable String get() {
        return CURRENT.get();
    }

    static void set(String tenant) {
        CURRENT.set(tenant);
    }

    static void clear() {
        CURRENT.remove();
        Request.USER.remove();
    }

    static final class Request {

        static final ThreadLocal<Long> USER = new NamedThreadLocal<>("user");

        private Request() {}
    }
}
