package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;

/** Implements {@link PlacementStrategy#leastLoaded()}. */
public final class LeastLoadedPlacement implements PlacementStrategy {

    public static final LeastLoadedPlacement INSTANCE = new LeastLoadedPlacement();

    /**
     * A child moves away only if its node has more children than this factor times the average, and at least two more
     * than another node.
     */
    private static final double TOLERANCE = 1.25;

    private LeastLoadedPlacement() {}

    @Override
    public String choose(Request request) {
        List<Candidate> candidates = request.candidates();
        IntSummaryStatistics loads =
                candidates.stream().mapToInt(Candidate::children).summaryStatistics();
        double share = loads.getAverage();
        int least = loads.getMin();
        for (Candidate candidate : candidates) {
            boolean tolerable = candidate.children() <= Math.max(share * TOLERANCE, share + 1);
            if (candidate.id().equals(request.current()) && (tolerable || candidate.children() - least < 2)) {
                return candidate.id();
            }
        }
        List<String> lightest = candidates.stream()
                .filter(candidate -> candidate.children() == least)
                .map(Candidate::id)
                .toList();
        return Objects.requireNonNull(Placement.rendezvous(request.name(), lightest));
    }
}
