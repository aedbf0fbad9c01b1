package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Puts a page of children together from what the nodes and the table list. The table has each child at any moment,
 * whereas a child that wakes or moves can be missing on all nodes. Runs on the thread of the caller.
 */
final class ChildPages {

    /** Records contain states, which can be large. */
    private static final int READ_AT_ONCE = 20;

    private final DefaultSupervisor.Parts parts;
    private final ChildDescriptions descriptions;
    private final ChildQuery query;
    private final TenantView view;
    private final List<SupervisorNode> asked;
    private final Set<String> unreachable = new LinkedHashSet<>();

    /**
     * The first names after a cursor.
     *
     * @param more whether further names may follow
     * @param total the number of names on all pages
     */
    private record Names(NavigableSet<String> first, boolean more, long total) {

        static Names merged(List<Names> all, int limit) {
            NavigableSet<String> names = new TreeSet<>();
            all.forEach(each -> names.addAll(each.first));
            boolean more = names.size() > limit || all.stream().anyMatch(Names::more);
            while (names.size() > limit) {
                names.pollLast();
            }
            return new Names(names, more, all.stream().mapToLong(Names::total).sum());
        }
    }

    ChildPages(DefaultSupervisor.Parts parts, ChildDescriptions descriptions, ChildQuery query) {
        parts.directory().requireAccess();
        this.parts = parts;
        this.descriptions = descriptions;
        this.query = query;
        this.view = new RecordReads(parts).view();
        String wanted = query.node();
        this.asked = parts.directory().nodes().stream()
                .filter(node -> wanted == null || node.isCalled(wanted))
                .collect(Collectors.toList());
        if (wanted != null && asked.isEmpty()) {
            throw new NodeUnavailableException("there is no node '" + wanted + "'");
        }
    }

    ChildPage read() {
        String after = query.after() == null ? "" : Cursor.nameOf(query.after());
        NameSearch search = NameSearch.of(
                query, view, literal -> !find(literal, "", 1).first.isEmpty());
        Names found = find(search, after, query.limit());
        List<ChildInfo> items = describe(List.copyOf(found.first));
        boolean whole = after.isEmpty() && !found.more && unreachable.isEmpty();
        return new ChildPage(
                items,
                found.more ? Cursor.at(found.first.last()) : null,
                whole ? items.size() : found.total,
                List.copyOf(unreachable));
    }

    /** The stored names on all pages. */
    List<String> allNames() {
        NameSearch search = NameSearch.of(
                query, view, literal -> !find(literal, "", 1).first.isEmpty());
        Names page = find(search, "", ChildQuery.LARGEST_LIMIT);
        List<String> names = new ArrayList<>(page.first);
        while (page.more) {
            page = find(search, page.first.last(), ChildQuery.LARGEST_LIMIT);
            names.addAll(page.first);
        }
        return names;
    }

    private Names find(NameSearch search, String after, int limit) {
        return Names.merged(
                search.candidates().stream()
                        .filter(each -> query.type() == null
                                || each.type() == null
                                || query.type().equals(each.type()))
                        .map(candidates -> matching(search, candidates, after, limit))
                        .toList(),
                limit);
    }

    /** Reads candidates until enough of them match. */
    private Names matching(NameSearch search, NameSearch.Candidates candidates, String after, int limit) {
        NavigableSet<String> matches = new TreeSet<>();
        long others = 0;
        Names read = list(candidates, after, limit);
        while (true) {
            List<String> matching = read.first.stream().filter(search::matches).toList();
            matches.addAll(matching);
            others += read.first.size() - matching.size();
            if (!read.more || matches.size() >= limit) {
                return new Names(
                        matches, read.more, Math.max(matches.size(), candidates.ofAnybody() ? 0 : read.total - others));
            }
            String last = read.first.last();
            boolean skipsTenants = candidates.ofAnybody() && TenantNames.hasTenant(last);
            read = list(
                    candidates,
                    skipsTenants ? TenantNames.behindAll(MessageTable.typeOf(last)) : last,
                    ChildQuery.LARGEST_LIMIT);
        }
    }

    private Names list(NameSearch.Candidates candidates, String after, int limit) {
        Listing listing = new Listing(
                candidates.prefix(),
                candidates.contains(),
                query.status(),
                candidates.type() != null ? candidates.type() : query.type(),
                query.node() != null,
                limit,
                after);
        List<String> silent = new ArrayList<>();
        Map<SupervisorNode, NodeReply> replies = new NodeQuestions(parts).gather(listing, asked, silent);
        asked.retainAll(replies.keySet()); // one page waits only once for a node that hangs
        List<NodeReply.Page> pages = new ArrayList<>();
        replies.values().forEach(reply -> pages.add(NodeReply.Page.of(reply)));
        if (!unreachable.contains(TablePages.DATABASE)) {
            pages.add(new TablePages(parts.records()).of(listing, silent));
        }
        unreachable.addAll(silent);
        return Names.merged(
                pages.stream()
                        .map(page -> new Names(
                                new TreeSet<>(page.incarnations().keySet()),
                                page.incarnations().size() == limit,
                                page.total()))
                        .toList(),
                limit);
    }

    /** Reads the records of one page. A child that has ended meanwhile is left out. */
    private List<ChildInfo> describe(List<String> names) {
        List<ChildInfo> children = new ArrayList<>();
        int from = 0;
        for (boolean answers = true; answers && from < names.size(); ) {
            int to = Math.min(from + READ_AT_ONCE, names.size());
            answers = describe(names.subList(from, to), NodeQuestions.ANSWER_MILLIS, children);
            from = to;
        }
        // a node hangs: the other nodes still have a chance to answer
        describe(names.subList(from, names.size()), NodeQuestions.LATE_MILLIS, children);
        return children;
    }

    /** Returns whether all reads have ended in time. */
    private boolean describe(List<String> names, long patienceMillis, List<ChildInfo> children) {
        long deadline = Time.SYSTEM.millis() + patienceMillis;
        Map<String, CompletableFuture<@Nullable ChildRecord>> reads = new LinkedHashMap<>();
        names.forEach(name -> reads.put(name, parts.records().readUntilAnswered(name)));
        reads.forEach((name, read) -> {
            var unused = NodeQuestions.await(read, deadline);
            // without the cancellation, a read without an answer would be repeated
            if (read.cancel(false) || read.isCompletedExceptionally()) {
                unreachable.add(Optional.ofNullable(parts.directory().coordinatorOf(name))
                        .flatMap(parts.directory()::nodeOf)
                        .map(SupervisorNode::name)
                        .orElse(TablePages.DATABASE));
                return;
            }
            ChildRecord record = read.getNow(null);
            if (record != null && record.live()) {
                children.add(view.readable(record, descriptions.describe(record)));
            }
        });
        return Time.SYSTEM.millis() < deadline;
    }
}
