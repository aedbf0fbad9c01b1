package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.hostile.Gadget;
import java.io.Externalizable;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Objects of the application keep their references to each other, whatever way their classes are written. */
@SuppressWarnings({"unchecked", "serial"})
class ObjectGraphsTest {

    private static final ClassLoader LOADER = ObjectGraphsTest.class.getClassLoader();

    private final DefaultCodec codec =
            new DefaultCodec(LOADER, Set.of(getClass().getPackageName()));

    private <T> T copy(T value) {
        return (T) codec.decode(codec.encode(value));
    }

    record Box(Object value) {}

    static final class Order {
        String id = "o";
        Set<Line> lines = new HashSet<>();
        Object other;
    }

    static final class Line {
        Object owner;
        Order order;

        @Override
        public boolean equals(Object other) {
            return other instanceof Line line && line.order == order;
        }

        @Override
        public int hashCode() {
            return order == null ? 0 : order.id.hashCode();
        }
    }

    record Invoice(List<Line> lines) {
        Invoice {
            lines = List.copyOf(lines);
        }
    }

    @Test
    void linesPointBackToTheirOrder() {
        Order order = new Order();
        Line line = new Line();
        line.order = order;
        order.lines.add(line);
        order.other = line;

        Order copy = copy(order);
        Line fromLine = copy(line);

        assertThat(copy.lines.iterator().next()).isSameAs(copy.other);
        assertThat(((Line) copy.other).order).isSameAs(copy);
        assertThat(copy.lines.contains((Line) copy.other)).isTrue();
        assertThat(fromLine.order.lines.contains(fromLine))
                .as("it was added while it was half read")
                .isTrue();
    }

    @Test
    void cycleCanPassThroughRecordsAndImmutableCollections() {
        Line line = new Line();
        Invoice invoice = new Invoice(List.of(line));
        line.owner = invoice;
        List<Object> neighbours = new ArrayList<>();
        Box node = new Box(neighbours);
        neighbours.add(node);

        Invoice copy = copy(invoice);
        Box copiedNode = copy(node);

        assertThat(copy.lines().get(0).owner).isSameAs(copy);
        assertThat(((List<?>) copiedNode.value()).get(0) == copiedNode).isTrue();
    }

    @Test
    void cycleThatCannotBeBuiltIsRefusedByTheSender() {
        Line line = new Line();
        Box outer = new Box(line);
        line.owner = new Box(outer);

        assertThatThrownBy(() -> codec.encode(outer))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("cycle", "'value'", "Box");
    }

    @Test
    void objectThatIsReferencedTwiceStaysOne() {
        for (Object shared :
                List.of(new Order(), new Box(1), new ArrayList<>(), new int[1], new BitSet(), new Object())) {
            List<Object> copy = copy(List.of(shared, new Box(shared)));

            assertThat(((Box) copy.get(1)).value()).isSameAs(copy.get(0));
        }
    }

    private static Object nested(int depth, UnaryOperator<Object> wrap) {
        Object value = null;
        for (int i = 0; i < depth; i++) {
            value = wrap.apply(value);
        }
        return value;
    }

    @Test
    void whatIsTooDeepToReadIsNotWritten() {
        for (UnaryOperator<Object> wrap : List.<UnaryOperator<Object>>of(
                Box::new, Collections::singletonList, inner -> new Box(Map.of(1, Collections.singletonList(inner))))) {
            assertThat(copy(nested(100, wrap))).isEqualTo(nested(100, wrap));
            for (int depth : List.of(101, 100_000)) {
                assertThatThrownBy(() -> codec.encode(nested(depth, wrap))).hasMessageContaining("100 levels");
            }
        }
    }

