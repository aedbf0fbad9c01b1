package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.calls.Whereabouts.Found;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordLookup.Search;
import java.util.Objects;

/** Tells from the record of a child that exists where a message goes, or why it must wait. Any thread. */
record RecordLocator(NodeDirectory directory, RecordLookup records) {

    private static final String MAY_STILL_RUN =
            "a lost node may still run it, until cluster.outage-tolerance is over or an operator accepts the loss (acceptLostNodes)";

    Found locate(ChildRecord record) {
        ChildFailure failure = record.history().lastFailure();
        if (record.phase() == Phase.QUARANTINED) {
            return Found.refused("is quarantined"
                    + (failure == null ? "" : ", last because of " + failure.summary())
                    + "; release it from quarantine when the cause is fixed");
        }
        if (record.unreadable() && failure != null) {
            return Found.refused("cannot be found: " + failure.summary());
        }
        String node = record.host();
        boolean there = node != null && record.phase() != Phase.STOPPING && directory.isMember(node);
        boolean takenAtOnce = LeasePromise.leaseOf(record) != null && records.searchWithoutHint(true) == Search.AT_ONCE;
        String shortage = takenAtOnce || (there && !directory.self().equals(node)) ? null : directory.shortage();
        // the coordinator asks the holder of an entity for it
        long wait = node != null && !directory.isMember(node) && !LeasePromise.holdsAlone(record)
                ? records.waitMillis(record)
                : 0;
        if (shortage != null || wait > 0) {
            return Found.delayedFor(wait, Objects.requireNonNullElse(shortage, MAY_STILL_RUN));
        }
        String stopped = records.whyStoppedHere(record);
        if (stopped != null) {
            return Found.delayedByStore(stopped);
        }
        if (node == null || !there) {
            if (record.spec().pin() != null && directory.view().lacksNodeOf(record.spec())) {
                return Found.delayed(ClusterView.whyNoNodeFor(record.spec()));
            }
            return isTypeKnown(record.spec().type()) ? Found.ON_ITS_WAY : Found.delayed(typeNowhere(record));
        }
        return Found.at(node);
    }

    /** Whether a node can run the type. Also true while no node accepts children, because this is not known then. */
    boolean isTypeKnown(String type) {
        ClusterView view = directory.view();
        return view.readyNodes().isEmpty() || !view.nodesFor(type).isEmpty();
    }

    private static String typeNowhere(ChildRecord record) {
        String type = record.spec().type();
        return "no node has the child type '" + type + "'. Start a node whose application has a class with"
                + " @SupervisedChild(\"" + type + "\"), or terminate the child";
    }
}
