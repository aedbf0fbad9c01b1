package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.multijvm.shop.ShopApplication;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.convert.DurationStyle;

/**
 * A healthy but busy node does not fail over. Two replicas have a small heap with a changing cache, half a core each from
 * their launch on, and a PostgreSQL whose commits are slow. Their callers never pause. No entity or listener may start
 * again, no call may fail, and no node may warn about a lease.
 */
class DatabaseBusyNodesIT {

    private static final Duration LENGTH = DurationStyle.detectAndParse(System.getProperty("faults.busy", "3m"));
    private static final String HEAP = System.getProperty("faults.heap", "160m");
    private static final int CACHE_MEGABYTES = Integer.getInteger("faults.cache", 24);
    private static final int COMMIT_MILLIS = Integer.getInteger("faults.commit", 20);
    private static final int IDLE_CARTS = 300;
    private static final List<String> CARTS = List.of("1", "2", "3", "4", "5", "6");
    private static final List<String> MUST_STAY =
            List.of("cart", ShopApplication.STOCK, ShopApplication.LISTENER, ShopApplication.ORDERED_LISTENER);

    private static final Pattern LEASE_WARNING = Pattern.compile("(?i) (WARN|ERROR) .*\\bleases?\\b");
    private static final Pattern COLLECTION = Pattern.compile("Pause Full.* ([0-9.]+)ms");

    @Test
    void nothingFailsOver() throws Exception {
        assumeTrue(System.getProperty(FaultMysql.PROPERTY) == null, "only PostgreSQL gets slow commits");
        try (HalfCore limit = new HalfCore();
                CalledShop shop = new CalledShop(CARTS, Duration.ZERO)) {
            start(shop, limit);
            ShopReplicas replicas = shop.replicas;
            Map<String, Long> startsBefore = awaitNoMoves(replicas);
            List<Map<String, Long>> pausesBefore = replicas.askAll("lease");
            List<Duration> usedBefore = processorTimes(replicas);

            long began = System.nanoTime();
            Thread.sleep(LENGTH.toMillis());
            long ended = System.nanoTime();

            List<Duration> used = processorTimes(replicas);
            Map<String, Long> starts = starts(replicas);
            starts.replaceAll((kind, count) -> count - startsBefore.getOrDefault(kind, 0L));
            starts.values().removeIf(count -> count == 0);
            List<String> warnings = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                int index = replicas.indexes().get(i);
                List<String> own = linesOf(shop, ShopReplicas.nameOf(index) + ".log").stream()
                        .filter(LEASE_WARNING.asPredicate())
                        .toList();
                warnings.addAll(own);
                System.out.printf(
                        Locale.ROOT,
                        "SCENARIO busy-nodes %s: cores=%.2f %s lease_warnings=%d longest_lease_pause_ms=%s (after its start %s)%n",
                        ShopReplicas.nameOf(index),
                        used.get(i).minus(usedBefore.get(i)).toNanos() / (double) (ended - began),
                        fullCollections(shop, index),
                        own.size(),
                        millisIn(replicas.node(index).ask("lease")),
                        millisIn(pausesBefore.get(i)));
            }
            CallPeriod period = shop.between(began, shop.endCalls());
            List<Outcome> failures =
                    period.calls().filter(each -> !each.succeeded()).toList();
            System.out.println("SCENARIO busy-nodes seconds=" + LENGTH.toSeconds() + " limit=" + limit.method()
                    + " heap=" + HEAP + " commit_ms=" + COMMIT_MILLIS + " calls="
                    + period.calls().count()
                    + " failed=" + failures.size() + " longest_call_ms="
                    + period.longestCall().toMillis()
                    + " restarts_and_moves="
                    + starts.values().stream().mapToLong(Long::longValue).sum() + " " + starts);

            shop.audit();
            assertThat(starts).as("restarts and moves, by type and reason").isEmpty();
            assertThat(warnings).as("warnings about a lease").isEmpty();
            assertThat(failures.stream().limit(3)).as("the first failed calls").isEmpty();
        }
    }

    private static void start(CalledShop shop, HalfCore limit) throws Exception {
        // Like a slow disk, the delay holds up each write of the log, and all commits that wait for it.
        shop.shop.database.execute("""
                alter database %1$s set commit_siblings = 0;
                alter database %1$s set commit_delay = %2$d;
                """.formatted(FaultDatabase.NAME, COMMIT_MILLIS * 1_000));
        ShopReplicas replicas = shop.replicas;
        replicas.addOption("-Xmx" + HEAP);
        replicas.addOption("-XX:ActiveProcessorCount=1");
        replicas.addOption("-Xlog:gc:file=" + shop.shop.directory.resolve("gc-%p.log") + "::filecount=0");
        replicas.onLaunch(limit::limit);
        shop.begin(2);
        shop.awaitWhole();
        for (int from = 0; from < IDLE_CARTS; from += 100) {
            replicas.node(replicas.indexes().get(0)).ask("add " + from + " " + (from + 100));
        }
        replicas.askAll("churn " + CACHE_MEGABYTES);
    }

    /** Waits until the children have followed their partitions after the join, and returns the starts until then. */
    private static Map<String, Long> awaitNoMoves(ShopReplicas replicas) {
        Map<String, Long> last = new TreeMap<>();
        Shop.patiently("no moves").pollInterval(Shop.CALM).until(() -> {
            Map<String, Long> now = starts(replicas);
            boolean same = now.equals(last);
            last.putAll(now);
            return same;
        });
        System.out.println("SEEN starts before the measurement: " + last);
        assertThat(last.keySet().stream().map(DatabaseBusyNodesIT::typeIn)).containsAll(MUST_STAY);
        return last;
    }

    private static Map<String, Long> starts(ShopReplicas replicas) throws InterruptedException {
        Map<String, Long> starts = new TreeMap<>();
        replicas.askAll("starts").forEach(each -> each.forEach((kind, count) -> starts.merge(kind, count, Long::sum)));
        starts.keySet().removeIf(kind -> !MUST_STAY.contains(typeIn(kind)));
        return starts;
    }

    private static String typeIn(String kind) {
        return kind.substring(0, kind.indexOf('/'));
    }

    private static List<Duration> processorTimes(ShopReplicas replicas) {
        return replicas.indexes().stream()
                .map(replicas::node)
                .map(HalfCore::usedBy)
                .toList();
    }

    private static String fullCollections(CalledShop shop, int index) throws IOException {
        DoubleSummaryStatistics millis =
                linesOf(shop, "gc-" + shop.replicas.node(index).handle().pid() + ".log").stream()
                        .map(COLLECTION::matcher)
                        .filter(Matcher::find)
                        .mapToDouble(each -> Double.parseDouble(each.group(1)))
                        .summaryStatistics();
        return "full_collections=" + millis.getCount() + " longest_collection_ms="
                + Math.round(Math.max(0, millis.getMax()));
    }

    private static List<String> linesOf(CalledShop shop, String file) throws IOException {
        return Files.readAllLines(shop.shop.directory.resolve(file), StandardCharsets.ISO_8859_1);
    }

    private static String millisIn(Map<String, Long> answer) {
        return answer.containsKey("millis") ? answer.get("millis").toString() : "none";
    }
}
