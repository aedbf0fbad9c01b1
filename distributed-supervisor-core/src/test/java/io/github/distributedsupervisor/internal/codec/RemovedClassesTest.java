package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A field can be removed together with the class of its elements, whatever container has held them. */
class RemovedClassesTest {

    private static final List<String> CONTAINERS = List.of(
            "List.of(a, b)",
            "G.ImmutableList.of(a)",
            "G.ImmutableList.of(a, b)",
            "G.ImmutableList.of(a, 1, b, a)",
            "G.ImmutableList.of(a, b, a).subList(0, 2)",
            "G.ImmutableList.of(a, b).reverse()",
            "G.ImmutableSet.of(a, b)",
            "G.ImmutableSortedSet.of(a, b)",
            "G.ImmutableSortedSet.<T>reverseOrder().add(a, b).build()",
            "G.ImmutableMap.of(1, a, 2, b)",
            "G.ImmutableMap.of(a, 1, b, 2)",
            "G.ImmutableMap.of(a, b)",
            "G.ImmutableBiMap.of(a, b, b, a)",
            "G.ImmutableSortedMap.of(a, 1, b, 2)",
            "G.ImmutableSortedMap.of(1, a, 2, b)",
            "G.ImmutableMultiset.of(a, a, b)",
            "G.ImmutableListMultimap.of(a, b, a, a, b, a)",
            "G.ImmutableSetMultimap.of(a, b, a, a, b, a)",
            "G.ImmutableTable.of(a, 1, b)",
            "G.HashMultiset.create(List.of(a, a, b))",
            "G.TreeMultiset.create(List.of(a, a, b))",
            "G.HashBiMap.create(Map.of(a, b, b, a))",
            "G.ArrayListMultimap.create(G.ImmutableListMultimap.of(a, b, a, a, b, a))",
            "G.HashMultimap.create(G.ImmutableListMultimap.of(a, b, a, a, b, a))",
            "G.LinkedHashMultimap.create(G.ImmutableListMultimap.of(a, b, a, a, b, a))",
            "G.TreeMultimap.create(G.ImmutableListMultimap.of(a, b, a, a, b, a))",
            "G.HashBasedTable.create(G.ImmutableTable.of(a, 1, b))",
            "G.Range.closed(a, b)",
            "com.google.common.base.Optional.of(a)",
            "G.ImmutableList.of(G.ImmutableList.of(a), G.ImmutableList.of(b))",
            "G.ImmutableMap.of(1, List.of(G.ImmutableSet.of(a, b)))",
            "G.ImmutableListMultimap.of(1, G.ImmutableList.of(a), 1, G.ImmutableList.of(b))",
            "List.of(G.ImmutableList.of(Optional.of(a)))",
            "new OwnList<>(List.of(a, b))",
            "new OwnMap<>(Map.of(a, b))",
            "new InFields(a, new ArrayList<>(List.of(a, b)))",
            "new InStream(a)");

    private static final String KEPT = """
            static class OwnList<T> extends ArrayList<T> { OwnList() {} OwnList(List<T> all) { super(all); } }
            static class OwnMap<K, V> extends TreeMap<K, V> { OwnMap() {} OwnMap(Map<K, V> all) { super(all); } }
            static class InFields implements Serializable {
                Comparable<?> one; List<?> all;
                InFields(Comparable<?> one, List<?> all) { this.one = one; this.all = all; }
                private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); } }
            public static class InStream implements Externalizable {
                Serializable one;
                public InStream() {} InStream(Serializable one) { this.one = one; }
                public void writeExternal(ObjectOutput out) throws IOException { out.writeObject(one); out.writeInt(7); }
                public void readExternal(ObjectInput in) throws IOException, ClassNotFoundException {
                    one = (Serializable) in.readObject(); in.readInt(); } }
            record Note(String text) {}
            """;

    private static final List<String> ELEMENTS = List.of("records", "constants", "removedConstants");

    private static Versions before;
    private static Versions removed;
    private static Versions undeclared;
    private static Versions kept;

    @BeforeAll
    static void compile(@TempDir Path directory) {
        String all = CONTAINERS.stream()
                .map(each -> "new Cart(" + each.replace("G.", "com.google.common.collect.") + ", new Note(\"kept\"))")
                .collect(Collectors.joining(", "));
        before = Versions.compile(directory, KEPT + """
                record Coupon(int cents) implements Comparable<Coupon>, Serializable {
                    public int compareTo(Coupon other) { return cents - other.cents; } }
                enum Colour {RED, BLUE} enum Size {S, M, L}
                record Cart(Object coupons, Note note) {}
                record Order() implements Comparator<String>, Serializable {
                    public int compare(String one, String other) { return other.compareTo(one); } }
                static Object value() { return new Cart(
                    com.google.common.collect.ImmutableSortedSet.orderedBy(new Order()).add("a", "b").build(), new Note("kept")); }
                static Object records() { return carts(new Coupon(1), new Coupon(2)); }
                static Object constants() { return carts(Colour.RED, Colour.BLUE); }
                static Object removedConstants() { return carts(Size.M, Size.L); }
                static <T extends Comparable<T> & Serializable> List<Object> carts(T a, T b) { return List.of(
                """ + all + "); }");
        Function<String, Versions> next = cart -> Versions.compile(directory, KEPT + "enum Size {S}" + cart);
        removed = next.apply("@RemovedFields(\"coupons\") record Cart(Note note) {}");
        undeclared = next.apply("record Cart(Note note) {}");
        kept = next.apply("record Cart(Object coupons, Note note) {}");
    }

    static Stream<Arguments> containers() {
        return ELEMENTS.stream().flatMap(elements -> CONTAINERS.stream().map(each -> Arguments.of(each, elements)));
    }

    private static byte[] bytesOf(String container, String elements) {
        return before.codec().encode(before.<List<?>>get(elements).get(CONTAINERS.indexOf(container)));
    }

    @ParameterizedTest
    @MethodSource("containers")
    void opensOnlyWhenTheFieldIsRemoved(String container, String elements) {
        byte[] bytes = bytesOf(container, elements);

        assertThat(removed.codec().decode(bytes)).hasToString("Cart[note=Note[text=kept]]");
        assertThatThrownBy(() -> undeclared.codec().decode(bytes)).hasMessageContaining("@RemovedFields(\"coupons\")");
        assertThatThrownBy(() -> kept.codec().decode(bytes))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining(
                        switch (elements) {
                            case "records" -> "shop.App$Coupon";
                            case "constants" -> "shop.App$Colour";
                            default -> "shop.App$Size has no constant";
                        });
    }

    @Test
    void comparatorCanBeRemovedToo() {
        assertThat(removed.codec().decode(before.write())).hasToString("Cart[note=Note[text=kept]]");
    }

    @Test
    void upgradeStateGetsTheElementsOfAListThatIsKept() {
        SavedObject cart = (SavedObject) kept.codec()
                .decodeLeniently(bytesOf("G.ImmutableList.of(a, b)", "records"), Object.class)
                .value();

        assertThat(cart.<List<SavedObject>>field("coupons"))
                .extracting(coupon -> coupon.<Integer>field("cents"))
                .containsExactly(1, 2);
    }

    @Test
    void upgradeStateGetsNoContainerWithStandIns() {
        SavedObject cart = (SavedObject) kept.codec()
                .decodeLeniently(bytesOf("G.ImmutableSortedSet.of(a, b)", "records"), Object.class)
                .value();

        assertThat(cart.<Object>field("note")).hasToString("Note[text=kept]");
        assertThatThrownBy(() -> cart.<SavedObject>field("coupons").size()).hasMessageContaining("cannot be read");
    }
}
