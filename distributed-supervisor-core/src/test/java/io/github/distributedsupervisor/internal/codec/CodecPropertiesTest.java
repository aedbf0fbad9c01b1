package io.github.distributedsupervisor.internal.codec;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** For generated graphs and generated changes of classes: equal, or refused with the cause. */
class CodecPropertiesTest {

    private static final int SEEDS = Integer.getInteger("codec.seeds", 500);

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    static final class Node {
        int number;
        Object left;
        Object right;
    }

    record Pair(Object left, Object right) {}

    @Test
    void graphArrivesWithTheSameReferencesOrIsRefusedByTheSender() throws UnknownHostException {
        List<Object> leaves = JdkValuesTest.values();
        int arrived = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Object graph = graph(new Random(seed), leaves);
            byte[] bytes;
            try {
                bytes = codec.encode(graph);
            } catch (InvalidMessageException e) {
                assertThat(e).as("seed %d", seed).hasMessageContaining("cycle");
                continue;
            }
            arrived++;
            assertSameGraph(graph, codec.decode(bytes), new IdentityHashMap<>(), new IdentityHashMap<>(), leaves, seed);
        }
        assertThat(arrived).isGreaterThan(SEEDS * 2 / 3);
    }

    /** Immutable objects refer to earlier ones. Mutable ones are filled at the end, so they close cycles. */
    private static Object graph(Random random, List<Object> leaves) {
        List<Object> all = new ArrayList<>(List.of(new Node()));
        List<Runnable> fills = new ArrayList<>();
        for (int i = random.nextInt(25); i >= 0; i--) {
            Object left = pick(random, all);
            Object right = pick(random, all);
            Node node = new Node();
            List<Object> list = new ArrayList<>();
            Map<Object, Object> map = new LinkedHashMap<>();
            Object[] array = new Object[1];
            node.number = random.nextInt();
            all.add(pick(
                    random,
                    List.of(
                            node,
                            node,
                            list,
                            map,
                            array,
                            pick(random, leaves),
                            new Pair(left, right),
                            List.of(left, right, 1),
                            new AtomicReference<>(left))));
            fills.add(() -> {
                node.left = pick(random, all);
                node.right = pick(random, all);
                list.add(pick(random, all));
                map.put(node, pick(random, all));
                array[0] = pick(random, all);
            });
        }
        fills.forEach(Runnable::run);
        return all.get(all.size() - 1);
    }

    private static <T> T pick(Random random, List<? extends T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static void assertSameGraph(
            Object original,
            Object copy,
            IdentityHashMap<Object, Object> copies,
            IdentityHashMap<Object, Object> originals,
            List<Object> leaves,
            int seed) {
        if (original == null || original instanceof Integer || leaves.stream().anyMatch(leaf -> leaf == original)) {
            assertThat(copy).as("seed %d", seed).isEqualTo(original);
            return;
        }
        Object known = copies.putIfAbsent(original, copy);
        Object source = originals.putIfAbsent(copy, original);
        assertThat(known == null ? source == null : known == copy)
                .as("one object stays one, seed %d", seed)
                .isTrue();
        if (known == null) {
            assertThat(copy.getClass()).as("seed %d", seed).isEqualTo(original.getClass());
            Object[] parts = partsOf(original);
            Object[] copiedParts = partsOf(copy);
            assertThat(copiedParts.length).as("seed %d", seed).isEqualTo(parts.length);
            for (int i = 0; i < parts.length; i++) {
                assertSameGraph(parts[i], copiedParts[i], copies, originals, leaves, seed);
            }
        }
    }

    private static Object[] partsOf(Object value) {
        if (value instanceof Node node) {
            return new Object[] {node.number, node.left, node.right};
        }
        if (value instanceof Pair pair) {
            return new Object[] {pair.left(), pair.right()};
        }
        return value instanceof AtomicReference<?> held ? new Object[] {held.get()} : JdkForm.elementsOf(value);
    }

    /** A field, the source of its value, and the name that it had in the first version; null when it is new. */
    private record Field(String name, String type, String value, String was, boolean declared) {}

    private static final Map<String, String> VALUES = new TreeMap<>(Map.of(
            "int", "7",
            "long", "5_000_000_000L",
            "double", "0.5",
            "Integer", "null",
            "String", "\"text\"",
            "E", "E.B",
            "List<String>", "List.of(\"a\")",
            "List<Integer>", "List.of(1)",
            "Set<String>", "Set.of(\"a\")",
            "Inner", "new Inner(3)"));

    @Test
    void changedClassReadsEachValueOrNamesTheField(@TempDir Path directory) throws ReflectiveOperationException {
        int pairs = SEEDS * 2 / 5;
        List<List<Field>> before = new ArrayList<>();
        List<List<Field>> after = new ArrayList<>();
        for (int seed = 0; seed < pairs; seed++) {
            Random random = new Random(seed);
            before.add(IntStream.range(0, 1 + random.nextInt(4))
                    .mapToObj(i -> field(random, "f" + i, "f" + i))
                    .toList());
            after.add(changed(random, before.get(seed)));
        }
        Versions old = Versions.compile(directory, "enum E {A, B}" + source(before, 2, true));
        Versions today = Versions.compile(directory, "enum E {C, B, A}" + source(after, 3, false));
        List<Object> objects = old.get("all");

        int arrived = 0;
        for (int seed = 0; seed < pairs; seed++) {
            Object read;
            try {
                read = today.codec().decode(old.codec().encode(objects.get(seed)));
            } catch (InvalidMessageException e) {
                assertThat(e.getMessage())
                        .as("seed %d", seed)
                        .contains("shop.App$C" + seed)
                        .containsPattern("'f\\d'");
                assertThat(after.get(seed).containsAll(before.get(seed)))
                        .as("seed %d only adds", seed)
                        .isFalse();
                continue;
            }
            arrived++;
            for (Field field : after.get(seed)) {
                if (field.was() != null) {
                    assertThat(textOf(read, field.name()))
                            .as("seed %d", seed)
                            .isEqualTo(textOf(objects.get(seed), field.was()));
                }
            }
        }
        assertThat(arrived).isBetween(pairs / 3, pairs - pairs / 10);
    }

    private static Field field(Random random, String name, String was) {
        String type = pick(random, List.copyOf(VALUES.keySet()));
        return new Field(name, type, VALUES.get(type), was, false);
    }

    private static List<Field> changed(Random random, List<Field> fields) {
        List<Field> changed = new ArrayList<>();
        for (Field each : fields) {
            switch (random.nextInt(10)) {
                case 0 -> {} // removed
                case 1 -> changed.add(field(random, each.name(), each.name()));
                case 2, 3 ->
                    changed.add(
                            new Field(each.name() + "x", each.type(), each.value(), each.name(), random.nextBoolean()));
                case 4 -> changed.addAll(List.of(each, field(random, each.name() + "new", null)));
                default -> changed.add(each);
            }
        }
        Collections.shuffle(changed, random);
        return changed;
    }

    /** @param recordEvery which of the classes are records */
    private static String source(List<List<Field>> classes, int recordEvery, boolean withValues) {
        StringBuilder source = new StringBuilder("record Inner(int n) {}");
        List<String> objects = new ArrayList<>();
        for (int i = 0; i < classes.size(); i++) {
            boolean record = i % recordEvery == 0;
            List<String> fields = classes.get(i).stream()
                    .map(each -> (each.declared() ? "@FormerName(\"" + each.was() + "\") " : "") + each.type() + " "
                            + each.name() + (record ? "" : withValues ? " = " + each.value() + ";" : ";"))
                    .toList();
            source.append(
                    record
                            ? "record C" + i + "(" + String.join(", ", fields) + ") {}"
                            : "static class C" + i + " {" + String.join("", fields) + "}");
            objects.add("new C" + i + "("
                    + (record ? classes.get(i).stream().map(Field::value).collect(joining(", ")) : "") + ")");
        }
        return source + "static Object all() { return List.of(" + String.join(", ", objects) + "); }";
    }

    private static String textOf(Object object, String name) throws ReflectiveOperationException {
        var field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        Object value = field.get(object);
        return value instanceof Number
                ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString()
                : value + (value == null ? "" : " " + value.getClass().getName());
    }

    @Test
    void tenTimesTheSizeCostsAboutTenTimesAsMuch() {
        int size = Integer.getInteger("codec.size", 3_000);
        cost(size);
        Cost usual = cost(size);
        Cost large = cost(10 * size);

        System.out.println("CODEC " + usual + " " + large);
        assertThat(large.bytes()).isLessThan(12 * usual.bytes());
        assertThat(large.allocated()).isLessThan(16 * usual.allocated());
        TimeLimits.check("ten times the size", Duration.ofNanos(large.nanos()), Duration.ofNanos(20 * usual.nanos()));
    }

    private record Cost(long bytes, long allocated, long nanos) {}

    /** Of a state whose many objects all point back to it. */
    private Cost cost(int size) {
        Node root = new Node();
        Map<String, Node> nodes = new HashMap<>();
        root.left = nodes;
        for (int i = 0; i < size; i++) {
            Node node = new Node();
            node.left = root;
            node.right = new ArrayList<>(List.of(new Pair(i, root)));
            nodes.put("node " + i, node);
        }
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] nanos = new long[5];
        long allocated = thread.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < nanos.length; i++) {
            long began = thread.getCurrentThreadCpuTime();
            codec.decode(codec.encode(root));
            nanos[i] = thread.getCurrentThreadCpuTime() - began;
        }
        allocated = (thread.getCurrentThreadAllocatedBytes() - allocated) / nanos.length;
        Arrays.sort(nanos);
        return new Cost(codec.encode(root).length, allocated, nanos[nanos.length / 2]);
    }
}
