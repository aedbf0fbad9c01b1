package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A copy of a record has the fields of the original, whatever its accessors return. */
class RecordAccessorsTest {

    record Quote(long cents) {
        @Override
        public long cents() {
            return cents * 119 / 100;
        }
    }

    record Card(String number) {
        Card {
            Objects.requireNonNull(number);
        }

        @Override
        public String number() {
            return "****" + number.substring(number.length() - 4);
        }
    }

    record Profile(String language, List<String> tags) {
        @Override
        public String language() {
            return language == null ? "en" : language;
        }

        @Override
        public List<String> tags() {
            return tags.stream().map(tag -> tag.toUpperCase(Locale.ROOT)).toList();
        }
    }

    record Order(Quote quote, Map<Card, Quote> payments) {}

    static Stream<Object> records() {
        return Stream.of(
                new Quote(1000),
                new Card("4111222233334444"),
                new Profile(null, List.of("new")),
                new Order(new Quote(1000), Map.of(new Card("4111222233334444"), new Quote(7))));
    }

    @ParameterizedTest
    @MethodSource("records")
    void aCopyIsEqual(Object original) {
        DefaultCodec codec =
                new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
        codec.check(original);

        assertThat(codec.decode(codec.encode(original))).isEqualTo(original);
        assertThat(codec.decode(codec.encodeAndReadBack(original, Object.class, bytes -> false)))
                .isEqualTo(original);
    }
}
