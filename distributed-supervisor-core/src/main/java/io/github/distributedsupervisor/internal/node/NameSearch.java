package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The conditions of a query on the names, which hold for the ids of entities as they were written, whatever their tenants. */
public record NameSearch(String prefix, String contains, TenantView view) {

    /** Begins an id that is stored in Base64. */
    private static final String PACKED = "~~";

    private static final Pattern ESCAPED = Pattern.compile("(?:[\\w.:@-]|~[0-9A-F]{2})++");

    /**
     * Conditions on stored names. Some of the names that they select may not match.
     *
     * @param type null for any
     * @param ofAnybody whether they are plain names, of which only the records tell the tenants
     */
    public record Candidates(
            String prefix, String contains, @Nullable String type, boolean ofAnybody) {

        Candidates(String prefix, String contains) {
            this(prefix, contains, null, false);
        }

        /** The part of the prefix that follows a type; null if no name of that type has the prefix. */
        private @Nullable String prefixOfId(String ofType) {
            String beginning = ofType + ":";
            return prefix.startsWith(beginning)
                    ? prefix.substring(beginning.length())
                    : beginning.startsWith(prefix) ? "" : null;
        }

        /** What a name contains too if a tenant follows its colon. */
        private String containsBesideTenant() {
            return contains.substring(contains.indexOf(':') + 1);
        }
    }

    /** Reads escaped texts like {@link WrittenNames#resolve}, and refuses them if they also have a match as they are. */
    public static NameSearch of(ChildQuery query, TenantView ofThread, Predicate<NameSearch> hasMatch) {
        TenantView view = ofThread.narrowedTo(query.tenant())
                .narrowedTo(TenantNames.tenantIn(query.prefix()))
                .narrowedTo(TenantNames.tenantIn(query.contains()));
        NameSearch literal =
                new NameSearch(TenantNames.plainOf(query.prefix()), TenantNames.plainOf(query.contains()), view);
        NameSearch search = new NameSearch(unescaped(literal.prefix), unescaped(literal.contains), view);
        if (!search.equals(literal) && hasMatch.test(literal)) {
            String text = search.prefix.equals(literal.prefix) ? literal.contains : literal.prefix;
            throw WrittenNames.ambiguous(text, unescaped(text), EntityName.escaped(text));
        }
        return search;
    }

    private static String unescaped(String text) {
        if (!ESCAPED.matcher(text).matches()) {
            return WrittenNames.whole(text);
        }
        String decoded = URLDecoder.decode(text.replace('~', '%'), StandardCharsets.UTF_8);
        return EntityName.escaped(decoded).equals(text) ? decoded : text;
    }

    public boolean matchesAll() {
        return prefix.isEmpty() && contains.isEmpty() && view.tenant() == null;
    }

    public boolean matches(String storedName) {
        String whole = WrittenNames.whole(view.plainOf(storedName));
        String tenant = view.tenant() == null ? TenantNames.tenantIn(storedName) : null;
        return whole.startsWith(prefix)
                && (NamePart.isIn(whole, contains) || (tenant != null && NamePart.isIn(tenant, contains)))
                && view.shows(storedName);
    }

    public List<Candidates> candidates() {
        Set<Candidates> all = new LinkedHashSet<>();
        for (Candidates plain : plainCandidates()) {
            String tenant = view.tenant();
            all.addAll(tenant == null ? ofAllTenants(plain) : ofTenant(plain, tenant));
        }
        return List.copyOf(all);
    }

    private List<Candidates> ofAllTenants(Candidates plain) {
        List<Candidates> all = new ArrayList<>(List.of(plain));
        for (String type : view.scope().separatedTypes()) {
            String id = plain.prefixOfId(type);
            if (id != null && (!id.isEmpty() || plain.contains.contains(":"))) {
                all.add(new Candidates(
                        TenantNames.prefixOf(type), id.isEmpty() ? plain.containsBesideTenant() : ")" + id));
            }
        }
        return all;
    }

    private List<Candidates> ofTenant(Candidates plain, String tenant) {
        List<Candidates> all = new ArrayList<>();
        for (String type : view.scope().types().known()) {
            boolean separated = view.scope().separates(type);
            String id = separated ? plain.prefixOfId(type) : null;
            if (id != null) {
                all.add(new Candidates(TenantNames.prefixOf(type, tenant) + id, plain.containsBesideTenant()));
            }
            if ((id != null || !separated) && view.mayHavePlainNames(type)) {
                all.add(new Candidates(id == null ? plain.prefix : type + ":" + id, plain.contains, type, true));
            }
        }
        return all;
    }

    /** The escaped texts do not find ids in Base64, which therefore get a search of their own. */
    private List<Candidates> plainCandidates() {
        Candidates escaped = new Candidates(EntityName.escaped(prefix), EntityName.escaped(contains));
        int colon = prefix.indexOf(':');
        byte[] ofId = colon < 0 ? new byte[0] : prefix.substring(colon + 1).getBytes(StandardCharsets.UTF_8);
        if (ofId.length == 0) {
            return contains.isEmpty() ? List.of(escaped) : List.of(escaped, new Candidates(escaped.prefix, PACKED));
        }
        String packed = Base64.getUrlEncoder().withoutPadding().encodeToString(ofId);
        // the last character of an incomplete group also depends on the next byte
        String certain = packed.substring(0, ofId.length * 4 / 3);
        String type = EntityName.escaped(prefix.substring(0, colon + 1));
        return List.of(escaped, new Candidates(type + PACKED + certain, ""));
    }
}
