package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.validation.FieldError;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.validation.method.MethodValidationException;
import reactor.core.publisher.Mono;

/** A call that an interceptor refuses gives the caller the interceptor's exception, and the child keeps its state. */
@Tag("slow")
class RefusedCallsTest {

    record Line(@NotBlank String sku) {}

    record Order(List<@Valid Line> lines) {}

    static final class TooOften extends RuntimeException {
        final int seconds;

        TooOften(int seconds) {
            super("wait " + seconds + " s");
            this.seconds = seconds;
        }
    }

    interface Till {
        int add(@Positive int amount);

        CompletableFuture<Integer> addLater(@Positive int amount);

        Mono<Integer> addMono(@Positive int amount);

        @Cast
        void addCast(@Positive int amount);

        void place(@Valid Order order);

        @Max(0)
        int checkedTotal();

        int total();

        void empty();

        void emptyAsAdmin();

        int secretTotal();

        void limited();

        Mono<Integer> limitedMono();

        void failHalfway();
    }

    @Validated
    static class TillChild implements Till, Child {
        private int total;

        @Override
        public int add(int amount) {
            total += amount;
            return total;
        }

        @Override
        public CompletableFuture<Integer> addLater(int amount) {
            return CompletableFuture.completedFuture(add(amount));
        }

        @Override
        public Mono<Integer> addMono(int amount) {
            return Mono.just(add(amount));
        }

        @Override
        public void addCast(int amount) {
            add(amount);
        }

        @Override
        public void place(Order order) {}

        @Override
        public int checkedTotal() {
            return total;
        }

        @Override
        public int total() {
            return total;
        }

        @Override
        @PreAuthorize("denyAll()")
        public void empty() {
            total = 0;
        }

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public void emptyAsAdmin() {
            total = 0;
        }

        @Override
        @PostAuthorize("returnObject == 0")
        public int secretTotal() {
            return total;
        }

        @Override
        public void limited() {}

        @Override
        public Mono<Integer> limitedMono() {
            return Mono.just(total);
        }

        @Override
        public void failHalfway() {
            total = -1;
            throw new AccessDeniedException("by a bean that the method has called");
        }

        @Override
        @PreAuthorize("denyAll()")
        public Object onCall(Object message) {
            return total;
        }
    }

    interface Vault {
        String open();

        void restoreState(String saved);
    }

    @PreAuthorize("denyAll()")
    static class VaultChild implements Vault, Child, Stateful<String> {
        static final CompletableFuture<ChildContext.Checkpoint> SAVED = new CompletableFuture<>();

        private String state = "new";

        @Override
        public void onStart(ChildContext context) {
            context.schedule(Duration.ZERO, () -> SAVED.complete(context.checkpoint()));
        }

        @Override
        public String open() {
            return state;
        }

        @Override
        public String captureState() {
            return state;
        }

        @Override
        public void restoreState(String saved) {
            state = saved;
        }
    }

    @EnableMethodSecurity
    static class Shop {

        @Bean
        @Scope("prototype")
        VaultChild vault() {
            return new VaultChild();
        }

        @Bean
        @Scope("prototype")
        TillChild till() {
            return new TillChild();
        }

