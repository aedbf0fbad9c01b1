package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantUpgrade;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a node from plain names to those with tenants. It lets the list say so once no member needs plain names, and from then on
 * renames each entity before anything could create its twin. {@link PlainNameSweep} renames those that nobody asks for.
 */
final class TenantMigration implements TenantUpgrade {

    /** For so long, a transaction that began before the list had tenants may stay open without losing its place in an order. */
    private static final long RECENT_MILLIS = 600_000;

    private static final long LIST_MILLIS = 1_000;
    private static final long PLAIN_NAMES_MILLIS = 5_000;

    final EntityRenamer renamer;

    private final NodeContext context;
    private final TenantScope scope;
    private final Supplier<Group> storedList;

    /** The types that have no entity with a plain name. Only a restore of the database brings one back. */
    private final Set<String> withoutPlainNames = ConcurrentHashMap.newKeySet();

    /** When each other type was last found to have one. */
    private final Map<String, Long> plainNamesSeen = new ConcurrentHashMap<>();

    private volatile long tenantsSince;
    private volatile @Nullable Long listReadAt;
    private volatile boolean messagesAreForwarded;

    TenantMigration(NodeContext context, TenantScope scope, Supplier<Group> storedList, MessageTable table) {
        this.context = context;
        this.scope = scope;
        this.storedList = storedList;
        this.renamer = new EntityRenamer(context, scope, table);
    }

    /** Refuses a node that would show empty entities beside those of tenants. Blocks. */
    static void requireSameTenancy(
            NodePlan plan, Supplier<Group> storedList, Predicate<SleepingChildren.Filter> hasRows) {
        TenantScope scope = new TenantScope(plan.types(), plan.calls().contexts());
        List<String> others = scope.types().known().stream()
                .filter(type ->
                        scope.types().classOf(type).map(Tenancy::entityOf).isPresent() && !scope.separates(type))
                .toList();
        if (others.isEmpty() || !storedList.get().hasTenants()) {
            return;
        }
        for (String type : others) {
            boolean lacksTenants = scope.hasOwner(type);
            SleepingChildren.Filter ofTenants =
                    new SleepingChildren.Filter(TenantNames.prefixOf(type), "", null).withAwake();
            if (lacksTenants || hasRows.test(ofTenants)) {
                throw new IllegalStateException(
                        "the entities of the type '" + type + "' are stored for each tenant, so this node"
                                + " would find none of them. "
                                + (lacksTenants
                                        ? "Name its tenant as the other nodes do, with distributed-supervisor.tenant-key"
                                        : "Remove sharedByTenants, or give the shared class another type")
                                + ". To begin empty, choose another distributed-supervisor.cluster.name");
            }
        }
    }

    /** Whether no member needs plain names, as far as this node knows. Does not block. */
    boolean isWanted() {
        List<String> types = scope.separatedTypes();
        return context.directory().others().stream()
                        .filter(node -> context.directory().isMember(node.node()))
                        .allMatch(node -> node.knowsTenants()
                                && types.stream()
                                        .allMatch(type ->
                                                !node.hasType(type) || node.hasType(TenantNames.prefixOf(type))))
                && context.hazelcast().getCluster().getMembers().stream().allMatch(ClientMember::knowsTenants);
    }

    /** Whether this node knows that names have tenants. It never forgets that. Does not block. */
    boolean hasBegun() {
        learn(Objects.requireNonNull(context.guard().standing()).row());
        return tenantsSince != 0;
    }

    /** The time begins again when the database has gone back, which can bring back plain names. */
    private void learn(Group list) {
        if (list.tenantsSince() > tenantsSince) {
            withoutPlainNames.clear();
            messagesAreForwarded = false;
            tenantsSince = list.tenantsSince();
        }
    }

    /** Whether some node may have given the row with this name its tenant by now. Blocks. */
    boolean mayHaveRenamed(String name) {
        return !TenantNames.hasTenant(name) && scope.separates(MessageTable.typeOf(name)) && !isPendingNow();
    }

    long tenantsSince() {
        return tenantsSince;
    }

    @Override
    public boolean isPending() {
        if (tenantsSince != 0 || hasBegun()) {
            return false;
        }
        Long readAt = listReadAt;
        return (readAt != null && context.time().millis() - readAt < LIST_MILLIS) || isPendingNow();
    }

