package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Adds the children in the table to what the nodes list. Only the sleeping ones count towards the total. Blocks. */
record TablePages(RecordLookup records) {

    private static final Logger LOG = LogText.logger(TablePages.class);

    /** Stands among the names of the nodes that did not answer. */
    static final String DATABASE = "the database";

    /** What the database would answer if it were a node. */
    NodeReply.Page of(Listing listing, List<String> unreachable) {
        Map<String, Long> names = new HashMap<>();
        SleepingChildren table = records.sleeping();
        boolean unreadable = listing.status() == ChildStatus.UNREADABLE;
        if (listing.hostedOnly()
                || (listing.status() != null && !SleepingChildren.STATUSES.contains(listing.status()))
                || (unreadable && !listing.fits(ChildRecord.UNKNOWN_TYPE, ChildStatus.UNREADABLE))) {
            return new NodeReply.Page(names, 0);
        }
        SleepingChildren.Filter filter = new SleepingChildren.Filter(
                listing.prefix(), listing.contains(), unreadable ? null : listing.type(), listing.status());
        try {
            table.names(listing.status() == null ? filter.withAwake() : filter, listing.after(), listing.limit())
                    .forEach(name -> names.put(name, 0L));
            if (listing.anyName()) {
                return new NodeReply.Page(names, 0); // one of the nodes has counted them
            }
            boolean none = listing.after().isEmpty() && names.isEmpty();
            return new NodeReply.Page(names, none ? 0 : table.total(filter));
        } catch (RecordStoreException e) {
            LOG.debug("cannot list the sleeping children", e);
            unreachable.add(DATABASE);
            return new NodeReply.Page(names, 0);
        }
    }

    void forEach(Consumer<List<ChildRecord>> action) {
        try {
            records.sleeping().forEach(action);
        } catch (RecordStoreException e) {
            throw new SupervisorException("the sleeping children cannot be listed: " + e.getMessage(), e);
        }
    }
}
