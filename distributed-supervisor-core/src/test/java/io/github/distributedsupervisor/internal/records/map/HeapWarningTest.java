package io.github.distributedsupervisor.internal.records.map;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapWarningTest {

    @Test
    void warnsOnceForEachFurtherShareAndNamesTheRemedy() {
        HeapWarning warning = new HeapWarning(256 << 20);

        assertThat(warning.about(60 << 20)).isEmpty();
        assertThat(warning.about(64 << 20).orElseThrow()).contains("25 %", "256 MB", "database set-up");
        assertThat(warning.about(70 << 20)).isEmpty();
        assertThat(warning.about(100 << 20)).isPresent();
    }
}
