package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The console of one node in a browser. */
record ConsolePage(Browser browser, String application) {

    /** Finds what is wider than the window, and the words that are spread over two lines. */
    private static final String MISFITS = """
            const found = [...document.querySelectorAll('html, body *')]
              .filter(each => each.scrollWidth > each.clientWidth + 1 && (each.tagName === 'HTML' || getComputedStyle(each).overflowX === 'auto')
                || each.getBoundingClientRect().right > arguments[0] + 1)
              .map(each => 'too wide: ' + each.outerHTML.slice(0, 120));
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
              for (const word of texts.currentNode.data.matchAll(/\\b[A-Za-z]{2,28}\\b/g)) {
                const range = new Range();
                range.setStart(texts.currentNode, word.index);
                range.setEnd(texts.currentNode, word.index + word[0].length);
                if (new Set([...range.getClientRects()].filter(box => box.width > 0).map(box => box.top)).size > 1) found.push('broken: ' + word[0]);
              }
            }
            return found;
            """;

    void open(String query) {
        browser.open(application + "/supervisor/" + query);
        browser.awaitText("#link", "Live");
    }

    void awaitHeadline(String tone, String text) {
        await().pollInterval(Duration.ofMillis(150))
                .untilAsserted(() -> assertThat(browser.run("const health = document.getElementById('health');"
                                        + " return health.dataset.tone + ': ' + health.innerText")
                                .asString())
                        .startsWith(tone + ": " + text));
    }

    int count(String selector) {
        return browser.run("return document.querySelectorAll(arguments[0]).length", selector)
                .asInt();
    }

    /** Presses a button as soon as it is there and on, and returns the question that follows. */
    String ask(String button) {
        await().until(() -> browser.run(
                        "const button = document.querySelector(arguments[0] + ':enabled'); button?.click(); return Boolean(button)",
                        button)
                .asBoolean());
        await().until(() -> count("#confirm[open]") == 1);
        return browser.text("#confirm-text");
    }

    void confirm() {
        await().until(() -> {
            browser.run("document.querySelector('#confirm[open] #confirm-go')?.click()");
            return count("#confirm[open]") == 0;
        });
    }

    void act(String button) {
        ask(button);
        confirm();
    }

    /** Notes each headline from now on, with its tone, its reason and the line below the table. */
    void watch() {
        browser.run("""
                window.seen = [];
                const text = id => document.getElementById(id)?.textContent;
                new MutationObserver(() => {
                  const now = [document.getElementById('health').dataset.tone, text('verdict'), text('reason'), text('matches')].join(' | ');
                  if (seen.at(-1) !== now) seen.push(now);
                }).observe(document.body, {subtree: true, childList: true, characterData: true, attributes: true});
                """);
    }

    List<String> seen() {
        List<String> seen = texts(browser.run("return seen"));
        seen.forEach(System.out::println);
        return seen;
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    /** Checks the page on the smallest phone and on a desktop, and saves both pictures in {@code target/screenshots}. */
    void assertSound(String name) throws IOException {
        for (int width : List.of(320, 1100)) {
            browser.preferColours(width < 700 ? "dark" : "light");
            browser.resize(width, width < 700 ? 1_400 : 1_000);
            photograph(name + "-" + width);
            assertThat(texts(browser.run(MISFITS, width)))
                    .as(name + ", " + width)
                    .isEmpty();
            ConsoleBrowserIT.assertAccessible(browser, name + ", " + width);
        }
    }

    void photograph(String name) throws IOException {
        browser.photograph(Path.of("target", "screenshots", name + ".png"));
    }

    /** Other messages than those about failed requests come from faults of the page. */
    void assertNoErrors() {
        assertThat(browser.messages()).allMatch(message -> message.contains("Failed to load resource"));
    }
}
