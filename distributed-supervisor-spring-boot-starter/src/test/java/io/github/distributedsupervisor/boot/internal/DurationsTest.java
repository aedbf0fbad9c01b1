package io.github.distributedsupervisor.boot.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.distributedsupervisor.internal.support.Durations;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.convert.DurationStyle;

/** A probe reads the times of an annotation without Spring, and must get what the application gets. */
class DurationsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5ns", "5us", "5ms", "5s", "5m", "5h", "5d", "5MS", "5S", "5H", "5D", "+5m", "-5m", "0s", "007s",
                "PT2M", "pt2m", "P1DT2H", "-PT2M", "PT0.5S"
            })
    void readsWhatSpringBootReads(String text) {
        assertThat(Durations.parse("the time", text)).contains(DurationStyle.detectAndParse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5w", "5 m", "1.5h", "1h30m", "5min", "m", "P1M", "1_000s"})
    void refusesWhatSpringBootRefuses(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> DurationStyle.detectAndParse(text));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parse("the time", text))
                .withMessageContaining(text);
    }

    /** Spring Boot would read milliseconds and minutes. */
    @ParameterizedTest
    @ValueSource(strings = {"30", "6M", "+6M"})
    void refusesWhatIsEasilyMisread(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Durations.parse("the time", text));
    }
}
