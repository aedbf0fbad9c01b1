package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.sample.TickerWallApplication;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A visit to the sample as README starts it, with real processes. Its pictures are in {@code target/screenshots}. */
class TradingBrowserIT {

    private final List<ProcessHandle> processes = new ArrayList<>();
    private Browser browser;

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws IOException {
        for (ProcessHandle process : processes.stream()
                .flatMap(each -> Stream.concat(each.children(), Stream.of(each)))
                .toList()) {
            process.destroyForcibly();
        }
        processes.stream().findFirst().ifPresent(first -> first.onExit().join());
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void theCountsAgreeAfterKillsAndAnOutageOfTheProvider() throws Exception {
        browser = Browser.start();
        browser.resize(1400, 1130);
        String page = startFirstNode();
        browser.open(page);
        awaitAgreementAbove(0);
        addNode(2);
        addNode(3);
        patiently().until(() -> !browser.text("#nodes").matches("(?s).*\\D0 feeds.*"));
        awaitAgreementAbove(count("#in-table") + 12);
        photograph("ticker-wall");
        ConsoleBrowserIT.assertAccessible(browser, "the wall with trades");
        assertListensOnlyOnLoopback();

        browser.click("#nodes li:nth-child(2) [data-command=kill]");
        awaitText("#node-count", "2");
        awaitAgreementAbove(count("#in-table") + 12);

        browser.click("#provider");
        patiently().until(() -> count("#in-table") - count("#confirmed") >= 12);
        browser.open(page + "/supervisor/");
        awaitText("#messages", "the provider is down");
        photograph("backlog");
        browser.open(page);
        awaitText("#provider", "Bring the provider back");
        browser.click("#provider");
        long before = awaitAgreementAbove(count("#in-table"));

        // The first node serves the database, which the last one must open now.
        browser.open(
                browser.run("return document.querySelector('#nodes a').href").asString());
        processes.get(0).destroyForcibly();
        awaitText("#node-count", "1");
        awaitAgreementAbove(before + 12);
        awaitText("#running", "24");
        assertThat(count("#duplicates")).isZero();

        assertDiscardedConfirmationsDoNotWait();
    }

    private void assertDiscardedConfirmationsDoNotWait() {
        String wall = browser.run("return location.origin").asString();
        browser.click("#provider");
        ConsolePage console = new ConsolePage(browser, wall);
        console.open("");
        console.act("[aria-label='Discard failed messages to confirmation']");
        awaitText("#notice", "is rid of");
        browser.open(wall);
        awaitText("#provider", "Bring the provider back");
        browser.click("#provider");
        awaitText("#agreement", "Confirmations that an operator has discarded");
    }

    private String startFirstNode() throws IOException {
        Path log = folder.resolve("log");
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes"))
                .collect(Collectors.joining(File.pathSeparator));
        processes.add(new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        TickerWallApplication.class.getName())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .toHandle());
        patiently().untilAsserted(() -> assertThat(log).content().contains("Ticker Wall: http"));
        return Pattern.compile("http://localhost:\\d+")
                .matcher(Files.readString(log))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void addNode(int number) {
        browser.click("#add-node");
        awaitText("#node-count", Integer.toString(number));
        processes.get(0).children().forEach(processes::add);
    }

    private void assertListensOnlyOnLoopback() throws IOException {
        try (var sockets = new ProcessBuilder("ss", "-ltnp").start().inputReader()) {
            assertThat(sockets.lines()
                            .filter(line ->
                                    processes.stream().anyMatch(each -> line.contains("pid=" + each.pid() + ","))))
                    .as("three pages, three members and H2")
                    .hasSize(7)
                    .allMatch(line -> line.contains("127.0.0.1"));
        }
    }

    private long awaitAgreementAbove(long trades) {
        patiently()
                .failFast(() -> browser.text("#agreement").contains("differ"))
                .until(() -> browser.text("#agreement").contains("All three") && count("#confirmed") > trades);
        return count("#confirmed");
    }

    private long count(String selector) {
        return Long.parseLong(browser.text(selector));
    }

    private void awaitText(String selector, String part) {
        patiently().untilAsserted(() -> assertThat(browser.text(selector)).contains(part));
    }

    private void photograph(String name) throws IOException {
        browser.photograph(Path.of("target", "screenshots", name + ".png"));
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(300));
    }
}
