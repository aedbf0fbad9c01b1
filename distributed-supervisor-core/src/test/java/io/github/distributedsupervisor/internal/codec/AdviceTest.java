package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever does what a refusal says gets a value that arrives. */
class AdviceTest {

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Filter(String text, Pattern compiled) {}

    static class FilterClass {
        String text = "a+";
        transient Pattern compiled = Pattern.compile(text);
    }

    @Test
    void recordIsNotToldToMakeItsComponentTransient() {
        assertThatThrownBy(() -> codec.encode(new Filter("a+", Pattern.compile("a+"))))
                .hasMessageContaining("move it from the record into a transient field of a class")
                .hasMessageNotContaining("make that field");
        assertThat(codec.decode(codec.encode(new FilterClass()))).hasFieldOrPropertyWithValue("text", "a+");
    }

    enum ByLength implements Comparator<String> {
        INSTANCE;

        @Override
        public int compare(String one, String other) {
            return one.length() - other.length();
        }
    }

    @Test
    void lambdaAsComparatorBecomesAnEnum() {
        assertThatThrownBy(() -> codec.encode(new TreeSet<>(Comparator.comparing(String::length))))
                .hasMessageContaining("For a comparator, write a class or an enum");
        Set<String> sorted = new TreeSet<>(ByLength.INSTANCE);
        sorted.addAll(List.of("aa", "b"));

        assertThat(codec.decode(codec.encode(sorted))).hasToString("[b, aa]");
    }

    @Test
    void renamedFieldOfALibraryGetsALine(@TempDir Path directory) {
        byte[] bytes = Versions.compile(directory, "record A(int cents) {} static Object value() { return new A(5); }")
                .write();
        String next = "record A(int amount) {}";
        String message = String.valueOf(
                catchThrowable(() -> Versions.compile(directory, next).codec().decode(bytes)));

        assertThat(message).contains("add the line shop.App$A#cents=<");
        assertThat(Versions.compile(directory, next, "shop.App$A#cents=amount")
                        .codec()
                        .decode(bytes))
                .hasToString("A[amount=5]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"javax.measure", "com.sun.jna"})
    void libraryInAPackageLikeTheJdksCanBeListed(String name) {
        assertThat(Refusals.ofClass(name + ".Unit")).contains("message-packages=" + name + " ");
        assertThat(Refusals.ofClass("javax.naming.InitialContext")).doesNotContain("message-packages");
    }
}
