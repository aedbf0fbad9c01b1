package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.WhatIf;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.PartitionInternals;
import io.github.distributedsupervisor.operations.LossForecast;
import io.github.distributedsupervisor.operations.PlacementExplanation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Explains to operators where children run, and where they would run if a node were lost. */
record Forecasts(NodeDirectory directory, PartitionInternals partitions) {

    /** Why a child runs on its node, and where it would run if a node were lost. */
    PlacementExplanation explain(ChildRecord record) {
        String name = record.name();
        ClusterView view = directory.view();
        WhatIf whatIf = WhatIf.of(record.spec(), record.host(), view, partitions.replicasOf(name));
        List<PlacementExplanation.Loss> losses = new ArrayList<>();
        whatIf.ifLost().forEach((lost, then) -> {
            SupervisorNode node = nodeOf(lost);
            if (node != null) {
                boolean moves = then == null || !then.equals(record.host());
                losses.add(new PlacementExplanation.Loss(node, nodeOf(then), moves));
            }
        });
        return new PlacementExplanation(
                EntityName.readable(name),
                nodeOf(record.host()),
                nodeOf(whatIf.belongs()),
                whatIf.reason(),
                record.spec().pin(),
                nodeOf(directory.coordinatorOf(name)),
                losses);
    }

    /** Converts the reply of a node to an {@code IF_LOST} request. */
    LossForecast ifLost(SupervisorNode lost, NodeReply reply) {
        ChildQueries.Forecast forecast = ChildQueries.Forecast.of(reply);
        Map<SupervisorNode, Long> targets = new LinkedHashMap<>();
        long nowhere =
                forecast.counts().values().stream().mapToLong(Long::longValue).sum();
        for (SupervisorNode node : directory.nodes()) {
            long children = forecast.counts().getOrDefault(node.id(), 0L);
            nowhere -= children;
            if (!node.id().equals(lost.id())) {
                targets.put(node, children);
            }
        }
        List<LossForecast.Move> moves = new ArrayList<>();
        forecast.nodes()
                .forEach((child, node) -> moves.add(new LossForecast.Move(EntityName.readable(child), nodeOf(node))));
        return new LossForecast(lost, targets, nowhere, moves);
    }

    @Nullable
    SupervisorNode nodeOf(@Nullable String id) {
        return id == null ? null : directory.nodeOf(id).orElse(null);
    }
}
