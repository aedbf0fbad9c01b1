package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A version keeps the saved fields that it does not know. Each case is a method of the same name in both versions. */
class KeptFieldsTest {

    private static final String OF_BOTH = """
            @SafeVarargs static <T> List<T> list(T... all) { return new ArrayList<>(List.of(all)); }
            record Pair(Object a, Object b) {}
            record Paid(int n) {}
            static class Own extends ArrayList<Object> { Own() {} Own(Object one) { add(one); } }
            """;

    private static final String NEW = """
            enum Color { RED, BLUE }
            enum Kind { GIFT }
            record Gift(long cents, Kind kind) {}
            static class Node { Node next; Ring ring; public String toString() { return "cycle " + (next.next == this) + (ring.extra() == this); } }
            record Ring(int n, Object extra) { public String toString() { return n + " " + extra; } }
            record Line(int n, Object extra) {}
            record Wide(long n) {}
            record Copying(Line line) { Copying { line = new Line(line.n(), line.extra()); } }
            record Resolved(int n, String extra) { Object readResolve() { return this; } }
            static class Stock { int n; public String toString() { return "stock " + n; } }
            record Shelf(Stock best, List<Stock> stocks) { public String toString() { return best + " " + (best == stocks.get(0)); } }
            record Swapped(@FormerName("name") String title, String name) {}
            @RemovedFields("coupon") record Slim(int n, String extra) {}
            record Renamed(int n, String extra) {}
            record Grown(int n) {}
            record Person(int n, String phone, String extra) {}
            record Item(String sku, int quantity, String extra) { public String toString() { return sku + quantity + ":" + extra; } }
            record Rank(int rank, String name, String extra) {}
            record Entry(Color color, int amount, String extra) { public String toString() { return amount + ":" + extra; } }
            static Item apples() { return new Item("apples", 1, "x"); }
            static Item bread() { return new Item("bread", 2, "y"); }
            static Object items() { return list(apples(), bread()); }
            static Object lists() { return new Pair(list(apples(), bread()), list()); }
            static Object current() { return new Pair(apples(), list()); }
            static Object fields() { return new Pair(apples(), bread()); }
            static Object byName() { return new TreeMap<>(Map.of("a", line(1, "x"), "b", line(2, "y"))); }
            static Object ranks() { return list(new Rank(1, "ann", "x"), new Rank(2, "bob", "y")); }
            static Object window() { return list(new Entry(Color.RED, 1, "x"), new Entry(Color.RED, 2, "y")); }
            static Object orders() { return list(new Pair("ann", list(apples())), new Pair("bob", list(bread()))); }
            static Line line(int n, Object extra) { return new Line(n, extra); }

            static Object values() {
                Gift gift = new Gift(5, Kind.GIFT);
                return line(1, list(gift, gift, Color.BLUE, Color.RED, Gift.class, new Wide(1L << 40), Optional.of(gift), Map.of("a", gift),
                        Arrays.asList(gift), EnumSet.of(Kind.GIFT), Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(Kind.GIFT))),
                        new BigDecimal("1.50"), java.time.LocalDate.of(2020, 1, 2), line(2, "inner"), new Own("text")));
            }
            static Object cycle() {
                Node one = new Node();
                one.next = new Node();
                one.next.next = one;
                return one.ring = new Ring(1, one);
            }
            static Object inOwnList() { return new Own(line(1, "x")); }
            static Object twins() { return list(line(1, "x"), line(1, "y")); }
            static Object shared() { Stock stock = new Stock(); return new Shelf(stock, list(stock)); }
            static Object swapped() { return new Swapped("Dr", "Ann"); }
            static Object slim() { return new Slim(1, "x"); }
            static Object root() { return line(1, "x"); }
            static Object one() { return new Pair(line(1, "x"), 0); }
            static Object lines() { return list(line(1, "x"), line(2, "y")); }
            static Object two() { return new Pair(line(1, "x"), line(1, "y")); }
            static Object owned() { return list(new Pair("ann", line(1, "x"))); }
            static Object person() { return new Person(1, "555-0100", "x"); }

            static Object equalNow() { return new HashSet<>(list(line(1, "x"), line(1, "y"))); }
            static Object renamed() { return new Renamed(1, "x"); }
            static Object moved() { return new Pair(line(1, "x"), new Grown(1)); }
            static Object constant() { return new Pair(line(1, "x"), Color.BLUE); }
            static Object subclass() { return new Pair(line(1, "x"), new Gift(5, null)); }
            static Object copied() { return new Copying(line(1, "x")); }
            static Object resolved() { return new Resolved(1, "x"); }
            static Object missingInOwnList() { return line(1, new Own(new Gift(5, null))); }
            """;

