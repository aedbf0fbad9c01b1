package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StartLogTest {

    @ParameterizedTest
    @CsvSource({"other, false", "com.hazelcast, true"})
    void hazelcastIsQuietUnlessTheApplicationAsks(String logger, boolean talks, CapturedOutput output) {
        LoggingSystem.get(getClass().getClassLoader()).cleanUp(); // or the levels of an earlier application would stay
        new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties("distributed-supervisor.cluster.port=24600", "logging.level." + logger + "=info")
                .run("--logging.level.root=info", "--logging.level.io.github.distributedsupervisor.boot=info")
                .close();

        assertThat(output.getOut()).contains("has joined the cluster", "Members {size:1");
        assertThat(output.getOut().contains("is STARTED")).isEqualTo(talks);
        assertThat(talks || !output.getOut().contains("modular environment")).isTrue();
    }
}
