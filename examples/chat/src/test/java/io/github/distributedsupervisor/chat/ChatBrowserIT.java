package io.github.distributedsupervisor.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.sample.browser.Browser;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Two browsers on two processes with PostgreSQL, while lines are written all the time. */
class ChatBrowserIT {

    private static final String MARKUP = "<script>window.ran = true</script><img src=x onerror='window.ran = true'>";
    private static final String COUNT_CONNECTIONS = """
            const status = document.getElementById('status');
            window.opened = 0;
            new MutationObserver(() => window.opened += status.textContent.startsWith('Connected') ? 1 : 0)
                .observe(status, { childList: true });
            """;

    private final List<String> confirmed = new CopyOnWriteArrayList<>();
    private volatile boolean writing = true;

    @Test
    void bothBrowsersSeeEachLineOnceAndInOrder() throws Exception {
        assumeTrue(System.getProperty("postgresql.url") != null, "put .ci/postgresql before the command");
        try (Browser left = Browser.start();
                Browser right = Browser.start();
                ChatNode one = new ChatNode();
                ChatNode two = new ChatNode()) {
            List<Browser> browsers = List.of(left, right);
            one.start();
            two.start();
            left.open(one.address());
            right.open(two.address());
            markupStaysText(left, right);
            assistantCanBeStopped(left, right);
            Thread writer = new Thread(() -> write(List.of(one, two)));
            writer.start();

            for (ChatNode node : List.of(one, two, one)) {
                node.takeLobby();
                awaitNewLines(browsers);
            }
            for (ChatNode node : List.of(one, two)) {
                node.stop();
                node.start();
                awaitNewLines(browsers);
            }
            one.takeLobby();
            awaitNewLines(browsers);
            one.kill();
            awaitNewLines(List.of(right));
            one.start();
            awaitNewLines(browsers);

            writing = false;
            writer.join();
            await().untilAsserted(() ->
                    assertThat(texts(left)).containsSubsequence(confirmed).isEqualTo(texts(right)));
            List<String> all = texts(left);
            assertThat(all).doesNotHaveDuplicates();
            assertThat(ofEachLine(right, "line.dataset.id"))
                    .isEqualTo(IntStream.rangeClosed(1, all.size())
                            .mapToObj(String::valueOf)
                            .toList());
            System.out.println("SEEN " + all.size() + " lines in both browsers");

            left.open(one.address() + "/supervisor/");
            await().until(() -> shown(left).matches("(?s).*serves \\d+ streams.*"));
        } finally {
            writing = false;
        }
    }

    @Test
    void pageOutlastsRestartsOfAQuietRoomAndLearnsOfItsEnd() throws Exception {
        assumeTrue(System.getProperty("postgresql.url") != null, "put .ci/postgresql before the command");
        try (Browser browser = Browser.start();
                ChatNode node = new ChatNode()) {
            node.start();
            browser.open(node.address() + "/?room=quiet");
            await().until(() -> shown(browser).contains("Connected"));
            browser.run(COUNT_CONNECTIONS);

            restartAndAwaitPage(node, browser);
            assertThat(node.say("quiet", "first")).isTrue();
            await().until(() -> texts(browser).contains("first"));
            restartAndAwaitPage(node, browser);
            restartAndAwaitPage(node, browser); // after a response without any id
            assertThat(node.say("quiet", "second")).isTrue();
            await().until(() -> texts(browser).contains("second"));
            assertThat(texts(browser)).containsExactly("first", "second");

            node.act("terminate", "quiet");
            await().until(() -> shown(browser).contains("This room was closed"));
            node.stop();
            assertThat(node.log()).doesNotContain("ERROR", "StreamEndedException");
        }
    }

    private static void restartAndAwaitPage(ChatNode node, Browser browser) {
        int before = browser.run("return window.opened").asInt();
        node.act("restart", "quiet");
        await().until(() -> browser.run("return window.opened").asInt() > before);
    }

    private static void markupStaysText(Browser writer, Browser reader) {
        writer.run(
                "document.getElementById('text').value = arguments[0]; document.getElementById('text').focus()",
                MARKUP);
        writer.press(Browser.ENTER);
        await().until(() -> texts(reader).contains(MARKUP));
        assertThat(reader.run("return !window.ran && !document.querySelector('main script, main img')")
                        .asBoolean())
                .isTrue();
    }

    private static void assistantCanBeStopped(Browser asker, Browser other) {
        await().until(() -> shown(asker).contains("scripted answer"));
        asker.press("why?");
        asker.run("document.getElementById('ask').click()");
        await().until(() -> shown(other).contains("I am only"));
        other.run("document.getElementById('stop').click()");
        await().until(() -> shown(asker).contains("[stopped]") && !shown(asker).contains("is writing"));
    }

    /** Slow enough that a browser misses fewer lines during a restart than the room keeps. */
    private void write(List<ChatNode> nodes) {
        for (int i = 0; writing; i++) {
            if (nodes.get(i % 2).say("lobby", "line " + i)) {
                confirmed.add("line " + i);
            }
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    private void awaitNewLines(List<Browser> browsers) {
        int index = confirmed.size() + 3;
        await().until(() -> confirmed.size() > index);
        await().until(() -> browsers.stream().allMatch(browser -> texts(browser).contains(confirmed.get(index))));
    }

    private static String shown(Browser browser) {
        return browser.run("return document.body.innerText").asString();
    }

    private static List<String> texts(Browser browser) {
        return ofEachLine(browser, "line.lastChild.textContent");
    }

    private static List<String> ofEachLine(Browser browser, String expression) {
        return browser.run("return [...document.getElementById('lines').children].map(line => " + expression + ")")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
