package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AnonymousClassesTest {

    private static final Comparator<String> BY_LENGTH = new Comparator<>() {
        @Override
        public int compare(String one, String other) {
            return one.length() - other.length();
        }
    };

    enum Step {
        WITH_BODY {
            @Override
            public String toString() {
                return "body";
            }
        }
    }

    record Sample(Object value, Class<?> anonymous) {}

    private static DefaultCodec codec() {
        return new DefaultCodec(Sample.class.getClassLoader(), Set.of(Sample.class.getPackageName()));
    }

    static Stream<Sample> samples() {
        Set<String> sorted = new TreeSet<>(BY_LENGTH);
        sorted.addAll(List.of("ccc", "a"));
        List<String> subclass = new ArrayList<>(sorted) {};
        return Stream.of(new Sample(sorted, BY_LENGTH.getClass()), new Sample(subclass, subclass.getClass()));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aNewValueIsRefused(Sample sample) {
        assertThatThrownBy(() -> codec().encode(sample.value()))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll(sample.anonymous().getName(), "give it a name");
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSavedValueOpensAndCanBeSavedAgain(Sample sample) {
        DefaultCodec earlier = codec();
        earlier.decode(earlier.encode(sample.anonymous())); // lets it write the class, as earlier releases did
        DefaultCodec today = codec();

        Object opened = today.decode(earlier.encode(sample.value()));

        assertThat(today.decode(today.encode(opened))).isEqualTo(sample.value());
    }

    @Test
    void anEnumConstantMayHaveABody() {
        assertThat(codec().decode(codec().encode(Step.WITH_BODY))).isSameAs(Step.WITH_BODY);
    }
}
