package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What one version of a class has written arrives equal in the next, or is refused with the cause. */
class ChangedClassesTest {

    private static final String ENUM =
            "enum S {NEW, PAID, SHIPPED} record R(S s, List<S> l, EnumSet<S> e, Map<S, S> m, S[] a) {}";
    private static final String PAID =
            "new R(S.PAID, List.of(S.PAID), EnumSet.of(S.PAID), new EnumMap<>(Map.of(S.PAID, S.NEW)), new S[] {S.PAID})";
    private static final String CENTS = "static class A { long cents = 500; }";

    @TempDir
    private Path directory;

    private Versions version(String classes, String value, String... renamed) {
        return Versions.compile(directory, classes + " static Object value() { return " + value + "; }", renamed);
    }

    static Stream<Arguments> readable() {
        return Stream.of(
                arguments(
                        "rollback after the old name was used again",
                        "record A(@FormerName(\"cents\") long balance, long cents) {}",
                        "new A(500, 0)",
                        "record A(long cents) {}",
                        "new A(500)"),
                arguments(
                        "constructor for a framework",
                        CENTS,
                        "new A()",
                        "static class A { long cents; private A() { throw new IllegalStateException(); } A(long c) { cents = c; } }",
                        "new A(500)"),
                arguments(
                        "singleton gains a field",
                        "record A() { static final A INSTANCE = new A(); }",
                        "A.INSTANCE",
                        "record A(int n) { static final A INSTANCE = new A(3); }",
                        "A.INSTANCE"),
                arguments(
                        "class with readResolve gains a field",
                        "static class A { int n = 1; Object readResolve() { return this; } }",
                        "new A()",
                        "static class A { int n = 1, a = 2; Object readResolve() { return this; } }",
                        "new A()"),
                arguments("constants reordered", ENUM, PAID, ENUM.replace("NEW,", "CANCELLED, NEW,"), PAID),
                arguments(
                        "constant renamed",
                        ENUM,
                        PAID,
                        ENUM.replace("PAID", "@FormerName(\"PAID\") SETTLED"),
                        PAID.replace("PAID", "SETTLED")),
                arguments(
                        "field renamed",
                        CENTS,
                        "new A()",
                        "static class A { @FormerName(\"cents\") long balance; A(long b) { balance = b; } }",
                        "new A(500)"),
                arguments(
                        "rollback of a rename",
                        "record A(@FormerName(\"cents\") long balance) {}",
                        "new A(500)",
                        "record A(long cents) {}",
                        "new A(500)"),
                arguments(
                        "old name used again",
                        CENTS,
                        "new A()",
                        "record A(@FormerName(\"cents\") long balance, long cents) {}",
                        "new A(500, 0)"),
                arguments(
                        "declared as removed",
                        CENTS,
                        "new A()",
                        "@RemovedFields(\"cents\") static class A { long limit = 7; }",
                        "new A()"),
                arguments(
                        "unlike fields removed and added",
                        "record A(String note) {}",
                        "new A(\"x\")",
                        "@RemovedFields(\"note\") record A(int n) {}",
                        "new A(0)"),
                arguments(
                        "components reordered",
                        "record A(int a, int b) {}",
                        "new A(1, 2)",
                        "record A(int b, int a) {}",
                        "new A(2, 1)"),
                arguments(
                        "moved to a superclass",
                        CENTS,
                        "new A()",
                        "static class B { long cents; } static class A extends B { A(long c) { cents = c; } }",
                        "new A(500)"),
                arguments(
                        "new fields without a plain constructor",
                        CENTS,
                        "new A()",
                        "static class A { long cents; int limit = 50; final List<String> notes = new ArrayList<>(List.of(\"n\")); A(long c) { if (c <= 0) throw new IllegalArgumentException(); cents = c; } }",
                        "new A(500)"),
                arguments(
                        "new component with a default",
                        CENTS,
                        "new A()",
                        "record A(long cents, int limit) { A(long cents) { this(cents, 50); } }",
                        "new A(500, 50)"),
                arguments(
                        "renamed component beside a new one with a default",
                        "record A(String who) {}",
                        "new A(\"ann\")",
                        "record A(@FormerName(\"who\") String reader, int renewals) { A(String reader) { this(reader, 3); } }",
                        "new A(\"ann\", 3)"),
                arguments(
                        "numbers that fit",
                        "record A(int a, long b, Integer c, float d, long e) {}",
                        "new A(1, 2, 3, 0.5f, 5)",
                        "record A(long a, int b, int c, double d, BigDecimal e) {}",
                        "new A(1, 2, 3, 0.5, new BigDecimal(5))"),
                arguments(
                        "wider type",
                        "record A(ArrayList<String> l) {}",
                        "new A(new ArrayList<>(List.of(\"a\")))",
                        "record A(Collection<Object> l) {}",
                        "new A(new ArrayList<>(List.of(\"a\")))"),
                arguments(
                        "fields removed with their classes",
                        "enum E {X} record G(E e) implements Comparable<G> { public int compareTo(G g) { return 0; } } record A(int n, G g, E e, G[] a, Set<G> s, Map<E, G> m, Optional<G> o, List<G> l, Class<?> c) {}",
                        "new A(1, new G(E.X), E.X, new G[] {new G(null)}, Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(new G(null)))), new EnumMap<>(Map.of(E.X, new G(null))), Optional.of(new G(null)), Arrays.asList(new G(null)), G.class)",
                        "@RemovedFields({\"g\", \"e\", \"a\", \"s\", \"m\", \"o\", \"l\", \"c\"}) record A(int n) {}",
                        "new A(1)"),
                arguments(
                        "shared with a removed field",
                        "record K(int n) {} record G(K k) {} record A(G a, K b) { A(K k) { this(new G(k), k); } }",
                        "new A(new K(3))",
                        "record K(int n) {} @RemovedFields(\"a\") record A(K b) {}",
                        "new A(new K(3))"),
                arguments(
                        "class that serializes itself gains a field",
                        "static class A extends ArrayList<String> { int n = 1; A() { } } static A a() { A a = new A(); a.add(\"x\"); return a; }",
                        "a()",
                        "static class A extends ArrayList<String> { int n; String s = \"s\"; } static A a() { A a = new A(); a.add(\"x\"); a.n = 1; return a; }",
                        "a()"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readable")
    void arrivesEqual(String change, String before, String written, String after, String expected) {
        Versions next = version(after, expected);

        Object read = next.codec().decode(version(before, written).write());

        assertThat(read)
                .as(change)
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(next.get("value"));
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                arguments(
                        "static class A extends Exception { int amount, balance; }",
                        "new A()",
                        "@RemovedFields(\"amount\") static class A extends Exception { int balance, limit; }",
                        List.of("'amount'", "'limit'", "serializes itself")),
                arguments(
                        "static class A extends ArrayList<String> { int n; }",
                        "new A()",
                        "static class A extends ArrayList<String> { long n; }",
                        List.of("'n'", "serializes itself")),
                arguments(ENUM, PAID, ENUM.replace("PAID,", ""), List.of("shop.App$S", "PAID", "@FormerName")),
                arguments(
                        CENTS,
                        "new A()",
                        "static class A { long balance; }",
                        List.of("shop.App$A", "'cents'", "'balance'", "@FormerName")),
                arguments(
                        CENTS, "List.of(new A())", "record A(BigDecimal balance) {}", List.of("'cents'", "'balance'")),
                arguments(CENTS, "new A()", "record A(byte cents) {}", List.of("'cents'", "long", "byte")),
                arguments(CENTS, "new A()", "record A(String cents) {}", List.of("'cents'", "String")),
                arguments("record A(Long n) {}", "new A(null)", "record A(long n) {}", List.of("'n'", "null")),
                arguments("record A(double n) {}", "new A(0.5)", "record A(long n) {}", List.of("'n'", "double")),
                arguments(
                        "record A(List<String> l) {}",
                        "new A(List.of())",
                        "record A(Set<String> l) {}",
                        List.of("'l'", "List<String>", "Set<String>")),
                arguments(
                        "record A(Map<String, List<Integer>> m) {}",
                        "new A(Map.of(\"a\", List.of(1)))",
                        "record A(Map<String, List<Long>> m) {}",
                        List.of("'m'", "Integer")),
                arguments(
                        "record B<T>(T t) {} record A(B<String> b) {}",
                        "new A(new B<>(\"a\"))",
                        "record B<T>(T t) {} record A(B<Long> b) {}",
                        List.of("'b'", "String")),
                arguments(
                        "record B() {} record A(B b) {}",
                        "new A(new B())",
                        "record C() {} record A(C b) {}",
                        List.of("shop.App$B", "renamed-classes.properties")),
                arguments(
                        CENTS,
                        "new A()",
                        "record A(long cents) { A { if (cents > 9) throw new IllegalArgumentException(\"too much\"); } }",
                        List.of("constructor of shop.App$A", "too much")),
                arguments(
                        "record A(int a, String b) {}",
                        "new HashSet<>(Set.of(new A(1, \"x\"), new A(1, \"y\")))",
                        "@RemovedFields(\"b\") record A(int a) {}",
                        List.of("equal now")),
                arguments(
                        "record A(int a, String b) {}",
                        "Set.of(new A(1, \"x\"), new A(1, \"y\"))",
                        "@RemovedFields(\"b\") record A(int a) {}",
                        List.of("Set.of")),
                arguments(CENTS, "new A()", "abstract static class A { long cents; }", List.of("abstract")),
                arguments(
                        "static class A extends ArrayList<String> { int cents; }",
                        "new A()",
                        "static class A extends ArrayList<String> { int balance; }",
                        List.of("'cents'", "'balance'")));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("refused")
    void isRefusedWithTheCause(String before, String written, String after, List<String> words) {
        byte[] bytes = version(before, written).write();

        assertThatThrownBy(() -> version(after, "null").codec().decode(bytes))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll(words.toArray(String[]::new));
    }

    @Test
    void renamedClassesAreFoundByTheFile() {
        String classes = "static class Old { enum E {X} record L(E e) {} }";
        String value = "List.of(new Old.L(Old.E.X), new Old.L[0], EnumSet.of(Old.E.X))";
        Versions next =
                version(classes.replace("Old", "New"), value.replace("Old", "New"), "shop.App$Old=shop.App$New");

        assertThat(next.codec().decode(version(classes, value).write()))
                .usingRecursiveComparison()
                .isEqualTo(next.get("value"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "long c) { limit = 2 * c;",
                "long c) { limit = c < 1000 ? 5 : 6;",
                "P p) { limit = p == null ? 5 : p.n();"
            })
    void newFieldThatDependsOnArgumentsIsNotGuessed(String constructor) {

        Versions next =
                version("record P(int n) {} static class A { long cents; long limit; A(" + constructor + "} }", "null");

        assertThatThrownBy(() -> next.codec().decode(version(CENTS, "new A()").write()))
                .hasMessageContainingAll("shop.App$A", "'limit'");
    }

    /** The classes are public, because the earlier format fails on others in a class loader like this one. */
    @Test
    void renameIsAlsoRefusedInTheEarlierFormat() {
        byte[] bytes = EarlierBytes.of("list-with-cents"); // List.of(new L(1), new A()), where A has the field cents

        assertThatThrownBy(() -> version("public record L(int n) {} public static class A { long balance; }", "null")
                        .codec()
                        .decode(bytes))
                .hasMessageContainingAll("'cents'", "'balance'");
        assertThatThrownBy(() -> version(
                                "public record L(int n) {} public static class A { @FormerName(\"cents\") long balance; }",
                                "null")
                        .codec()
                        .decode(bytes))
                .hasMessageContainingAll("'cents'", "'balance'", "converted");
        assertThat(version("public record L(int n) {} public static class A { long cents; String note; }", "null")
                        .codec()
                        .decode(bytes))
                .isInstanceOf(List.class);
    }

    private Versions child(String classes, String type, int version, String initial, String upgrade) {
        return version(
                classes + " static class C implements Stateful<" + type + "> { " + type + " s = " + initial + ";"
                        + " public " + type + " captureState() { return s; }"
                        + " public void restoreState(" + type + " state) { s = state; }"
                        + " public int stateVersion() { return " + version + "; }"
                        + (upgrade.isEmpty()
                                ? ""
                                : " public " + type + " upgradeState(Object old, int v) { " + upgrade + " }")
                        + "}",
                "new C()");
    }

    private static String restored(Versions from, Versions to) {
        Stateful<?> child = to.get("value");
        CapturedState.restore(
                child, CapturedState.captureChecked(from.get("value"), from.codec(), state -> true), true, to.codec());
        return child.captureState().toString();
    }

    @Test
    void upgradeConvertsWithoutTheOldClasses() {
        Versions old = child(
                "public enum E {X} public record L(String sku) {} public record Old(List<L> lines, E e) {}",
                "Old",
                1,
                "new Old(List.of(new L(\"A7\")), E.X)",
                "");
        String today = "record Cart(Set<String> skus, String e) {}";

        assertThat(
                        restored(
                                old,
                                child(
                                        today,
                                        "Cart",
                                        2,
                                        "null",
                                        "SavedObject o = (SavedObject) old; List<SavedObject> lines = o.field(\"lines\");"
                                                + " return new Cart(Set.of(lines.get(0).<String>field(\"sku\")), o.<SavedObject>field(\"e\").field(\"name\"));")))
                .isEqualTo("Cart[skus=[A7], e=X]");
        assertThatThrownBy(() -> restored(old, child(today, "Cart", 2, "null", "")))
                .hasMessageContainingAll("upgradeState", "SavedObject", "shop.App$Old");
        Versions discarding = child(today, "Cart", 2, "null", "return new Cart(Set.of(), null);");
        Stateful<?> child = discarding.get("value");
        byte[] lines = EarlierBytes.of("lines");
        byte[] ofVersion1 = ByteBuffer.allocate(Integer.BYTES + lines.length)
                .putInt(1)
                .put(lines)
                .array();
        CapturedState.restore(child, ofVersion1, true, discarding.codec());
        assertThat(child.captureState().toString())
                .as("the earlier format can still be discarded")
                .isEqualTo("Cart[skus=[], e=null]");
    }

    @Test
    void upgradeGetsTheListOfAFieldThatIsNowASet() {
        Versions old = child("record L(int n) {} record S(List<L> l) {}", "S", 1, "new S(List.of(new L(1)))", "");

        assertThat(restored(
                        old,
                        child(
                                "record L(int n) {} record S(Set<L> l) {}",
                                "S",
                                2,
                                "null",
                                "return new S(Set.copyOf(((SavedObject) old).<List<L>>field(\"l\")));")))
                .isEqualTo("S[l=[L[n=1]]]");
    }

    @Test
    void upgradeCannotLeaveASavedObjectBehind() {
        Versions old = child("record L(int a) {}", "List<L>", 1, "List.of(new L(1))", "");

        assertThatThrownBy(
                        () -> restored(old, child("record L(int b) {}", "List<L>", 2, "null", "return (List<L>) old;")))
                .hasMessageContainingAll("still contains a SavedObject", "'a'", "'b'");
    }

    @Test
    void elementsOfTheStateItselfAreChecked() {
        Versions old = child("", "List<Integer>", 1, "List.of(1)", "");

        assertThatThrownBy(() -> restored(old, child("", "List<Long>", 1, "null", "")))
                .hasMessageContainingAll("Integer", "List<java.lang.Long>");
    }
}
