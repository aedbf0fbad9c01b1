package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.support.ValueTree;
import io.github.distributedsupervisor.operations.StateNode;
import io.github.distributedsupervisor.operations.StateNode.Kind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Operators see a decoded state as text, within limits, and never what is sensitive or could be. */
@SuppressWarnings("UnusedVariable") // the tree reads the fields
class ValueTreeTest {

    private static final String SECRET = "4111-1111";

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Payment(String holder, @Sensitive String card) {}

    @SuppressWarnings("ArrayRecordComponent") // users write such records
    record Order(String id, Payment payment, BigDecimal total, Instant at, Colour1 colour, int[] counts) {}

    @Sensitive
    interface Credential {}

    record Token(String text) implements Credential {}

    static class Person {
        @Sensitive
        @Nullable
        String passport = SECRET;

        @Override
        public String toString() {
            return "passport " + passport;
        }
    }

    static class Customer extends Person {
        String name = "Ann";
    }

    static class Cards extends AbstractList<String> {
        @Sensitive
        private final List<String> numbers = List.of(SECRET);

        @Override
        public String get(int index) {
            return numbers.get(index);
        }

        @Override
        public int size() {
            return numbers.size();
        }
    }

    static class Lines extends ArrayList<String> {
        @Sensitive
        private String note = SECRET;
    }

    static class Link {
        @Nullable
        Object next;
    }

    enum Colour1 {
        RED
    }

    enum Colour2 {
        BLUE
    }

    record Cart1(String owner, String number, Payment payment) {}

    /** The field was renamed as the manual says. */
    record Cart2(
            String owner, @Sensitive @FormerName("number") String card, Payment payment) {}

    /** It was renamed without a word. */
    record Cart3(String owner, @Sensitive String card, Payment payment) {}

    /** It was renamed, and another field has a type that cannot take its value. */
    record Cart4(int owner, @Sensitive @FormerName("number") String card, Payment payment) {}

    /** It was dropped. */
    record Cart5(String owner, Payment payment) {}

    private StateNode treeOf(Object value) {
        return ValueTree.of(value, codec);
    }

    private String lineOf(Object value) {
        return ValueTree.lineOf(treeOf(value));
    }

    /** Reads a value as if its class had become another one, whose name is as long. */
    private Decoded changed(Object value, String from, String to) {
        String bytes = new String(codec.encode(value), StandardCharsets.ISO_8859_1);
        assertThat(bytes).contains(from);
        return codec.decodeLeniently(bytes.replace(from, to).getBytes(StandardCharsets.ISO_8859_1), Object.class);
    }

    private Decoded cartAs(String today) {
        return changed(new Cart1("Ann", SECRET, new Payment("Bob", SECRET)), "Cart1", today);
    }

    private String lineOf(Decoded decoded) {
        return ValueTree.lineOf(ValueTree.of(decoded.value(), codec));
    }

    private static Stream<StateNode> all(StateNode node) {
        return Stream.concat(Stream.of(node), node.parts().stream().flatMap(ValueTreeTest::all));
    }

    @Test
    void showsFieldsAsTextAndHidesANestedComponent() {
        Order order = new Order(
                "<script>", new Payment("Ann", SECRET), new BigDecimal("9.50"), Instant.EPOCH, Colour1.RED, new int[] {
                    1, 2
                });

        assertThat(lineOf(order))
                .isEqualTo("Order[id=<script>, payment=Payment[holder=Ann, card=(hidden)], total=9.50,"
                        + " at=1970-01-01T00:00:00Z, colour=RED, counts=[1, 2]]");
    }

    @Test
    void hidesAnInheritedFieldAndCallsNoToString() {
        Customer withoutPassport = new Customer();
        withoutPassport.passport = null;

        assertThat(List.of(lineOf(new Customer()), lineOf(withoutPassport)))
                .containsOnly("Customer[passport=(hidden), name=Ann]");
    }

    @Test
    void noContainerShowsWhatItsContentHides() {
        Payment payment = new Payment("Ann", SECRET);
        Lines lines = new Lines();
        lines.add("Ann");

        for (Object container : List.of(
                Optional.of(payment),
                new AtomicReference<>(payment),
                Map.entry("a", payment),
                Map.of(payment, 1),
                Map.of("a", payment),
                Set.of(payment),
                new Object[] {new Object[] {payment}},
                lines)) {
            assertThat(treeOf(container).toString()).contains("Ann", "HIDDEN").doesNotContain(SECRET);
        }
        assertThat(lineOf(new Cards())).isEqualTo("Cards[numbers=(hidden)]");
        assertThat(lineOf(new IllegalStateException(payment.toString()))).isEqualTo("(unknown)");
    }

    @Test
    void hidesEachObjectOfASensitiveType() {
        assertThat(lineOf(List.of(new Token(SECRET), Map.of(new Token(SECRET), 1))))
                .isEqualTo("[(hidden), [Entry[key=(hidden), value=1]]]");
        assertThat(treeOf(new Token(SECRET)).kind()).isEqualTo(Kind.HIDDEN);
    }

    @Test
    void aRenamedFieldStaysHidden() {
        assertThat(lineOf(cartAs("Cart2")))
                .isEqualTo("Cart2[owner=Ann, card=(hidden), payment=Payment[holder=Bob, card=(hidden)]]");
        assertThat(lineOf(cartAs("Cart4")))
                .isEqualTo("Cart4[number=(hidden), owner=Ann, payment=Payment[holder=Bob, card=(hidden)]]");
    }

