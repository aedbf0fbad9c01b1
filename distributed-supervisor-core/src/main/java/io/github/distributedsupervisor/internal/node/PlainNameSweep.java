package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Renames the entities that nobody asks for, a page at a time, and stops those of this node that still run under plain names. Each
 * node takes the names that it coordinates. Runs on its own thread.
 */
final class PlainNameSweep {

    private static final Logger LOG = LogText.logger(PlainNameSweep.class);

    private static final long STEP_MILLIS = 100;
    private static final long PAGE_MILLIS = 200;
    private static final int PAGE = 200;
    private static final int RECEIVERS = 1_000;

    private final TenantMigration migration;
    private final EntityRenamer renamer;
    private final NodeContext context;
    private final ChildHost host;
    private final Consumer<String> wake;
    private final Timer thread;
    private final LimitedWarnings warnings;

    /** The entities that this node has stopped, although they have work of their own: their new names by their plain ones. */
    private final Map<String, String> interrupted = new ConcurrentHashMap<>();

    /** The types that this pass has not finished, and the last name in the first of them. */
    private final TreeSet<String> types = new TreeSet<>();

    private String after = "";
    private boolean needsPass = true;
    private Set<String> nodes = Set.of();
    private long withoutOwner;
    private String example = "";
    private long renamed;

    /** Null when this node has seen all receivers. */
    private @Nullable String afterReceiver = "";

    private long tenantsSince;

    PlainNameSweep(TenantMigration migration, ChildHost host, Consumer<String> wake) {
        this.migration = migration;
        this.renamer = migration.renamer;
        this.context = renamer.context();
        this.host = host;
        this.wake = wake;
        this.thread = context.threads().ownThread("tenants");
        this.warnings = new LimitedWarnings(LOG, context.time(), 1, Duration.ofMinutes(1));
    }

    void begin() {
        thread.after(STEP_MILLIS, this::step);
    }

    private void step() {
        boolean busy = true;
        try {
            busy = !migration.hasBegun()
                    || (context.leases().holds() && context.saves().outage() == null && work());
        } catch (RuntimeException e) {
            warnings.warn(
                    "cannot give stored entities the names of their tenants, and keeps trying: " + LogText.explain(e));
        } finally {
            thread.after(busy ? STEP_MILLIS : context.settings().sweepInterval().toMillis(), this::step);
        }
    }

    /** Returns whether more is to be done soon. */
    private boolean work() {
        if (tenantsSince != migration.tenantsSince()) {
            tenantsSince = migration.tenantsSince();
            needsPass = true;
            afterReceiver = "";
        }
        Set<String> now = context.directory().view().readyNodes();
        needsPass |= !now.equals(nodes); // a node that has left may not have finished its share
        nodes = now;
        boolean stops = stopOwn();
        wakeInterrupted();
        forwardSome();
        renameSome();
        return stops || !interrupted.isEmpty() || afterReceiver != null || !types.isEmpty();
    }

    /** One without an owner is stopped too, so that an operator can assign it. Its reminders go on. */
    private boolean stopOwn() {
        Set<String> affected = renamer.scope().separatedTypes().stream()
                .filter(migration::hasPlainNames)
                .collect(Collectors.toSet());
        Map<String, String> owned = new HashMap<>();
        List<String> others = new ArrayList<>();
        for (ChildRecord record : affected.isEmpty() ? List.<ChildRecord>of() : host.records()) {
            String name = record.name();
            if (owned.size() < PAGE && affected.contains(MessageTable.typeOf(name)) && !TenantNames.hasTenant(name)) {
                String owner = renamer.ownerOf(record);
                if (owner != null) {
                    owned.put(name, renamer.nameOf(name, owner));
                } else if (others.size() < PAGE) {
                    others.add(name);
                }
            }
        }
        context.threads().control().execute(() -> {
            others.forEach(name -> host.stops().interruptForRenaming(name, true));
            owned.forEach((plain, name) -> {
                if (host.stops().interruptForRenaming(plain, false)) {
                    interrupted.put(plain, name);
                }
            });
        });
        needsPass |= !owned.isEmpty();
        return !owned.isEmpty() || others.size() == PAGE;
    }

    private void wakeInterrupted() {
        long until = context.time().millis() + PAGE_MILLIS;
        interrupted.forEach((plain, name) -> {
            if (context.time().millis() <= until && name.equals(migration.locate(name, plain))) {
                interrupted.remove(plain);
                wake.accept(name);
            }
        });
    }

    private void forwardSome() {
        String from = afterReceiver;
        if (from == null) {
            return;
        }
        MessageTable table = renamer.table();
        List<MessageTable.Head> page = table.hasAny() ? table.heads(from, RECEIVERS) : List.of();
        long until = context.time().millis() + PAGE_MILLIS;
        for (MessageTable.Head head : page) {
            if (!TenantNames.hasTenant(head.receiver())) {
                renamer.forwardMessages(head.receiver());
            }
            afterReceiver = head.receiver();
            if (context.time().millis() > until) {
                return;
            }
        }
        if (page.size() < RECEIVERS) {
            afterReceiver = null;
            migration.messagesAreForwarded();
        }
    }

    private void renameSome() {
        if (types.isEmpty() && needsPass) {
            needsPass = false;
            withoutOwner = 0;
            types.addAll(renamer.scope().separatedTypes());
        }
        long until = context.time().millis() + PAGE_MILLIS;
        while (!types.isEmpty()) {
            String type = types.first();
            List<String> names = migration.hasPlainNames(type) ? migration.plainNames(type, after, PAGE) : List.of();
            for (String name : names) {
                if (context.directory().self().equals(context.directory().coordinatorOf(name))) {
                    rename(name);
                }
                after = name;
                if (context.time().millis() > until) {
                    return;
                }
            }
            if (names.isEmpty()) {
                after = "";
                types.remove(type);
                if (types.isEmpty() && !needsPass) {
                    report();
                }
            }
        }
    }

    private void rename(String name) {
        ChildRecord entity = renamer.readLive(name);
        String owner = entity == null ? null : renamer.ownerOf(entity);
        if (entity != null && owner == null) {
            withoutOwner++;
            example = name;
        } else if (entity != null && owner != null) {
            boolean done = renamer.rename(entity, owner);
            renamed += done ? 1 : 0;
            needsPass |= !done;
        }
    }

    private void report() {
        if (renamed > 0) {
            LOG.info("this node has put the tenants into the names of its {} stored entities", renamed);
            renamed = 0;
        }
        if (withoutOwner > 0) {
            LOG.warn(
                    "this node coordinates {} entities without a tenant. For example, child '{}' {}",
                    withoutOwner,
                    example,
                    Tenants.withoutOwner(example));
        }
    }
}
