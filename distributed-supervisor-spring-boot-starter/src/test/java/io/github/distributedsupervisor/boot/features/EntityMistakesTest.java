package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The mistakes in a first entity are refused with their remedy. */
class EntityMistakesTest {

    interface Till {
        void pay(String key);
    }

    static class TillEntity extends EntityChild<String> implements Till {

        TillEntity() {
            super("");
        }

        @Override
        public void pay(@RequestKey String key) {
            setState(key);
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {}

    private static final ApplicationContextRunner RUNNER =
            new ApplicationContextRunner().withUserConfiguration(Application.class);

    @Test
    void aRequestKeyInTheClassFailsTheStart() {
        RUNNER.withBean(TillEntity.class, TillEntity::new, bean -> bean.setScope("prototype"))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("move them to its interface"));
    }

    record Shop(RegisteredAccessorsTest.Cart cart) {}

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anInjectedEntityIsExplained(CapturedOutput output) {
        SpringApplication application = new SpringApplication(RegisteredAccessorsTest.Application.class, Shop.class);

        assertThatThrownBy(() -> application
                        .run("--spring.main.web-application-type=none")
                        .close())
                .isInstanceOf(UnsatisfiedDependencyException.class);
        assertThat(output.toString())
                .contains("supervisor.entity(Cart.class, id)")
                .doesNotContain("supervisor.child(");
    }

    @Test
    void anInterfaceWithoutAnEntityNamesTheAnnotation() {
        RUNNER.run(context -> assertThatThrownBy(
                        () -> context.getBean(DistributedSupervisor.class).entity(Till.class, "1"))
                .hasMessageContaining("Put @SupervisedEntity on its class"));
    }
}
