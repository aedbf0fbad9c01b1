package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.calls.content.KeyedCaller;
import io.github.distributedsupervisor.internal.calls.content.KeyedRequest;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.codec.Versions;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A repetition is recognized after each change of a class that a state survives, and another request is not. */
class KeyedRequestTest {

    private static final OnceMethod METHOD = new OnceMethod(0, 0, true, List.of());

    private static final String FIRST = """
            enum Way { CARD, CASH, CHEQUE }
            record Line(String article, int count) {}
            record Pay(int amount, String note, List<Way> ways, Set<Line> lines, Map<String, Line> gifts) {}
            static Object value() {
                return new Pay(5, "x", List.of(Way.CARD, Way.CHEQUE), Set.of(new Line("a", 1)), Map.of("g", new Line("b", 2)));
            }
            """;

    @TempDir
    static Path folder;

    private static Versions first;

    private final MessageCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    /**
     * @param renamesOnly whether a receipt of 0.3.0 has enough for it
     * @param edits pairs of a text in the first version and its replacement
     */
    record Change(String name, boolean renamesOnly, String renames, List<String> edits) {
        Change(String name, boolean renamesOnly, String renames, String... edits) {
            this(name, renamesOnly, renames, List.of(edits));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Change> changes() {
        return Stream.of(
                new Change("renamed field", true, "", "int amount", "@FormerName({\"sum\", \"amount\"}) int cents"),
                new Change("field renamed in the file", true, "shop.App.Line#count=pieces", "int count", "int pieces"),
                new Change(
                        "renamed classes and constant",
                        true,
                        "shop.App$Pay=shop.App$Payment\nshop.App.Line=shop.App.Item",
                        "Pay(",
                        "Payment(",
                        "Line",
                        "Item",
                        "{ CARD",
                        "{ @FormerName(\"CARD\") VISA",
                        "Way.CARD",
                        "Way.VISA"),
                new Change(
                        "merged constants",
                        false,
                        "",
                        "{ CARD, CASH, CHEQUE",
                        "{ @FormerName(\"CHEQUE\") CARD, CASH",
                        "Way.CHEQUE",
                        "Way.CARD"),
                new Change(
                        "old name taken by a new field",
                        false,
                        "",
                        "int amount, String note",
                        "@FormerName(\"amount\") int cents, String note, String amount",
                        "\"x\"",
                        "\"x\", \"five\""),
                new Change("other numbers", false, "", "int amount", "long amount", "int count", "double count"),
                new Change(
                        "one field removed, and one added with a value",
                        false,
                        "",
                        "record Pay(int amount, String note",
                        "@RemovedFields(\"note\") record Pay(int amount, Currency currency",
                        "\"x\"",
                        "Currency.getInstance(\"EUR\")"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void repetitionMatchesAfterADeployment(Change change) {
        first = first != null ? first : Versions.compile(folder, FIRST);
        String body = FIRST;
        for (int i = 0; i < change.edits().size(); i += 2) {
            body = body.replace(change.edits().get(i), change.edits().get(i + 1));
        }
        String value = body.substring(body.indexOf("static Object value"));
        Map<String, String> others = Map.of(
                "amount", value.replace("(5,", "(6,"),
                "count", value.replace("\"a\", 1", "\"a\", 3"),
                "way", value.replaceFirst("Way\\.\\w+", "Way.CASH"),
                "gift", value.replace("\"g\"", "\"h\""));
        StringBuilder source = new StringBuilder(body);
        others.forEach((name, method) -> source.append(method.replace("value()", name + "()")));
        Versions next = Versions.compile(folder, source.toString(), change.renames());
        next.codec().decode(first.codec().encode(first.get("value"))); // a state survives it

        KeyedRequest original = request(first, "value");
        assertThat(request(next, "value").hash()).isNotEqualTo(original.hash());
        for (boolean withFields : change.renamesOnly() ? List.of(true, false) : List.of(true)) {
            byte[] details = original.details(withFields);
            assertThat(request(next, "value").differenceFrom(original.hash(), details))
                    .isNull();
            assertThat(others.keySet())
                    .allSatisfy(name -> assertThat(request(next, name).differenceFrom(original.hash(), details))
                            .as(name)
                            .contains("other arguments"));
        }
    }

    @Test
    void repetitionMatchesOnANodeThatStillHasTheEarlierClass() {
        String value = " static Object value() { return new Pay(5, \"x\"); }";
        KeyedRequest newer = request(
                Versions.compile(folder, "record Pay(@FormerName(\"amount\") long cents, String note) {}" + value),
                "value");
        KeyedRequest older =
                request(Versions.compile(folder, "record Pay(int amount, String note) {}" + value), "value");

        assertThat(older.differenceFrom(newer.hash(), newer.details(true))).isNull();
    }

    private static KeyedRequest request(Versions version, String method) {
        Object value = version.get(method);
        Object[] call = {"pay(java.lang.String," + value.getClass().getName() + ")", "key", value};
        return new KeyedRequest(METHOD, call, new KeyedCaller(Map.of(), Set.of(), version.codec()), version.codec());
    }

    record Order(String article, Object count) {}

    record Refund(String article, Object count) {}

    interface Elsewhere {
        record Order(String reason) {}
    }

    private KeyedRequest request(String method, Object value) {
        return new KeyedRequest(
                METHOD,
                new Object[] {method + "(java.lang.Object)", value},
                new KeyedCaller(Map.of(), Set.of(), codec),
                codec);
    }

    @Test
    void withoutAChangeOfClassesOnlyTheSameRequestMatches() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(new Order("a", cycle));
        List<KeyedRequest> requests = new ArrayList<>(List.of(request("other", new Order("a", 1))));
        Stream.of(
                        1,
                        new Order("a", 1),
                        new Order("a", 1L),
                        new Order("a", new BigDecimal("1.0")),
                        new Order("a", null),
                        new Order("a", Optional.empty()),
                        new Order("a", TimeUnit.DAYS),
                        new Order("a", TimeUnit.HOURS),
                        new Order("a", new Refund("a", 1)),
                        new Refund("a", 1),
                        new Elsewhere.Order("a"),
                        new Order("a", ChronoUnit.DAYS),
                        Set.of(new Order("a", 1), new Order("b", 2)),
                        Set.of(new Order("a", 2), new Order("b", 1)),
                        List.of(new Order("a", 1), new Refund("a", 1)),
                        List.of(new Refund("a", 1), new Order("a", 1)),
                        cycle)
                .forEach(value -> requests.add(request("pay", value)));

        for (KeyedRequest earlier : requests) {
            assertThat(requests)
                    .filteredOn(later -> later.differenceFrom(earlier.hash(), earlier.details(true)) == null)
                    .containsExactly(earlier);
        }
    }

    @Test
    void detailsAreStableAndDoNotGrowWithTheValues() {
        Object[] call = {"pay(java.lang.Object)", new Order("a", TimeUnit.DAYS)};
        KeyedRequest request =
                new KeyedRequest(METHOD, call, new KeyedCaller(Map.of("tenant", "acme"), Set.of(), codec), codec);
        assertThat(HexFormat.of().formatHex(request.details(true)))
                .isEqualTo(
                        "01cbb4e8aacd75182238a53d38a2d319e5b4b3af5801a5e100000000011a3d0aa84faa0263dd4bd0827f00bcb00000000001b0f80aa84faa00");

        List<Order> many =
                IntStream.range(0, 2_000).mapToObj(i -> new Order("a", i)).toList();
        assertThat(request("pay", many).details(true))
                .hasSameSizeAs(request("pay", new Order("a", 1)).details(true));
        assertThat(request("pay", List.of(1, "a")).details(true)).isEmpty();
    }
}
