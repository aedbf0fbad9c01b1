package io.github.distributedsupervisor.boot.tenantkey.holder;

import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;

/** Has a filter that is optional, and a formatter for each thread. */
class Invoices {

    private static final List<String> ALL = List.of("acme 1001", "globex 1001");
    private static final ThreadLocal<NumberFormat> FORMAT =
            ThreadLocal.withInitial(() -> NumberFormat.getInstance(Locale.ROOT));

    String visible() {
        String tenant = TenantContext.get();
        Long user = TenantContext.Request.USER.get();
        return ALL.stream()
                        .filter(each -> tenant == null || each.startsWith(tenant))
                        .toList()
                + (user == null ? "" : " for " + FORMAT.get().format(user));
    }
}
