package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Bytes of format 7 open in every later version, also with another version of Fory or of the JDK. */
class Format7Test {

    /** Never written again. When a list of samples grows, it grows at its end. */
    private static final Path FIXTURE = Path.of("src/test/resources/fixtures/format-7.base64");

    record Primitives(boolean z, byte b, char c, short s, int i, long l, float f, double d) {}

    private static List<List<?>> samples() throws IOException {
        ObjectGraphsTest.Boxes boxes = new ObjectGraphsTest.Boxes();
        boxes.add(new ObjectGraphsTest.Box(1));
        List<Map<String, Integer>> maps = JdkValuesTest.maps();
        maps.forEach(map -> map.put("a", 1));
        return List.of(
                JdkValuesTest.values(),
                JdkValuesTest.collections().stream()
                        .map(make -> make.apply(List.of(3, 1, 2)))
                        .toList(),
                maps,
                JdkValuesTest.holders()
                        .filter(each -> !(each instanceof Throwable))
                        .toList(),
                List.of(
                        new Primitives(true, (byte) -1, 'c', (short) 2, -3, 1L << 40, .5f, .25),
                        boxes,
                        new AtomicInteger(4)));
    }

    @Test
    void fixtureOpensWhole() throws IOException {
        DefaultCodec codec =
                new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
        List<?> read = (List<?>) codec.decode(Base64.getMimeDecoder().decode(Files.readAllBytes(FIXTURE)));

        assertThat(read).hasSize(5);
        assertThat(JdkValuesTest.values()).startsWith(((List<?>) read.get(0)).toArray());
        for (int list = 1; list < read.size(); list++) {
            List<?> values = (List<?>) read.get(list);
            for (int i = 0; i < values.size(); i++) {
                Object expected = samples().get(list).get(i);
                assertThat(values.get(i)).hasSameClassAs(expected).hasToString(expected.toString());
            }
        }
    }
}
