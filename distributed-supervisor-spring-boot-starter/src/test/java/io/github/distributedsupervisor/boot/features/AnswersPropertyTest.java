package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class AnswersPropertyTest {

    private static final String ANSWERS = "distributed-supervisor.answers=";

    interface Adder {
        int add(String number) throws IllegalArgumentException;
    }

    static class AdderChild implements Adder, Child {
        private int sum;

        @Override
        public int add(String number) {
            sum += 12 / Integer.parseInt(number);
            return sum;
        }
    }

    static class Sums {
        @Bean
        @Scope("prototype")
        AdderChild adder() {
            return new AdderChild();
        }
    }

    @Test
    void listedExceptionIsAnAnswerOfAllTypes(CapturedOutput output) {
        try (Applications applications =
                new Applications(2, Sums.class, AdderChild.class, ANSWERS + "java.lang.IllegalArgumentException")) {
            for (Where where : Where.values()) {
                Adder adder = applications.create(where, Adder.class);
                adder.add("1");

                assertThatThrownBy(() -> adder.add("one")).isExactlyInstanceOf(NumberFormatException.class);
                assertThat(adder.add("2")).isEqualTo(18);
            }

            Adder adder = applications.create(Where.LOCAL_CHILD, Adder.class);
            assertThatThrownBy(() -> adder.add("0")).isInstanceOf(ChildInvocationException.class);
            await().untilAsserted(() -> assertThat(output.getAll().lines())
                    .anySatisfy(line -> assertThat(line)
                            .contains("crashed", "answers = ArithmeticException.class")
                            .contains("distributed-supervisor.answers")));
        }
    }

    @Test
    void wrongClassFailsTheStart() {
        assertThatThrownBy(() -> new Applications(1, Sums.class, AdderChild.class, ANSWERS + "IllegalArgument").close())
                .hasStackTraceContaining("distributed-supervisor.answers")
                .hasStackTraceContaining("'IllegalArgument'");
        assertThatThrownBy(() -> new Applications(1, Sums.class, AdderChild.class, ANSWERS + "java.lang.Error").close())
                .hasStackTraceContaining("'java.lang.Error'")
                .hasStackTraceContaining("RuntimeException");
    }
}
