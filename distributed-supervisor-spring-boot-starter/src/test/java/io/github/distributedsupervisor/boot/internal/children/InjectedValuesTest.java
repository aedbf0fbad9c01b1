package io.github.distributedsupervisor.boot.internal.children;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;

class InjectedValuesTest {

    static class InField {
        @Value("${limit}")
        int limit;
    }

    static class Inherited extends InField {}

    static class OnSetter {
        @Value("${limit}")
        void setLimit(long limit) {}
    }

    static class TwoConstructors {
        TwoConstructors(@Value("${never.set}") String unused) {}

        @Autowired
        TwoConstructors(@Value("${limit}") int limit) {}
    }

    record Late(@Value("${limit}") ObjectProvider<Integer> limit) {}

    record WithDefault(@Value("${limit:3}") Optional<Integer> limit) {}

    record InExpression(@Value("#{'${limit}'.split(',')}") List<String> limits) {}

    record OwnAddress(
            @Value("http://localhost:${local.server.port}/callback")
            String callback,

            @Value("${local.management.port}") int management,
            @Value("${own.url}") String indirect) {}

    @Test
    void acceptsPortsThatSpringBootSetsLater() {
        new ApplicationContextRunner()
                .withBean(PropertySourcesPlaceholderConfigurer.class)
                .withPropertyValues("own.url=http://localhost:${local.server.port}")
                .run(context -> assertThat(catchThrowable(
                                () -> InjectedValues.resolveAll(OwnAddress.class, context.getBeanFactory())))
                        .isNull());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                InField.class,
                Inherited.class,
                OnSetter.class,
                TwoConstructors.class,
                Late.class,
                WithDefault.class,
                InExpression.class
            })
    void failsExactlyWhenSpringCannotCreateTheBean(Class<?> type) {
        for (String property : List.of("other=1", "limit=10", "limit=10x")) {
            new ApplicationContextRunner()
                    .withBean(PropertySourcesPlaceholderConfigurer.class)
                    .withPropertyValues(property)
                    .run(context -> {
                        Throwable ofSpring =
                                catchThrowable(() -> context.getBeanFactory().createBean(type));
                        Throwable ofCheck =
                                catchThrowable(() -> InjectedValues.resolveAll(type, context.getBeanFactory()));

                        assertThat(ofCheck != null)
                                .as("%s: %s, %s", property, ofSpring, ofCheck)
                                .isEqualTo(ofSpring != null);
                    });
        }
    }
}
