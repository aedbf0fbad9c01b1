package io.github.distributedsupervisor.internal.transport;

import static com.hazelcast.spi.properties.ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.cluster.impl.AbstractJoiner;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.SplitBrainJoinMessage;
import com.hazelcast.internal.cluster.impl.SplitBrainJoinMessage.SplitBrainMergeCheckResult;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.Collection;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Searches for the other side of a split cluster in the place of Hazelcast, so that {@link MergeRule} decides which side
 * joins the other. The addresses, the questions and the merge are still Hazelcast's.
 */
public final class SplitSearch {

    private static final Logger LOG = LogText.logger(SplitSearch.class);

    /** As the delay of Hazelcast's first search, this turns its own search off, and this one on. */
    private static final String NEVER = Integer.toString(Integer.MAX_VALUE);

    private static final HazelcastProperty FIRST_DELAY = new HazelcastProperty(
            "distributed-supervisor.merge.first.run.delay.seconds",
            Integer.valueOf(MERGE_FIRST_RUN_DELAY_SECONDS.getDefaultValue()),
            TimeUnit.SECONDS);

    /** What Hazelcast takes for a delay of zero. */
    private static final long LEAST_MILLIS = 100;

    private final Node node;
    private final BooleanSupplier active;
    private final MergeRule rule;
    private final Merger merger;

    private SplitSearch(Node node, BooleanSupplier active, long periodMillis) {
        this.node = node;
        this.active = active;
        this.rule = new MergeRule(periodMillis);
        this.merger = new Merger(node);
    }

    /** Lets this search replace that of Hazelcast, with the same delays. Idempotent. */
    public static void addTo(Config config) {
        String delay = config.getProperty(MERGE_FIRST_RUN_DELAY_SECONDS.getName());
        if (delay != null && !delay.equals(NEVER)) {
            config.setProperty(FIRST_DELAY.getName(), delay);
        }
        config.setProperty(MERGE_FIRST_RUN_DELAY_SECONDS.getName(), NEVER);
    }

    /**
     * Repeats the search until the member ends, unless Hazelcast searches by itself.
     *
     * @param active whether the side of this member may run children
     */
    static void start(NodeEngine engine, BooleanSupplier active) {
        HazelcastProperties properties = engine.getProperties();
        if (NEVER.equals(properties.getString(MERGE_FIRST_RUN_DELAY_SECONDS))) {
            long period = properties.getPositiveMillisOrDefault(MERGE_NEXT_RUN_DELAY_SECONDS, LEAST_MILLIS);
            Future<?> unused = engine.getExecutionService()
                    .scheduleWithRepetition(
                            ClusterServiceImpl.SPLIT_BRAIN_HANDLER_EXECUTOR_NAME,
                            new SplitSearch(engine.getNode(), active, period)::search,
                            properties.getPositiveMillisOrDefault(FIRST_DELAY, LEAST_MILLIS),
                            period,
                            TimeUnit.MILLISECONDS);
        }
    }

    /** Throws no exception, because the search would not be repeated after that. */
    private void search() {
        try {
            rule.searchBegins();
            ClusterServiceImpl cluster = node.getClusterService();
            Joiner joiner = node.getJoiner();
            if (joiner == null
                    || !node.isRunning()
                    || !cluster.isJoined()
                    || !cluster.isMaster()
                    || !cluster.getClusterState().isJoinAllowed()) {
                return;
            }
            if (joiner instanceof TcpIpJoiner withAddresses) { // also for each kind of discovery
                searchAt(withAddresses.getFilteredPossibleAddresses());
            } else {
                joiner.searchForOtherClusters();
            }
        } catch (RuntimeException e) {
            LOG.debug("the search for other clusters has failed, and is repeated", e);
        }
    }

    private void searchAt(Collection<Address> addresses) {
        for (Address address : addresses) {
            SplitBrainJoinMessage question = node.createSplitBrainJoinMessage();
            SplitBrainMergeCheckResult choice = merger.ask(address, question);
            boolean chosen = choice == SplitBrainMergeCheckResult.LOCAL_NODE_SHOULD_MERGE;
            if (choice != SplitBrainMergeCheckResult.CANNOT_MERGE
                    && rule.joins(address.toString(), active.getAsBoolean(), chosen, Time.SYSTEM.millis())) {
                merger.mergeInto(address, question);
                return;
            }
        }
    }

    /** Gives access to two steps of Hazelcast's search. The member keeps its own joiner, whose exact class Hazelcast tests. */
    private static final class Merger extends AbstractJoiner {

        Merger(Node node) {
            super(node);
        }

        SplitBrainMergeCheckResult ask(Address address, SplitBrainJoinMessage question) {
            return sendSplitBrainJoinMessageAndCheckResponse(address, question);
        }

        /** Does nothing if the members of this side have changed since the question. */
        void mergeInto(Address address, SplitBrainJoinMessage question) {
            startClusterMerge(address, question.getMemberListVersion());
        }

        @Override
        public void doJoin() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void searchForOtherClusters() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String getType() {
            throw new UnsupportedOperationException();
        }
    }
}
