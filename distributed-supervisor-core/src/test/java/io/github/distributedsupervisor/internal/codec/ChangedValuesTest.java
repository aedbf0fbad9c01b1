package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Code that runs during the reading cannot change a value unnoticed. */
@SuppressWarnings("serial")
class ChangedValuesTest {

    private static final int SEEDS = Integer.getInteger("codec.seeds", 1_000);

    private final DefaultCodec codec = newCodec();

    private DefaultCodec newCodec() {
        return new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
    }

    /** A copy that the codec makes without refusing any change. */
    private final GraphCodec graphs = new GraphCodec(
            getClass().getClassLoader(),
            AllowedTypes.ofFormat7(Set.of(getClass().getPackageName())));

    private Object uncheckedCopyOf(Object value) {
        return graphs.of(value);
    }

    record Comment(String html) {
        Comment {
            html = html.replace("&", "&amp;");
        }
    }

    record Box(Object value) {}

    record Copying(List<Object> list, Set<Object> set) {
        Copying {
            list = List.copyOf(list);
            set = Set.copyOf(set);
        }
    }

    record Appending(List<String> log) {
        Appending {
            log.add("made");
        }
    }

    record Swapping(int left, int right) {
        Swapping(int left, int right) {
            this.left = right;
            this.right = left;
        }
    }

