package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntityNameTest {

    @Test
    void eachTextOfTheStatedLengthComesBack() {
        int[] characters = "aA0 +/%~:@.\n\0<'\\äß中😀".codePoints().toArray();
        Random random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            int[] chosen = random.ints(1 + random.nextInt(100), 0, characters.length)
                    .map(at -> characters[at])
                    .toArray();
            String id = new String(chosen, 0, chosen.length);
            if (id.getBytes(StandardCharsets.UTF_8).length <= 128) {
                String name = ChildSpec.checkName(EntityName.of("t".repeat(26), id));
                assertThat(name).matches("[\\w.:@~-]{1,200}");
                assertThat(EntityName.idOf(name)).isEqualTo(id);
            }
        }
    }

    @Test
    void namesAreStable() {
        assertThat(EntityName.of("cart", "Ann:1@example.com")).isEqualTo("cart:Ann:1@example.com");
        assertThat(EntityName.of("cart", "a".repeat(195))).isEqualTo("cart:" + "a".repeat(195));
        assertThat(EntityName.of("cart", "a b/ä")).isEqualTo("cart:a~20b~2F~C3~A4");
        assertThat(EntityName.of("cart", " ".repeat(66))).isEqualTo("cart:~~" + "ICAg".repeat(22));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cart:~41",
                "cart:~2f",
                "cart:~",
                "cart:~2",
                "cart:~FF",
                "cart:~~IA",
                "cart:~~",
                "~20",
                "~20:a",
                "cart:a b",
                "cart:a+b",
                "cart:%20"
            })
    void anIdHasNoSecondName(String name) {
        assertThatThrownBy(() -> ChildSpec.checkName(name)).isInstanceOf(InvalidNameException.class);
    }

    @Test
    void refusesWhatCouldNotComeBack() {
        for (String id : List.of("", String.valueOf((char) 0xD83D), "😀".repeat(37), "a".repeat(196))) {
            assertThatThrownBy(() -> EntityName.of("cart", id))
                    .isInstanceOf(InvalidNameException.class)
                    .hasMessageContaining("144 bytes");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "50%", "a b", "a:b c", "ä", "~ann", "a~2fb", "42"})
    void aReadableNameHasTheIdAsItWasWritten(String id) {
        String name = EntityName.of("cart", id);

        assertThat(EntityName.readable(name)).isEqualTo("cart:" + id);
        assertThat(EntityName.stored("cart:" + id)).isEqualTo(name);
        assertThat(EntityName.idOf("cart:" + id)).isEqualTo(id);
        assertThat(LogText.of("child '" + name + "' has failed: 50~25"))
                .isEqualTo("child 'cart:" + id + "' has failed: 50~25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a~2Fb", "a~20b c", "~~IA", "a\nb", "a ", "a  b", "a\u00a0b", "a\u202eb"})
    void anIdThatCouldBeMisreadStaysEscaped(String id) {
        String name = EntityName.of("cart", id);

        assertThat(EntityName.readable(name)).isEqualTo(name);
        assertThat(EntityName.stored(name)).isEqualTo(name);
        assertThat(LogText.of("child '" + name + "'")).isEqualTo("child '" + name + "'");
    }
}
