package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.sample.TickerWallApplication;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** The console is fast and needs little CPU time with 100,000 children on three nodes in this process. */
class ManyChildrenBrowserIT {

    private static final int CHILDREN = 100_000;
    private static final int NODES = 3;
    private static final Duration WATCHED = Duration.ofSeconds(15);
    private static final int MOST_BYTES = 20 * 1024;
    private static final double MOST_MILLIS = 1_000;
    private static final double MOST_OF_A_CORE = 0.05;

    @Test
    void consoleCostsLittleWithManyChildren() throws Exception {
        Browser browser = Browser.start();
        String cluster = "--distributed-supervisor.cluster.name=" + UUID.randomUUID();
        String port = "--distributed-supervisor.cluster.port="
                + (29_000 + 10 * ThreadLocalRandom.current().nextInt(90));
        List<ConfigurableApplicationContext> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> new SpringApplication(TickerWallApplication.class)
                        .run(
                                cluster,
                                port,
                                "--server.port=0",
                                "--spring.profiles.active=no-database",
                                "--distributed-supervisor.node-name=node-" + i,
                                "--distributed-supervisor.backup-count=1",
                                "--distributed-supervisor.drain-timeout=1s"))
                .toList();
        try (browser) {
            String page = "http://localhost:"
                    + ((WebServerApplicationContext) nodes.get(0))
                            .getWebServer()
                            .getPort() + "/supervisor/";
            double withFewChildren = millisToFirstRows(browser, page);
            startChildren(nodes.get(0).getBean(DistributedSupervisor.class));
            judge(browser, page, withFewChildren);
        } finally {
            nodes.forEach(ConfigurableApplicationContext::close);
        }
    }

    private static void startChildren(DistributedSupervisor supervisor) {
        await().until(() -> supervisor.nodes().size() == NODES);
        for (int from = 0; from < CHILDREN; from += 10_000) {
            supervisor.startChildren(IntStream.range(from, from + 10_000)
                    .mapToObj(i -> ChildSpec.of("guest").name("guest-%06d".formatted(i)))
                    .toList());
        }
        await().atMost(Duration.ofMinutes(2))
                .until(() -> supervisor.operations().overview().children().of(ChildStatus.RUNNING) >= CHILDREN);
    }

    private static double millisToFirstRows(Browser browser, String page) {
        double fastest = Double.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            browser.open("about:blank");
            browser.open(page);
            double shown = browser.run(
                            "return new Promise(shown => { const look = () =>"
                                    + " document.querySelector('#rows tr') ? shown(performance.now()) : setTimeout(look, 5); look(); })")
                    .asDouble();
            fastest = Math.min(fastest, shown);
        }
        return fastest;
    }

    private static void judge(Browser browser, String page, double withFewChildren) throws InterruptedException {
        double fastest = millisToFirstRows(browser, page);
        double viewer = coresPerNode();
        int bytes = browser.run("return Math.max(...performance.getEntriesByType('resource')"
                        + ".filter(entry => entry.name.includes('data/')).map(entry => entry.encodedBodySize))")
                .asInt();
        browser.open("about:blank");
        Thread.sleep(1_000); // the last answers end
        double noViewer = coresPerNode();
        System.out.printf(
                Locale.ROOT,
                "CONSOLE children=%d first_rows_ms=%.0f with_few_children=%.0f update_bytes=%d viewer_cores_per_node=%.3f"
                        + " without_viewer=%.4f%n",
                CHILDREN,
                fastest,
                withFewChildren,
                bytes,
                viewer,
                noViewer);
        // on a busy machine, the page is slow with few children too
        assertThat(fastest).isLessThanOrEqualTo(Math.max(MOST_MILLIS, 2 * withFewChildren));
        assertThat(bytes).isLessThanOrEqualTo(MOST_BYTES);
        assertThat(viewer).isLessThanOrEqualTo(MOST_OF_A_CORE);
        assertThat(noViewer).isLessThan(viewer / 100);
    }

    private static double coresPerNode() throws InterruptedException {
        Map<Long, Long> before = cpuOfAnswers();
        Thread.sleep(WATCHED.toMillis());
        long used = cpuOfAnswers().entrySet().stream()
                .mapToLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L))
                .sum();
        return (double) used / WATCHED.toNanos() / NODES;
    }

    /** The processor time of the threads that serve the page and ask the nodes, by their id. */
    private static Map<Long, Long> cpuOfAnswers() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(info -> info != null && info.getThreadName().matches(".*(-exec-|query).*"))
                .collect(Collectors.toMap(
                        ThreadInfo::getThreadId, info -> threads.getThreadCpuTime(info.getThreadId())));
    }
}
