package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new field gets the value that the class gives it for the saved values. */
class AddedFieldsTest {
    private static final String SAVED = "record A(String name, String country, String note, List<String> log) {}";
    private static final String FIELDS = "String name, note, country; List<String> log; ";
    private static final String CURRENCY = "country.equals(\"DE\") ? \"EUR\" : \"USD\"";

    @TempDir
    private static Path directory;

    private static byte[] saved;

    @BeforeAll
    static void save() {
        saved = Versions.compile(
                        directory,
                        SAVED
                                + "static Object value() { return new A(\"Ada\", \"DE\", null, new ArrayList<>(List.of(\"made\"))); }")
                .write();
    }

    private static Versions next(String body, String... options) {
        return Versions.compile(
                directory, body.replace("FIELDS", FIELDS).replace("CURRENCY", CURRENCY), List.of(options), new byte[0]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static class A { FIELDS final String currency; A(String country) { this.country = country; currency = CURRENCY; } }",
                "static class A { FIELDS String currency; A(String c, String n) { country = c; name = n; currency = CURRENCY; } }",
                "static class A { FIELDS String currency; A(String name) { this(name, \"US\"); } A(String name, String country) { this.name = name; this.country = country; currency = CURRENCY; } }",
                "static class A { FIELDS String currency; A() {} A(String country) { this.country = country; currency = CURRENCY; } }",
                "static class A { FIELDS String currency; A() { this(\"US\"); } A(String country) { this.country = country; currency = CURRENCY; } }",
                "record A(String name, String country, String note, List<String> log, String currency) { A(String name, String country, String note, List<String> log) { this(name, country, note, log, CURRENCY); } }"
            })
    void computedFieldFollowsTheSavedValues(String today) {
        for (String names : List.of("-parameters", "-g:none")) {
            assertThat(next(today, "-proc:none", names).codec().decode(saved))
                    .as(names)
                    .extracting("name", "country", "log", "currency")
                    .containsExactly("Ada", "DE", List.of("made"), "EUR");
        }
    }

    @Test
    void eachObjectRunsTheInitializer() {
        DefaultCodec codec = next(
                        "static class A { FIELDS final UUID id = UUID.randomUUID(); A(String name) { this.name = name; } }",
                        "-proc:none")
                .codec();

        assertThat(List.of(codec.decode(saved), codec.decode(saved)))
                .extracting("id")
                .doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"@lombok.Builder", "@lombok.experimental.SuperBuilder", "@lombok.Value @lombok.Builder"})
    void defaultOfLombokApplies(String annotations) {
        Versions next = next(
                annotations + " static class A { FIELDS @lombok.Builder.Default int limit = 50; }",
                "-processor",
                "lombok.launch.AnnotationProcessorHider$AnnotationProcessor");

        assertThat(next.codec().decode(saved)).extracting("name", "limit").containsExactly("Ada", 50);
    }

    @Test
    void constructorThatChangesTheSavedValuesIsNotUsed() {
        Versions next = next(
                "static class A { FIELDS int limit = 50; A(List<String> log) { this.log = log; log.add(\"made\"); } }",
                "-proc:none");

        assertThatThrownBy(() -> next.codec().decode(saved)).hasMessageContainingAll("'limit'", "Add a constructor");
    }

    @Test
    void noConstructorIsCalledWithMadeUpArguments() {
        String today =
                "static int calls; static int calls() { return calls; } static class A { FIELDS int limit = 50; A(long seed) { calls++; } }";
        Versions version = next(today, "-proc:none");

        assertThatThrownBy(() -> version.codec().decode(saved)).hasMessageContainingAll("'limit'", "Add a constructor");
        assertThat(version.<Integer>get("calls")).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record A(String name, String country, String note, List<String> log, long bonus) {}",
                "static class A { FIELDS long bonus; A(String name) { this.name = name; } }",
                "static class A { FIELDS long bonus; A(String name, long bonus) { this.name = name; this.bonus = bonus; } }"
            })
    void fieldWithoutInitialValueIsZero(String today) {
        assertThat(next(today, "-proc:none").codec().decode(saved))
                .extracting("bonus")
                .isEqualTo(0L);
    }

    @Test
    void objectThatGetsItsOwnerAsAnArgumentGainsAField() {
        String classes =
                "static class Order { List<Line> lines = new ArrayList<>(); } static class Line { Order order; int count; NEW"
                        + " Line(Order order, int count) { this.order = order; this.count = count; order.lines.add(this); } }"
                        + " static Object value() { return new Line(new Order(), 2).order; }";
        byte[] bytes = next(classes.replace("NEW", ""), "-proc:none").write();
        Versions plain = next(classes.replace("NEW", "int limit = 50; Line() {}"), "-proc:none");
        Versions without = next(classes.replace("NEW", "int limit = 50;"), "-proc:none");

        assertThat(plain.codec().decode(bytes)).usingRecursiveComparison().isEqualTo(plain.get("value"));
        assertThatThrownBy(() -> without.codec().decode(bytes)).hasMessageContaining("constructor without parameters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Collections.unmodifiableList(log)", "List.of(this)"})
    void valueThatBelongsToAnotherObjectIsNotTaken(String value) {
        Versions next = next(
                "static class A { FIELDS Object view; A(List<String> log) { this.log = log; view = " + value + "; } }",
                "-proc:none");

        assertThatThrownBy(() -> next.codec().decode(saved)).hasMessageContaining("'view'");
    }

    @Test
    void sharedArgumentIsCopiedOnce() {
        String classes =
                "static int made; static int made() { return made; } static class Catalog { Catalog() { made++; } }"
                        + " static class Line { Catalog catalog; NEW Line(Catalog catalog) { this.catalog = catalog; } }"
                        + " static Object value() { return Collections.nCopies(100, new Catalog()).stream().map(Line::new).toList(); }";
        Versions next = next(classes.replace("NEW", "int limit = 50;"), "-proc:none");

        List<?> lines = (List<?>) next.codec()
                .decode(next(classes.replace("NEW", ""), "-proc:none").write());

        assertThat(lines).extracting("limit").containsOnly(50);
        assertThat(next.<Integer>get("made")).isLessThan(5);
    }
}