    @Test
    void aFieldThatTodaysClassLacksIsNotShown() {
        Decoded decoded = cartAs("Cart3");

        assertThat(lineOf(decoded))
                .isEqualTo("Cart3[number=(unknown), owner=Ann, payment=Payment[holder=Bob, card=(hidden)]]");
        assertThat(decoded.problem()).contains("'number'", "@FormerName").doesNotContain(SECRET);
    }

    @Test
    void aClassThatIsGoneShowsOnlyTheNamesOfItsFields() {
        Decoded decoded = cartAs("Cart9");

        assertThat(lineOf(decoded)).isEqualTo("Cart9[number=(unknown), owner=(unknown), payment=(unknown)]");
        assertThat(decoded.problem()).contains("does not have the class", "Cart9");
        assertThat(decoded.value())
                .isInstanceOfSatisfying(
                        SavedObject.class, saved -> assertThat(saved).containsEntry("number", SECRET));
        assertThat(lineOf(new SavedObject("Gone", null))).isEqualTo("(unknown)");
    }

    @Test
    void aConstantThatIsGoneShowsItsName() {
        assertThat(lineOf(changed(List.of(Colour1.RED), "Colour1", "Colour2"))).isEqualTo("[Colour2[name=RED]]");
    }

    @Sensitive
    enum Colour3 {
        BLUE
    }

    enum Colour4 {
        @Sensitive
        BLUE,
        GREEN
    }

    record Marked(@Sensitive Object value) {}

    record Unmarked(Object value) {}

    record Badge(Object value) implements Credential {}

    static class Palette extends ArrayList<Object> {}

    @Test
    void noProblemNamesAConstantThatMayBeSensitive() {
        Object red = Colour1.RED;
        List<Decoded> hidden =
                new ArrayList<>(List.of(changed(red, "Colour1", "Colour3"), changed(red, "Colour1", "Colour4")));
        Palette serializesItself = new Palette();
        serializesItself.add(new Unmarked(red));
        Object arguments = new Object[] {red};
        for (Object value : List.of(
                new Marked(red),
                new Marked(List.of(new Unmarked(red))),
                new Marked(Map.of(red, 1)),
                new Badge(red),
                new Marked(serializesItself),
                arguments)) {
            hidden.add(changed(value, "RED", "TAN"));
        }

        assertThat(hidden)
                .extracting(Decoded::problem)
                .allSatisfy(problem -> assertThat(problem)
                        .contains("Colour", "has no constant")
                        .doesNotContain("RED", "TAN"));
        assertThat(changed(new Unmarked(red), "RED", "TAN").problem()).contains("has no constant TAN");
    }

    @Test
    void oneMarkedConstantHidesAllOfItsEnum() {
        assertThat(lineOf(List.of(Colour4.BLUE, Colour4.GREEN))).isEqualTo("[(hidden), (hidden)]");
    }

    /** Kotlin compiles {@code class Wallet(val coins: Int, @Sensitive val card: String)} like this. */
    static class Wallet {
        final int coins;
        final String card;

        Wallet(int coins, @Sensitive String card) {
            this.coins = coins;
            this.card = card;
        }
    }

    @Test
    void aMarkedParameterOfAConstructorHidesItsField() {
        assertThat(lineOf(new Wallet(3, SECRET))).isEqualTo("Wallet[coins=3, card=(hidden)]");
    }

    @Test
    void aDroppedFieldIsAProblem() {

        Decoded decoded = cartAs("Cart5");

        assertThat(decoded.value()).isInstanceOf(SavedObject.class);
        assertThat(decoded.problem()).contains("'number'", "drops its value");
    }

    @Test
    void cutsLongTextsListsAndMaps() {
        Map<Integer, Integer> map = new LinkedHashMap<>();
        IntStream.range(0, 250).forEach(i -> map.put(i, i));

        assertThat(treeOf("x".repeat(499) + "\uD83D\uDE00 and more"))
                .isEqualTo(new StateNode("", Kind.VALUE, "String", "x".repeat(499), List.of(), 11));
        for (Object many : List.of(map, map.keySet(), new byte[250])) {
            assertThat(treeOf(many).parts()).hasSize(100);
            assertThat(treeOf(many).omitted()).isEqualTo(150);
        }
        assertThat(treeOf(Map.of("k".repeat(600), 1))
                        .parts()
                        .get(0)
                        .parts()
                        .get(0)
                        .omitted())
                .isEqualTo(100);
    }

    @Test
    void cutsCyclesChainsAndTreesThatShareTheirBranches() {
        Link ring = new Link();
        ring.next = List.of(ring);
        Object chain = "end";
        Object wide = "end";
        for (int i = 0; i < 100_000; i++) {
            Link link = new Link();
            link.next = chain;
            chain = link;
            wide = i < 10 ? Collections.nCopies(100, wide) : wide;
        }

        assertThat(lineOf(ring)).isEqualTo("Link[next=[(cycle)]]");
        assertThat(all(treeOf(chain)))
                .hasSize(12)
                .last()
                .extracting(StateNode::omitted)
                .isEqualTo(1);
        StateNode tree = treeOf(List.of(wide, "last"));
        assertThat(all(tree).count()).isBetween(2_000L, 3_200L);
        assertThat(tree.parts().get(1).text()).isEqualTo("last");
    }
}