    record Versioned(String id, int version) {
        Versioned {
            version++;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Versioned that && that.id.equals(id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    static final class Steps extends ArrayList<Object> {
        Steps() {
            add("created");
        }
    }

    static final class Options extends TreeMap<String, Object> {
        Options() {
            put("mode", "usual");
        }
    }

    static final class Tags extends LinkedHashSet<String> {
        Tags() {
            add("new");
        }
    }

    static final class Counting extends ArrayList<String> {
        int added;

        @Override
        public boolean add(String element) {
            added++;
            return super.add(element);
        }
    }

    static final class Resolving {
        int readings;

        Object readResolve() {
            readings++;
            return this;
        }
    }

    static final class Doubling implements Serializable {
        transient int number = 1;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.writeInt(number);
        }

        private void readObject(ObjectInputStream in) throws IOException {
            number = 2 * in.readInt();
        }
    }

    public static final class Forgetful implements Externalizable {
        int cents;

        public Forgetful() {}

        @Override
        public void writeExternal(ObjectOutput out) {}

        @Override
        public void readExternal(ObjectInput in) {}

        @Override
        public boolean equals(Object other) {
            return other instanceof Forgetful;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    static final class Rounding implements Serializable {
        final double number;

        Rounding(double number) {
            this.number = number;
        }

        private Object writeReplace() {
            return new Rounded((long) number);
        }

        @Override
        public String toString() {
            return "about " + number;
        }
    }

    record Rounded(long number) {
        Object readResolve() {
            return new Rounding((double) number);
        }
    }

    static final class Prefixing extends Exception {
        @Override
        public String getMessage() {
            return "failed: " + super.getMessage();
        }
    }

    static final class Direction implements Comparator<Integer> {
        transient boolean down;

        @Override
        public int compare(Integer one, Integer other) {
            return down ? other.compareTo(one) : one.compareTo(other);
        }
    }

    static final class Paid {
        static final Paid INSTANCE = new Paid("paid");
        final String label;

        private Paid(String label) {
            this.label = label;
        }
    }

    /** It has neither {@code equals} nor a field that tells it from others. */
    static final class Plain {
        Object value;
    }

    static Stream<Arguments> changing() {
        Counting counting = new Counting();
        counting.add("a");
        Forgetful forgetful = new Forgetful();
        forgetful.cents = 5;
        Direction down = new Direction();
        down.down = true;
        Set<Integer> sorted = new TreeSet<>(down);
        sorted.addAll(List.of(1, 2));
        Comment comment = new Comment("secret & more");
        String constructor = "the constructor of " + Comment.class.getName();
        return Stream.of(
                arguments(comment, constructor),
                arguments(new Copying(List.of(), Set.of(1, comment)), constructor),
                arguments(Map.of(1, Optional.of(new Comment[] {comment})), constructor),
                arguments((Supplier<Object> & Serializable) () -> comment, constructor),
                arguments(new Appending(new ArrayList<>()), "'log'"),
                arguments(new Swapping(1, 2), "'left'"),
                arguments(new Versioned("a", 1), "'version'"),
                arguments(counting, "'added'"),
                arguments(new Resolving(), "readResolve"),
                arguments(new Doubling(), "Doubling serializes itself"),
                arguments(forgetful, "'cents'"),
                arguments(new Prefixing(), "Prefixing"),
                arguments(sorted, "transient"));
    }

    @ParameterizedTest
    @MethodSource("changing")
    void changeIsRefused(Object value, String cause) {
        assertThatThrownBy(() -> codec.encode(value))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("secret");
    }

    record Post(Comment comment) {}

    @Test
    void messageForTheSameNodeIsCheckedToo() {
        codec.check(new Post(new Comment("plain")));

        assertThatThrownBy(() -> codec.check(new Post(new Comment("&")))).hasMessageContaining("'html'");
    }

    record Sealed(String text) {
        Sealed {
            if (text.startsWith("#")) {
                throw new IllegalArgumentException("sealed already");
            }
            text = "#" + text;
        }
    }

    @Test
    void messageThatWorksOnlyOnTheSameNodeIsRefused() {
        assertThatThrownBy(() -> codec.check(new Sealed("a"))).hasMessageContaining("sealed already");
    }

    /** Its constructor stands for another thread that counts between the writing and the comparison. */
    record Busy(List<String> names) {
        static final AtomicLong COUNTER = new AtomicLong();

        Busy {
            COUNTER.incrementAndGet();
        }
    }

    @Test
    void valueThatChangesWhileItIsWrittenIsAccepted() {
        assertThat(codec.encode(List.of(Busy.COUNTER, new Busy(List.of())))).isNotEmpty();
    }

    private Object afterThreeTrips(Object value) {
        Object copy = value;
        for (int i = 0; i < 3; i++) {
            copy = codec.decode(codec.encode(copy));
        }
        return copy;
    }

    @Test
    void constructorOfAContainerAddsNothing() {
        Steps steps = new Steps();
        steps.add(new Steps());
        Options options = new Options();
        options.clear();
        Tags tags = new Tags();
        tags.clear();
        tags.add("old");

        for (Object value : List.of(steps, options, tags, new Options())) {
            assertThat(afterThreeTrips(value)).isEqualTo(value).hasSameClassAs(value);
        }
    }

    static final class Defaults extends Properties {}

    @Test
    void nodeThatHasReadAValueWritesItLikeAnyOther() {
        Defaults defaults = new Defaults();
        defaults.setProperty("mode", "usual");
        DefaultCodec other = newCodec();
        byte[] first = codec.encode(defaults);

        byte[] second = other.encode(other.decode(first));

        assertThat(newCodec().decode(second)).isEqualTo(defaults);
        assertThat(second).isEqualTo(first);
    }

    @Test
    void replacementThatLosesSomethingIsLeftOut() {
        assertThat(afterThreeTrips(new Rounding(1.5))).hasToString("about 1.5");
    }

    @Test
    void singletonWithFieldsStaysOne() {
        assertThat(afterThreeTrips(Paid.INSTANCE)).isSameAs(Paid.INSTANCE);
        assertThat(((Paid) afterThreeTrips(new Paid("other"))).label).isEqualTo("other");
    }

    @Test
    void valuesOfTheJdkAreNeverRefused() throws IOException {
        List<Object> values = new ArrayList<>(JdkValuesTest.values());
        JdkValuesTest.holders().forEach(values::add);
        JdkValuesTest.collections().forEach(make -> values.add(make.apply(List.of(3, 100, 2))));
        for (Map<String, Integer> map : JdkValuesTest.maps()) {
            map.putAll(Map.of("a", 1, "q", 2));
            values.add(map);
            values.add(new HashMap<>(map).entrySet());
        }

        assertThat(values).allSatisfy(value -> codec.encode(new Copying(List.of(value), Set.of(value))));
    }

    @Test
    void manyObjectsThatLookAlikeAreMatched() {
        Plain owner = new Plain();
        Set<Object> parts = new HashSet<>();
        for (int i = 0; i < 20_000; i++) {
            Plain part = new Plain();
            part.value = List.of(owner, i);
            parts.add(part);
        }
        owner.value = new Copying(List.of(), parts);

        assertThat(((Copying) ((Plain) afterThreeTrips(owner)).value).set()).hasSize(20_000);
    }

    @Test
    void onlyConstructorsWithCodeNeedAReadBack() {
        assertThat(List.of(Box.class, Format7Test.Primitives.class)).allMatch(RecordConstructors::onlyAssigns);
        assertThat(List.of(Comment.class, Swapping.class, Appending.class)).noneMatch(RecordConstructors::onlyAssigns);
    }

    /** A value is refused exactly if an unchecked copy differs from it, as {@link #textOf} shows without the codec's help. */
    @Test
    void generatedValueIsEqualAfterThreeTripsOrRefused() throws IOException {
        List<Object> leaves = JdkValuesTest.values();
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Object value = generated(new Random(seed), leaves, 4);
            String before = textOf(value);
            try {
                assertThat(textOf(afterThreeTrips(value))).as("seed %d", seed).isEqualTo(before);
            } catch (InvalidMessageException e) {
                if (!e.getMessage()
                        .contains("messages cannot contain")) { // a subclass of a collection takes fewer values
                    refused++;
                    assertThat(textOf(uncheckedCopyOf(value)))
                            .as("seed %d: %s", seed, e)
                            .isNotEqualTo(before);
                }
            }
            assertThat(textOf(value)).as("the original of seed %d", seed).isEqualTo(before);
        }
        assertThat(refused).isBetween(SEEDS / 10, SEEDS * 2 / 3);
    }

    static Object generated(Random random, List<Object> leaves, int depth) {
        if (depth == 0) {
            return switch (random.nextInt(16)) {
                case 0 -> new Comment(random.nextBoolean() ? "a&b" : "ab");
                case 1 -> new Swapping(random.nextInt(2), 1);
                case 2 -> random.nextBoolean() ? new Versioned("a", 1) : new Appending(new ArrayList<>());
                case 3, 4 -> new Rounding(random.nextInt(4) / 2.0);
                default -> leaves.get(random.nextInt(leaves.size()));
            };
        }
        Object one = generated(random, leaves, depth - 1);
        Object other = random.nextInt(5) == 0 ? one : generated(random, leaves, random.nextInt(depth));
        Steps steps = new Steps();
        steps.addAll(List.of(one, other));
        steps.remove(random.nextInt(3));
        Options options = new Options();
        options.put("more", one);
        Plain plain = new Plain();
        plain.value = one;
        Map<Object, Object> spacious = new HashMap<>(1_024);
        spacious.putAll(Map.of(plain, other, 999, one));
        List<Object> all = List.of(
                steps,
                options,
                plain,
                spacious,
                new Box(one),
                new Copying(List.of(one), Set.of(plain, other)),
                new ArrayDeque<>(List.of(one, other)),
                List.of(one, other));
        return all.get(random.nextInt(all.size()));
    }

    private static String textOf(Object value) {
        if (value instanceof Map<?, ?> map) {
            return "map" + textOf(map.entrySet());
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return textOf(entry.getKey()) + "=" + textOf(entry.getValue());
        }
        if (value instanceof Collection<?> all) {
            Stream<String> texts = all.stream().map(ChangedValuesTest::textOf);
            return (all instanceof Set ? texts.sorted() : texts).toList().toString();
        }
        if (value instanceof Copying copying) {
            return textOf(copying.list()) + textOf(copying.set());
        }
        if (value instanceof Box box) {
            return "box " + textOf(box.value());
        }
        if (value instanceof Calendar time) {
            return time.toInstant() + time.getTimeZone().getID();
        }
        return value instanceof Plain plain
                ? "plain " + textOf(plain.value)
                : Arrays.deepToString(new Object[] {value});
    }
}