    static final class WithHooks implements Serializable {
        Object kept;
        transient int extra;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
            out.writeInt(extra);
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            extra = in.readInt();
        }
    }

    public static final class External implements Externalizable {
        Object kept;

        public External() {}

        @Override
        public void writeExternal(ObjectOutput out) throws IOException {
            out.writeObject(kept);
        }

        @Override
        public void readExternal(ObjectInput in) throws IOException, ClassNotFoundException {
            kept = in.readObject();
        }
    }

    static final class Replaced implements Serializable {
        final int number;

        Replaced(int number) {
            this.number = number;
        }

        private Object writeReplace() {
            return new Replacement(number);
        }
    }

    static final class Replacement implements Serializable {
        final int number;

        Replacement(int number) {
            this.number = number;
        }

        private Object readResolve() {
            return new Replaced(number);
        }
    }

    static final class Recent extends LinkedHashMap<String, Object> {
        final int most;

        Recent(int most) {
            super(4, .75f, true);
            this.most = most;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Object> eldest) {
            return size() > most;
        }
    }

    static final class Boxes extends ArrayList<Box> {
        JdkValuesTest.Color color = JdkValuesTest.Color.RED;
    }

    static final class Failure extends Exception {
        final Box box;

        Failure(Box box) {
            super("failed");
            this.box = box;
        }
    }

    static final class Only {
        static final Only INSTANCE = new Only();
    }

    static class Parent {
        int number = 1;
    }

    @SuppressWarnings("HidingField")
    static final class Hiding extends Parent {
        int number = 2;
    }

    @Test
    void classesThatSerializeThemselvesKeepWorking() {
        Box shared = new Box(List.of(1));
        WithHooks hooks = new WithHooks();
        hooks.kept = shared;
        hooks.extra = 7;
        External external = new External();
        external.kept = shared;
        Recent recent = new Recent(2);
        recent.put("a", shared);
        recent.put("b", new Box(2));
        Boxes boxes = new Boxes();
        boxes.addAll(List.of(new Box(3), shared));
        boxes.color = JdkValuesTest.Color.GREEN;
        Replaced replaced = new Replaced(4);
        Supplier<Object> lambda = (Supplier<Object> & Serializable) () -> shared;

        List<Object> copy =
                copy(List.of(hooks, external, recent, boxes, new Failure(shared), replaced, replaced, lambda, shared));

        Object one = copy.get(8);
        assertThat(one).isEqualTo(shared);
        assertThat(((WithHooks) copy.get(0)).extra).isEqualTo(7);
        assertThat(List.of(
                        ((WithHooks) copy.get(0)).kept,
                        ((External) copy.get(1)).kept,
                        ((Recent) copy.get(2)).get("a"),
                        ((Boxes) copy.get(3)).get(1),
                        ((Failure) copy.get(4)).box,
                        ((Supplier<?>) copy.get(7)).get()))
                .allSatisfy(each -> assertThat(each).isSameAs(one));
        ((Recent) copy.get(2)).put("c", 3);
        assertThat(((Recent) copy.get(2)).keySet()).containsExactly("a", "c");
        assertThat(((Boxes) copy.get(3)).color).isSameAs(JdkValuesTest.Color.GREEN);
        assertThat(((Replaced) copy.get(5)).number).isEqualTo(4);
        assertThat(copy.get(6)).isSameAs(copy.get(5));
    }

    static final class Dates extends ArrayList<Object> {
        ZonedDateTime time = ZonedDateTime.parse("2026-10-25T02:30+02:00[Europe/Vienna]");
    }

    @Test
    void classThatSerializesItselfKeepsTheLaterOffset() {
        Dates dates = new Dates();
        dates.time = dates.time.withLaterOffsetAtOverlap();
        dates.add(dates.time.plusMinutes(1));

        assertThat(copy(dates)).isEqualTo(dates);
        assertThat(copy(dates).time).hasToString(dates.time.toString());
    }

    @Test
    void longListsOfSimpleValuesAreCompact() {
        assertThat(codec.encode(new ArrayList<>(Collections.nCopies(1_000, 7L))))
                .hasSizeLessThan(1_050);
    }

    @Test
    void singletonAndHiddenFieldsAreKeptInBothFormats() {
        Hiding hiding = new Hiding();
        ((Parent) hiding).number = 3;

        assertThat(copy(Only.INSTANCE)).isSameAs(Only.INSTANCE);
        assertThat(((Parent) copy(hiding)).number).isEqualTo(3);
        assertThat(((Parent) codec.decode(EarlierBytes.of("hiding"))).number).isEqualTo(3);
    }

    @Test
    void refusalNamesClassFieldAndRemedy() {
        Runnable lambda = () -> {};
        Map<Object, String> remedies = Map.of(
                new Thread(),
                "value types",
                Pattern.compile("a"),
                "value types",
                ByteBuffer.allocate(1),
                "value types",
                new File[0],
                "value types",
                new Gadget(),
                "message-packages",
                lambda,
                "lambda");

        remedies.forEach((value, remedy) -> assertThatThrownBy(() -> codec.encode(List.of(new Box(Map.of(1, value)))))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'value'", Box.class.getName(), remedy));
    }

    record Counted(int number) {
        static int made;

        Counted {
            made++;
        }
    }

    @Test
    void receiverCreatesNothingThatItDoesNotAllow() {
        DefaultCodec strict = new DefaultCodec(LOADER, Set.of("com.acme"));
        Counted counted = new Counted(1);
        for (Object value : List.of(
                counted, List.of(counted), new Counted[0], Counted.class, JdkValuesTest.Color.RED, new Boxes())) {
            byte[] bytes = codec.encode(value);
            int made = Counted.made;

            assertThatThrownBy(() -> strict.decode(bytes)).hasMessageContaining("message-packages");
            assertThat(Counted.made).isEqualTo(made);
        }
        byte[] pattern = new DefaultCodec(LOADER, Set.of("java.util.regex")).encode(List.of(Pattern.compile("a")));
        assertThatThrownBy(() -> strict.decode(pattern)).hasMessageContaining("Pattern");
    }

    @Test
    void damagedBytesAreDecodedOrRefused() throws IOException {
        Object value = List.of(new Order(), new Boxes(), JdkValuesTest.values());
        byte[] whole = codec.encode(value);
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] cut = Arrays.copyOf(whole, random.nextInt(whole.length));
            assertThatThrownBy(() -> codec.decode(cut)).isInstanceOf(InvalidMessageException.class);
            byte[] changed = whole.clone();
            changed[random.nextInt(whole.length)] = (byte) random.nextInt();
            try {
                codec.decode(changed);
            } catch (InvalidMessageException e) {
                assertThat(e).hasMessageStartingWith("cannot decode");
            }
        }
        assertThat(codec.encode(codec.decode(whole))).hasSameSizeAs(whole);
    }

    @Test
    void laterFormatIsRefusedByItsNumber() {
        byte[] bytes = codec.encode(new Box(1));
        assertThat(bytes).startsWith(0xF7, 7);
        bytes[1]++;

        assertThatThrownBy(() -> codec.decode(bytes)).hasMessageContainingAll("format 8", "upgrade");
    }
}
