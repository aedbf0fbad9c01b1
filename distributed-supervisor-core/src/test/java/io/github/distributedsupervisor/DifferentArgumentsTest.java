package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.DifferentArgumentsException;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each request is made on the node of the child and on another one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DifferentArgumentsTest {

    private static final ChildSpec FEED = ChildSpec.of("feed");

    private final TestCluster cluster =
            TestCluster.of(2, node -> node.childType("feed", arguments -> new Feed(arguments.toString())));

    record Feed(String arguments) implements Child {
        @Override
        public Object onCall(Object message) {
            return arguments;
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void assertRefused(String name, ChildSpec spec) {
        for (TestCluster.Node node : cluster.nodes) {
            assertThatThrownBy(() -> node.supervisor().getOrStart(name, spec))
                    .isInstanceOf(DifferentArgumentsException.class)
                    .hasMessageContainingAll(name, "update(spec)");
            assertThatThrownBy(node.supervisor().getOrStartAsync(name, spec)::join)
                    .hasCauseInstanceOf(DifferentArgumentsException.class);
        }
    }

    private void assertFound(String name, ChildSpec spec) {
        for (TestCluster.Node node : cluster.nodes) {
            assertThat(node.supervisor().getOrStart(name, spec).name()).isEqualTo(name);
            assertThat(node.supervisor().getOrStartAsync(name, spec).join().name())
                    .isEqualTo(name);
        }
    }

    @Test
    void otherArgumentsAreRefusedUntilTheChildIsUpdated() {
        assertFound("prices", FEED.args("sandbox"));
        assertFound("prices", FEED);

        assertRefused("prices", FEED.args("live"));
        assertRefused("prices", FEED.args("sandbox", 1));
        assertThat(cluster.first().<String>call("prices", "")).isEqualTo("[sandbox]");

        cluster.first().update(FEED.name("prices").args("live"));
        assertFound("prices", FEED.args("live"));
        assertThat(cluster.first().<String>call("prices", "")).isEqualTo("[live]");
    }

    @Test
    void swappedValuesAreOtherArguments() {
        assertFound("rate", FEED.args("EUR", "USD"));
        assertRefused("rate", FEED.args("USD", "EUR"));
    }

    @Test
    void anotherOrderOfASetIsNoDifference() {
        assertFound("news", FEED.args(new LinkedHashSet<>(List.of("news", "sport", "weather"))));
        assertFound("news", FEED.args(new LinkedHashSet<>(List.of("sport", "weather", "news"))));
        assertFound("news", FEED.args(Set.of("weather", "news", "sport")));
    }

    @Test
    void aNewFieldIsADifferenceOnlyWithAValueAndOnlyForTheClassThatHasIt(@TempDir Path folder) throws Exception {
        try (URLClassLoader before = compile(folder.resolve("before"), "String url");
                URLClassLoader after = compile(folder.resolve("after"), "String url, int port")) {
            SameArguments old = new SameArguments(new DefaultCodec(before, Set.of("shop")));
            SameArguments updated = new SameArguments(new DefaultCodec(after, Set.of("shop")));
            byte[] withoutField = encode(old, before, "live");

            assertThat(updated.contradict(encode(updated, after, "live", 0), withoutField))
                    .isFalse();
            assertThat(updated.contradict(encode(updated, after, "live", 80), withoutField))
                    .isTrue();
            assertThat(old.contradict(withoutField, encode(updated, after, "live", 80)))
                    .isFalse();
        }
    }

    private static byte[] encode(SameArguments node, ClassLoader loader, Object... components)
            throws ReflectiveOperationException {
        Object source = loader.loadClass("shop.Source").getConstructors()[0].newInstance(components);
        return node.codec().encode(new Object[] {source});
    }

    private static URLClassLoader compile(Path folder, String components) throws IOException {
        Path source = Files.writeString(
                Files.createDirectories(folder).resolve("Source.java"),
                "package shop; public record Source(" + components + ") {}");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", folder.toString(), source.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, DifferentArgumentsTest.class.getClassLoader());
    }
}