    private static final String OLD = """
            enum Color { RED }
            record Ring(int n) {}
            record Line(int n) {}
            record Wide(int n) {}
            record Copying(Line line) { Copying { line = new Line(line.n()); } }
            record Resolved(int n) { Object readResolve() { return this; } }
            static class Stock { int n; }
            record Shelf(List<Stock> stocks) {}
            record Swapped(String name) {}
            record Slim(int n, String coupon) {}
            record Renamed(int n, long other) {}
            record Grown(int n, String extra) {}
            @RemovedFields("phone") record Person(int n) {}
            interface Step<T> extends java.util.function.UnaryOperator<Object> {
                Object on(T state);
                @SuppressWarnings("unchecked") default Object apply(Object state) { return on((T) state); }
            }

            static Step<Object> same() { return s -> s; }
            static Step<Shelf> restock() { return s -> { s.stocks().get(0).n++; return s; }; }
            static Step<Swapped> rename() { return s -> new Swapped("Prof"); }
            static Step<Object> newRoot() { return s -> new Line(2); }
            static Step<Object> pay() { return s -> new Paid(1); }
            static Step<Object> wrap() { return s -> new Pair(s, new Line(2)); }
            static Step<Object> wrapCopy() { return s -> new Pair(new Line(1), 0); }
            static Step<Pair> otherClass() { return s -> new Pair(new Paid(1), 0); }
            static Step<Pair> otherPlace() { return s -> new Pair(0, new Line(1)); }
            static Step<Pair> swap() { return s -> new Pair(s.b(), s.a()); }
            static Step<Pair> unite() { return s -> { Line both = new Line(1); return new Pair(both, both); }; }
            static Step<List<Line>> reverse() { return s -> list(s.get(1), s.get(0)); }
            static Step<Object> copyBoth() { return s -> list(new Line(1), new Line(1)); }
            static Step<Object> copyOne() { return s -> list(new Line(1)); }
            static Step<List<Line>> evictAndAdd() { return s -> list(s.get(1), new Line(1)); }
            static Step<Object> otherOwner() { return s -> list(new Pair("bob", new Line(1))); }
            record Item(String sku, int quantity) { Item more() { return new Item(sku, quantity + 1); } }
            record Rank(int rank, String name) {}
            record Entry(Color color, int amount) {}
            static Step<Object> otherValue() { return s -> new Pair(new Line(2), 0); }
            static Step<Pair> keepAndReplace() { return s -> new Pair(new Line(2), s.a()); }
            static Step<Object> raiseValues() { return s -> new TreeMap<>(Map.of("a", new Line(2), "b", new Line(3))); }
            static Step<List<Item>> raiseOne() { return s -> list(s.get(0).more(), s.get(1)); }
            static Step<List<Item>> raiseAll() { return s -> list(s.get(1).more(), s.get(0).more()); }
            static Step<List<Item>> raiseAndAppend() { return s -> list(s.get(1), s.get(0).more(), new Item("dates", 1)); }
            static Step<List<Item>> removeAndAdd() { return s -> list(s.get(1), new Item("dates", 3)); }
            static Step<List<Item>> exchange() { return s -> list(new Item("dates", 3), s.get(1)); }
            static Step<List<Item>> split() { return s -> list(s.get(1), s.get(0).more(), s.get(0).more().more()); }
            static Step<Pair> finish() { return s -> new Pair(list(((List<?>) s.a()).get(1)), list(new Item("apples", 5))); }
            static Step<Pair> finishAndBegin() { return s -> new Pair(new Item("dates", 3), list(((Item) s.a()).more())); }
            static Step<Pair> swapCopies() { return s -> new Pair(((Item) s.b()).more(), ((Item) s.a()).more()); }
            static Step<List<Rank>> renameFirst() { return s -> list(new Rank(1, "anne"), s.get(1)); }
            static Step<Object> overtake() { return s -> list(new Rank(1, "bob"), new Rank(2, "ann")); }
            static Step<Object> renumber() { return s -> list(new Rank(1, "bob")); }
            static Step<List<Rank>> moveDown() { return s -> list(s.get(1), new Rank(3, "ann")); }
            static Step<List<Entry>> slide() { return s -> list(s.get(1), new Entry(Color.RED, 3)); }
            static Step<List<Pair>> raiseInOrder() { return s -> list(s.get(1), new Pair("ann", list(new Item("apples", 5)))); }
            static Step<List<Pair>> exchangeOrder() { return s -> list(new Pair("cy", list(new Item("dates", 3))), s.get(1)); }
            static Step<SavedObject> upgrade() { return s -> new Line(s.<Integer>field("n")); }
            """;