        @Bean
        static MethodValidationPostProcessor validation(Environment environment) {
            MethodValidationPostProcessor processor = new MethodValidationPostProcessor();
            processor.setAdaptConstraintViolations(environment.containsProperty("adapt"));
            return processor;
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor rateLimit() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                if (call.getMethod().getReturnType() == Mono.class) {
                    return Mono.error(new TooOften(3));
                }
                throw new TooOften(3);
            });
            advisor.setMappedName("limited*");
            return advisor;
        }
    }

    private static Applications applications;

    @BeforeAll
    static void start() {
        applications = new Applications(2, Shop.class, TillChild.class);
    }

    @AfterEach
    void clear() {
        applications.clear();
    }

    @AfterAll
    static void stop() {
        applications.close();
    }

    private static Till tillWithFive(Where where) {
        Till till = applications.create(where, Till.class);
        till.add(5);
        return till;
    }

    @ParameterizedTest
    @EnumSource
    void violationReachesTheCallerAndTheStateStays(Where where) {
        Till till = tillWithFive(where);

        for (int i = 0; i < 12; i++) {
            ConstraintViolationException thrown =
                    catchThrowableOfType(ConstraintViolationException.class, () -> till.add(-1));
            assertThat(thrown.getMessage()).startsWith("add.amount: ");
            assertThat(thrown.getConstraintViolations())
                    .extracting(
                            each -> each.getPropertyPath().toString(),
                            ConstraintViolation::getInvalidValue,
                            ConstraintViolation::getMessageTemplate,
                            ConstraintViolation::getRootBeanClass)
                    .containsExactly(tuple(
                            "add.amount", -1, "{jakarta.validation.constraints.Positive.message}", TillChild.class));
        }
        assertThatThrownBy(() -> till.addMono(-1).block()).isInstanceOf(ConstraintViolationException.class);
        assertThatThrownBy(() -> till.addLater(-1).join())
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isInstanceOf(ConstraintViolationException.class),
                        thrown -> assertThat(thrown).hasCauseInstanceOf(ConstraintViolationException.class));
        assertThatThrownBy(till::checkedTotal).isInstanceOf(ConstraintViolationException.class);
        if (where != Where.PLAIN_BEAN) {
            till.addCast(-1);
        }

        assertThat(till.total()).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void violationHasItsPath(Where where) {
        Till till = tillWithFive(where);

        ConstraintViolationException thrown = catchThrowableOfType(
                ConstraintViolationException.class, () -> till.place(new Order(List.of(new Line("a"), new Line(" ")))));

        Path path = thrown.getConstraintViolations().iterator().next().getPropertyPath();
        assertThat(path).hasToString("place.order.lines[1].sku");
        assertThat(path)
                .extracting(Path.Node::getName, Path.Node::getKind, Path.Node::getIndex)
                .containsExactly(
                        tuple("place", ElementKind.METHOD, null),
                        tuple("order", ElementKind.PARAMETER, null),
                        tuple("lines", ElementKind.PROPERTY, null),
                        tuple("sku", ElementKind.PROPERTY, 1));
    }

    @Test
    void adaptedViolationsReachTheCaller() {
        try (Applications adapting = new Applications(2, Shop.class, TillChild.class, "adapt=true")) {
            for (Where where : Where.values()) {
                Till till = adapting.create(where, Till.class);
                till.add(5);

                MethodValidationException value =
                        catchThrowableOfType(MethodValidationException.class, () -> till.add(-1));
                MethodValidationException bean = catchThrowableOfType(
                        MethodValidationException.class, () -> till.place(new Order(List.of(new Line(" ")))));

                assertThat(value.getMethod().getName()).isEqualTo("add");
                assertThat(value.getValueResults()).singleElement().satisfies(result -> {
                    assertThat(result.getArgument()).isEqualTo(-1);
                    assertThat(result.getMethodParameter().getParameterName()).isEqualTo("amount");
                    assertThat(result.getResolvableErrors().get(0).getCodes()).contains("Positive");
                });
                assertThat(bean.getBeanResults().get(0).getFieldErrors())
                        .extracting(FieldError::getField, FieldError::getRejectedValue, FieldError::getCode)
                        .containsExactly(tuple("lines[0].sku", " ", "NotBlank"));
                assertThat(till.total()).isEqualTo(5);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void denialReachesTheCallerAndTheStateStays(Where where) {
        Till till = tillWithFive(where);

        assertThatThrownBy(till::empty)
                .isExactlyInstanceOf(AuthorizationDeniedException.class)
                .hasMessage("Access Denied");
        assertThatThrownBy(till::emptyAsAdmin).isExactlyInstanceOf(AuthenticationCredentialsNotFoundException.class);
        assertThatThrownBy(till::secretTotal).isExactlyInstanceOf(AuthorizationDeniedException.class);

        assertThat(till.total()).isEqualTo(5);
    }

    @Test
    void ruleOfAClassAppliesToCallersButNotToTheSupervisor() {
        applications.supervisor().startChild(ChildSpec.of(VaultChild.class).name("vault"));
        Vault vault = applications.supervisor().child("vault", Vault.class);

        assertThatThrownBy(vault::open).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> vault.restoreState("forged")).isInstanceOf(AccessDeniedException.class);
        await().until(VaultChild.SAVED::isDone);
    }

    @Test
    void denialOfAMessageReachesTheCaller() {
        Till till = tillWithFive(Where.LOCAL_CHILD);

        assertThatThrownBy(() -> applications.supervisor().call(applications.lastChild(), "total"))
                .isExactlyInstanceOf(AuthorizationDeniedException.class);
        assertThat(till.total()).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void anyInterceptorCanRefuse(Where where) {
        Till till = tillWithFive(where);

        assertThat(catchThrowableOfType(TooOften.class, till::limited).seconds).isEqualTo(3);
        assertThatThrownBy(() -> till.limitedMono().block()).isExactlyInstanceOf(TooOften.class);

        assertThat(till.total()).isEqualTo(5);
    }

    @Test
    void theSameExceptionFromInsideTheMethodIsACrash() {
        Till till = tillWithFive(Where.LOCAL_CHILD);

        assertThat(catchThrowableOfType(ChildInvocationException.class, till::failHalfway)
                        .crashed())
                .isTrue();
        assertThat(till.total()).isZero();
    }
}