    @Override
    public boolean isPendingNow() {
        if (tenantsSince == 0 && !hasBegun()) {
            long now = context.time().millis();
            learn(storedList.get());
            listReadAt = now;
        }
        return tenantsSince == 0;
    }

    @Override
    public boolean isRecent() {
        return tenantsSince == 0 || context.time().epochMillis() - tenantsSince < RECENT_MILLIS;
    }

    @Override
    public boolean concerns(String name) {
        String type = MessageTable.typeOf(name);
        return TenantNames.hasTenant(name)
                ? !hasBegun() || isRecent() || !withoutPlainNames.contains(type)
                : scope.separates(type);
    }

    @Override
    public boolean hasPlainNames(String type) {
        if (isPending()) {
            return true;
        }
        return !withoutPlainNames.contains(type) && looksForPlainNames(type);
    }

    private synchronized boolean looksForPlainNames(String type) {
        Long seen = plainNamesSeen.get(type);
        long now = context.time().millis();
        if (seen != null && now - seen < PLAIN_NAMES_MILLIS) {
            return true;
        }
        if (withoutPlainNames.contains(type)) {
            return false;
        }
        if (plainNames(type, "", 1).isEmpty()) {
            renamer.receipts().completeEndedWithPlainNames(type); // from now on, no search reads these tombstones
            withoutPlainNames.add(type);
            return false;
        }
        plainNamesSeen.put(type, now);
        return true;
    }

    /** The next plain names of a type. They come before and after those with tenants. */
    List<String> plainNames(String type, String after, int limit) {
        SleepingChildren.Filter ofType = new SleepingChildren.Filter(type + ":", "", null).withAwake();
        SleepingChildren rows = context.lookup().sleeping();
        List<String> names = rows.names(ofType, after, limit);
        if (!names.isEmpty() && TenantNames.hasTenant(names.get(0))) {
            names = rows.names(ofType, TenantNames.behindAll(type), limit);
        }
        return names.stream().filter(name -> !TenantNames.hasTenant(name)).toList();
    }

    @Override
    public @Nullable String locate(String name, @Nullable String given) {
        if (!TenantNames.hasTenant(name)) {
            forwardMessages(name);
            return name;
        }
        if (given != null && isPending()) {
            return given;
        }
        if (given == null && isPendingNow()) {
            return name;
        }
        String plain = hasPlainNames(MessageTable.typeOf(name))
                ? Objects.requireNonNullElseGet(given, () -> plainOf(name))
                : name;
        ChildRecord entity = plain.equals(name) ? null : renamer.readLiveOrCompleteEnded(plain);
        if (entity == null) {
            return name;
        }
        String owner = renamer.ownerOf(entity);
        if (owner != null) {
            if (!renamer.nameOf(plain, owner).equals(name)) {
                return name;
            }
            boolean stillServes =
                    entity.phase() == Phase.RUNNING && entity.established() && renamer.readLive(name) == null;
            return stillServes ? plain : renamer.rename(entity, owner) ? name : null;
        }
        if (renamer.readLive(name) != null) {
            return name;
        }
        if (!entity.established() && !entity.unreadable()) {
            return null; // its first start tells its owner, or removes it
        }
        throw new ChildUnavailableException("child '" + EntityName.readable(plain) + "' "
                + (entity.unreadable() ? "cannot be read, so its tenant is not known" : Tenants.withoutOwner(plain)));
    }

    /** A shortened name lacks a part of its plain one, which its messages have. Returns the same name if there is none. */
    private String plainOf(String name) {
        return !TenantNames.isShortened(name)
                ? TenantNames.plainOf(name)
                : renamer.table()
                        .first(name)
                        .map(MessageContent::headersOf)
                        .map(headers -> headers.get(MessageContent.RECEIVER))
                        .orElse(name);
    }

    @Override
    public boolean mayMissMessages() {
        return !messagesAreForwarded || isRecent();
    }

    void messagesAreForwarded() {
        messagesAreForwarded = true;
    }

    @Override
    public boolean forwardMessages(String plain) {
        if (isPendingNow()) {
            return false;
        }
        renamer.forwardMessages(plain);
        return true;
    }
}
