package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The conditions of a query on the names, which hold for the ids of entities as they were written. */
public record NameSearch(String prefix, String contains) {

    /** Begins an id that is stored in Base64. */
    private static final String PACKED = "~~";

    private static final Pattern ESCAPED = Pattern.compile("(?:[\\w.:@-]|~[0-9A-F]{2})++");

    /** Conditions on stored names. Some of the names that they select may not match. */
    public record Candidates(String prefix, String contains) {}

    /** Reads escaped texts like {@link WrittenNames#resolve}, and refuses them if they also have a match as they are. */
    public static NameSearch of(ChildQuery query, Predicate<NameSearch> hasMatch) {
        NameSearch literal = new NameSearch(query.prefix(), query.contains());
        NameSearch search = new NameSearch(unescaped(query.prefix()), unescaped(query.contains()));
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

    public boolean matches(String storedName) {
        String whole = WrittenNames.whole(storedName);
        return whole.startsWith(prefix) && NamePart.isIn(whole, contains);
    }

    /** The escaped texts do not find ids in Base64, which therefore get a search of their own. */
    public List<Candidates> candidates() {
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