    private static Versions updated;
    private static Versions old;

    @BeforeAll
    static void compile(@TempDir Path folder) {
        updated = Versions.compile(folder, OF_BOTH + NEW);
        old = Versions.compile(folder, OF_BOTH + OLD);
    }

    private static byte[] saved(String state) {
        return HeldState.saved(updated, updated.get(state));
    }

    private static HeldState changed(HeldState child, String change) {
        child.state = old.<UnaryOperator<Object>>get(change).apply(child.state);
        return child;
    }

    private static String afterUpdate(HeldState child) {
        return HeldState.restored(updated, child.save()).state.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"values", "cycle", "twins", "shared", "swapped"})
    void anUnchangedStateIsWrittenAsItWasRead(String state) {
        byte[] saved = saved(state);

        assertThat(HeldState.restored(old, saved).save()).isEqualTo(saved);
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments("root", "newRoot", "Line[n=2, extra=x]"),
                arguments("root", "pay", "Paid[n=1]"),
                arguments("root", "wrap", "Pair[a=Line[n=1, extra=x], b=Line[n=2, extra=null]]"),
                arguments("one", "wrapCopy", "Pair[a=Line[n=1, extra=x], b=0]"),
                arguments("one", "otherClass", "Pair[a=Paid[n=1], b=0]"),
                arguments("two", "swap", "Pair[a=Line[n=1, extra=y], b=Line[n=1, extra=x]]"),
                arguments("twins", "reverse", "[Line[n=1, extra=y], Line[n=1, extra=x]]"),
                arguments("twins", "copyBoth", "[Line[n=1, extra=x], Line[n=1, extra=y]]"),
                arguments("lines", "copyOne", "[Line[n=1, extra=x]]"),
                arguments("shared", "restock", "stock 1 true"),
                arguments("swapped", "rename", "Swapped[title=Prof, name=Ann]"),
                arguments("one", "otherValue", "Pair[a=Line[n=2, extra=x], b=0]"),
                arguments("one", "keepAndReplace", "Pair[a=Line[n=2, extra=null], b=Line[n=1, extra=x]]"),
                arguments("byName", "raiseValues", "{a=Line[n=2, extra=x], b=Line[n=3, extra=y]}"),
                arguments("items", "raiseOne", "[apples2:x, bread2:y]"),
                arguments("items", "raiseAll", "[bread3:y, apples2:x]"),
                arguments("items", "raiseAndAppend", "[bread2:y, apples2:x, dates1:null]"),
                arguments("items", "removeAndAdd", "[bread2:y, dates3:null]"),
                arguments("lists", "finish", "Pair[a=[bread2:y], b=[apples5:x]]"),
                arguments(
                        "ranks", "renameFirst", "[Rank[rank=1, name=anne, extra=x], Rank[rank=2, name=bob, extra=y]]"),
                arguments("window", "slide", "[2:y, 3:null]"),
                arguments("orders", "raiseInOrder", "[Pair[a=bob, b=[bread2:y]], Pair[a=ann, b=[apples5:x]]]"),
                arguments("inOwnList", "same", "[Line[n=1, extra=x]]"),
                arguments("slim", "same", "Slim[n=1, extra=x]"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theValuesFollowTheirObjects(String state, String change, String expected) {
        HeldState child = changed(HeldState.restored(old, saved(state)), change);

        assertThat(afterUpdate(child)).isEqualTo(expected);
        assertThat(afterUpdate(child)).as("the next save").isEqualTo(expected);
        assertThat(afterUpdate(HeldState.restored(old, child.save())))
                .as("the next instance")
                .isEqualTo(expected);
    }

    @Test
    void valuesOfMissingClassesSurviveAChange() {
        HeldState child = changed(HeldState.restored(old, saved("values")), "newRoot");

        assertThat(afterUpdate(child))
                .isEqualTo(updated.<Object>get("values").toString().replace("Line[n=1", "Line[n=2"));
    }

    @ParameterizedTest
    @CsvSource({
        "root,wrapCopy",
        "one,otherPlace",
        "two,unite",
        "twins,copyOne",
        "lines,evictAndAdd",
        "owned,otherOwner",
        "items,exchange",
        "items,split",
        "current,finishAndBegin",
        "fields,swapCopies",
        "ranks,overtake",
        "ranks,renumber",
        "ranks,moveDown",
        "orders,exchangeOrder"
    })
    void aChangeIsRefusedIfTheValuesMayBelongToAnotherObject(String state, String change) {
        HeldState child = HeldState.restored(old, saved(state));
        Object before = child.state;

        assertThatThrownBy(changed(child, change)::save)
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("shop.App$", "'extra'", "replaces", "@RemovedFields(\"extra\")");
        child.state = before;
        assertThat(child.save()).isEqualTo(saved(state));
    }

    @ParameterizedTest
    @CsvSource({
        "renamed,other' of shop.App$Renamed is new",
        "moved,extra' of shop.App$Grown is new",
        "constant,has no constant BLUE",
        "subclass,does not have the class shop.App$Gift",
        "equalNow,are equal now",
        "copied,copies it when it is read",
        "resolved,@RemovedFields(\"extra\")",
        "missingInOwnList,@RemovedFields(\"extra\")"
    })
    void aStateStaysRefusedIfSomethingWouldBeLost(String state, String why) {
        assertThatThrownBy(() -> HeldState.restored(old, saved(state)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aChildThatIsNotDurableKeepsTheSameValuesAndIsNeverRefused() {
        HeldState child = new HeldState(old, "none", /* durable= */ false).restore(saved("items"));

        assertThat(afterUpdate(changed(child, "raiseOne"))).isEqualTo("[apples2:x, bread2:y]");
        assertThat(afterUpdate(changed(child, "exchange"))).isEqualTo("[dates3:null, bread2:y]");
    }

    @Test
    void aRemovedFieldIsErasedBesideOneThatIsKept() {
        HeldState child = HeldState.restored(old, saved("person"));

        assertThat(new String(saved("person"), StandardCharsets.ISO_8859_1)).contains("555-0100");
        assertThat(new String(child.save(), StandardCharsets.ISO_8859_1)).doesNotContain("555-0100");
        assertThat(afterUpdate(child)).isEqualTo("Person[n=1, phone=null, extra=x]");
    }

    @Test
    void aConvertedStateKeepsNothing() {
        HeldState child = new HeldState(old, "none", true);
        child.stateVersion = 2;

        assertThat(new String(child.restore(saved("root")).save(), StandardCharsets.ISO_8859_1))
                .contains("shop.App$Line")
                .doesNotContain("extra");
    }

    @Test
    void theObjectsOfAMergedStateBringTheirValues() {
        HeldState child = HeldState.restored(old, saved("root"));

        child.merge(saved("lines"));

        assertThat(afterUpdate(child)).isEqualTo("[Line[n=1, extra=x], [Line[n=1, extra=x], Line[n=2, extra=y]]]");
    }
}
