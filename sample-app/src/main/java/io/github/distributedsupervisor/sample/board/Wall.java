package io.github.distributedsupervisor.sample.board;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.sample.board.ClusterWatch.Report;
import io.github.distributedsupervisor.sample.feed.Instrument;
import io.github.distributedsupervisor.sample.feed.Tick;
import io.github.distributedsupervisor.sample.node.LocalNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Creates the data of the page from the ticks and from the reports of the supervisor. */
@Component
public class Wall {

    private static final String RUNNING = "running";
    private static final int SILENT_AFTER_MILLIS = 1_500;

    private final TickerBoard board = new TickerBoard(Instrument.ALL);
    private final ClusterWatch cluster;
    private final LocalNode local;
    private final boolean trading;

    Wall(ClusterWatch cluster, LocalNode local, TickTopic ticks, Environment environment) {
        this.trading = environment.matchesProfiles("!no-database");
        this.cluster = cluster;
        this.local = local;
        ticks.subscribe(board::record);
    }

    /**
     * Returns what the page shows now.
     *
     * @return the whole wall
     */
    public WallView view() {
        Report report = cluster.report();
        long now = System.currentTimeMillis();
        List<WallView.Tile> tiles = Instrument.ALL.stream()
                .map(instrument -> tile(instrument, report.feeds().get(instrument.symbol()), now))
                .toList();
        return new WallView(
                local.name(),
                nodes(report),
                tiles.size(),
                (int) tiles.stream()
                        .filter(tile -> tile.status().equals(RUNNING))
                        .count(),
                board.duplicates(),
                board.longestGap(),
                tiles,
                trading);
    }

    private List<WallView.Node> nodes(Report report) {
        Map<String, Integer> feeds = new HashMap<>();
        for (ChildInfo feed : report.feeds().values()) {
            SupervisorNode node = feed.node();
            if (node != null) {
                feeds.merge(node.id(), 1, Integer::sum);
            }
        }
        return report.nodes().stream()
                .map(node -> new WallView.Node(
                        node.id(),
                        node.name(),
                        board.port(node.name()),
                        feeds.getOrDefault(node.id(), 0),
                        node.local(),
                        node.draining()))
                .toList();
    }

    private WallView.Tile tile(Instrument instrument, @Nullable ChildInfo feed, long now) {
        Standing standing = board.standing(instrument.symbol());
        Tick latest = standing.latest();
        return new WallView.Tile(
                instrument.symbol(),
                instrument.decimals(),
                latest == null ? null : latest.price(),
                standing.node(),
                latest == null ? 0 : latest.incarnation(),
                latest == null ? 0 : latest.sequence(),
                standing.gap(),
                standing.duplicates(),
                status(feed, standing, now),
                standing.prices());
    }

    private static String status(@Nullable ChildInfo child, Standing standing, long now) {
        if (child == null) {
            return "absent";
        }
        if (child.status() != ChildStatus.RUNNING) {
            return child.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        Tick latest = standing.latest();
        return latest == null || now - latest.time() > SILENT_AFTER_MILLIS ? "silent" : RUNNING;
    }
}
