package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No saved value is dropped without a word, unless its class says so. */
class DroppedFieldsTest {
    @TempDir
    private Path directory;

    private Versions version(String classes, String value, String... renames) {
        return Versions.compile(directory, classes + " static Object value() { return " + value + "; }", renames);
    }

    static Stream<Arguments> drops() {
        return Stream.of(
                arguments(
                        "static class A { long cents = 500; }",
                        "record Money(long n) {} REMOVED record A(Money amount) {}"),
                arguments("static class A { int n; long cents = 500; }", "REMOVED static class A { int n; }"),
                arguments(
                        "static class A extends ArrayList<String> { long cents = 500; }",
                        "REMOVED static class A extends ArrayList<String> {}"),
                arguments(
                        "static class A implements Serializable { long cents = 500; private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); } }",
                        "REMOVED static class A implements Serializable { private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); } }"),
                arguments(
                        "record B(long cents) {} static class A extends ArrayList<B> { A() { add(new B(500)); } }",
                        "REMOVED record B() {} static class A extends ArrayList<B> {}"));
    }

    @ParameterizedTest
    @MethodSource("drops")
    void isRefusedUnlessDeclared(String before, String after) {
        byte[] bytes = version(before, "new A()").write();
        Versions next = version(after.replace("REMOVED", ""), "null");

        assertThatThrownBy(() -> next.codec().decode(bytes))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'cents'", "shop.App$", "@RemovedFields(\"cents\")");
        assertThat(version(after.replace("REMOVED", "@RemovedFields(\"cents\")"), "null")
                        .codec()
                        .decode(bytes))
                .isNotNull();
    }

    @Test
    void emptyFieldCountsOnlyInAState() {
        byte[] bytes = version("record A(int n, long bonus, String note, boolean on) {}", "new A(1, 0, null, false)")
                .write();
        DefaultCodec old = version("record A(int n) {}", "null").codec();

        assertThat(old.decode(bytes)).hasToString("A[n=1]");
        assertThat(old.decodeLeniently(bytes, Object.class).problem()).contains("'bonus'");
    }

    @Test
    void theValueIsKeptForUpgradeState() {
        byte[] bytes = version("record A(long cents) {}", "new A(500)").write();

        Object read = version("record A(Object amount) {}", "null")
                .codec()
                .decodeLeniently(bytes, Object.class)
                .value();

        assertThat(((SavedObject) read).<Long>field("cents")).isEqualTo(500);
    }

    @Test
    void earlierFormatFollowsTheSameRule() {
        Versions next = version("public static class A { int n; }", "null");

        assertThatThrownBy(() -> next.codec().decode(EarlierBytes.of("n-and-cents")))
                .hasMessageContaining("'cents'");
    }

    @Test
    void fieldThatLeavesAClassThatSerializesItselfIsNoticed() {
        byte[] bytes = version(
                        "static class B extends ArrayList<String> {} static class A extends B { long cents = 500; }",
                        "new A()")
                .write();
        Versions next =
                version("static class B extends ArrayList<String> { long cents; } static class A extends B {}", "null");

        assertThatThrownBy(() -> next.codec().decode(bytes)).hasMessageContainingAll("'cents'", "move it back");
    }
}
