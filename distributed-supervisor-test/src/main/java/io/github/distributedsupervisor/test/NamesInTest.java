package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantRules;
import io.github.distributedsupervisor.operations.FailedMessage;

/** Converts between the names that a test writes and those of its children. A test may name any tenant, whichever its thread has. */
record NamesInTest(TenantRules tenants) {

    /** The stored name of the child that the current thread means. */
    String stored(String written) {
        String name = EntityName.stored(written);
        if (TenantNames.hasTenant(name) || !tenants.separates(MessageTable.typeOf(name))) {
            return name;
        }
        String tenant = tenants.currentText();
        if (tenant == null) {
            throw new OtherTenantException("child '" + written + "' belongs to a tenant, but this thread has none."
                    + " Set the tenant first, or name it with EntityName.ofTenant");
        }
        return TenantNames.of(tenant, name);
    }

    /** Leaves out the tenant of the receiver if it is that of the current thread. */
    FailedMessage shown(FailedMessage message) {
        String receiver = message.receiver();
        String tenant = TenantNames.hasTenant(receiver) ? tenants.currentText() : null;
        return tenant == null || !TenantNames.isOf(tenant, receiver)
                ? message
                : new FailedMessage(
                        message.id(),
                        TenantNames.plainOf(receiver),
                        message.method(),
                        message.arguments(),
                        message.status(),
                        message.attempts(),
                        message.cause(),
                        message.dueSince());
    }
}
