package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class DottedNamesTest {

    private static final String TYPES = "distributed-supervisor.messages.types";

    @ParameterizedTest
    @ValueSource(strings = {"orders.mail", "shop.orderMails.send-one"})
    void theWarningNamesAPropertyThatReachesTheListener(String listener, CapturedOutput log) {
        String advised = TYPES + "[" + listener + "].max-attempts";

        UnknownProperties.warn(new MockEnvironment().withProperty(TYPES + "." + listener + ".max-attempts", "3"));

        assertThat(log).contains("Did you mean '" + advised + "'?");
        var bound = SupervisorProperties.bind(new MockEnvironment().withProperty(advised, "3"), BindHandler.DEFAULT);
        assertThat(bound.messages().types().get(listener).maxAttempts()).isEqualTo(3);
    }
}
