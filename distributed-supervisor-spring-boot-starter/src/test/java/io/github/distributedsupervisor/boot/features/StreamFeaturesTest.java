package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.slf4j.MDC;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Security, the caller's context, observations and meters apply to a stream as to a call. */
@Tag("slow")
class StreamFeaturesTest {

    private static final String PROPAGATE = "distributed-supervisor.propagate=security,mdc";

    interface News {
        Flux<String> ofThread();

        Flux<String> ofReactor();

        Publisher<String> consumed();

        Flux<String> live();

        void push();
    }

    static class NewsChild implements News, Child {

        private final Sinks.Many<String> pushed = Sinks.many().replay().latest();
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        private static String seen() {
            return SecurityContextHolder.getContext().getAuthentication().getName() + " " + MDC.get("request");
        }

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public Flux<String> ofThread() {
            return Flux.generate(sink -> sink.next(seen()));
        }

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public Flux<String> ofReactor() {
            return ReactiveSecurityContextHolder.getContext()
                    .map(security -> security.getAuthentication().getName())
                    .flux();
        }

        @Override
        public Flux<String> live() {
            String subscriber = seen();
            return pushed.asFlux().map(each -> subscriber + ", pushed by " + seen());
        }

        @Override
        public void push() {
            pushed.tryEmitNext("");
        }

        @Override
        public Publisher<String> consumed() {
            return Mono.create(sink ->
                    context.consume(CompletableFuture.completedFuture(1), result -> sink.success(seen()), sink::error));
        }
    }

    static class Beans {
        @Bean
        @Scope("prototype")
        NewsChild news() {
            return new NewsChild();
        }
    }

    @EnableMethodSecurity
    static class Blocking extends Beans {}

    @EnableReactiveMethodSecurity
    static class Reactive extends Beans {}

    private static Authentication user(String role) {
        return UsernamePasswordAuthenticationToken.authenticated(
                "ann", null, AuthorityUtils.createAuthorityList("ROLE_" + role));
    }

    @AfterEach
    void leave() {
        SecurityContextHolder.clearContext();
        MDC.clear();
    }

    @Test
    void contextOfTheThreadLastsAsLongAsTheStream() {
        try (Applications applications = new Applications(2, Blocking.class, NewsChild.class, PROPAGATE)) {
            for (Where where : List.of(Where.LOCAL_CHILD, Where.REMOTE_CHILD)) {
                News news = applications.create(where, News.class);
                MDC.put("request", "r1");
                SecurityContextHolder.getContext().setAuthentication(user("ADMIN"));
                assertThat(news.ofThread()
                                .subscribeOn(Schedulers.parallel())
                                .take(2_000)
                                .collectList()
                                .block())
                        .containsOnly("ann r1");
                assertThat(Mono.from(news.consumed()).block()).isEqualTo("ann r1");
                CompletableFuture<String> live = news.live().next().toFuture();
                MDC.put("request", "r2");
                news.push();
                assertThat(live.join()).isEqualTo("ann r1, pushed by ann r2");

                SecurityContextHolder.getContext().setAuthentication(user("USER"));
                assertThatThrownBy(news.ofThread()::blockFirst).isInstanceOf(AccessDeniedException.class);
            }
        }
    }

    @Test
    void userOfAReactorContextIsChecked() {
        try (Applications applications = new Applications(2, Reactive.class, NewsChild.class, PROPAGATE)) {
            for (Where where : Where.values()) {
                Flux<String> name = applications.create(where, News.class).ofReactor();

                assertThat(name.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("ADMIN")))
                                .blockLast())
                        .isEqualTo("ann");
                assertThatThrownBy(
                                name.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("USER")))
                                        ::blockLast)
                        .isInstanceOf(AccessDeniedException.class);
                assertThatThrownBy(name::blockLast).isInstanceOf(AccessDeniedException.class);
            }
        }
    }

    @Test
    void streamIsCountedLimitedAndObservedUntilItsEnd() {
        try (Applications applications = new Applications(
                2, Beans.class, NewsChild.class, PROPAGATE, "distributed-supervisor.streams.max-open=1")) {
            SecurityContextHolder.getContext().setAuthentication(user("ADMIN"));
            News remote = applications.create(Where.REMOTE_CHILD, News.class);
            News local = applications.supervisor().child(applications.lastChild(), News.class);
            MeterRegistry host = applications.node(0).getBean(MeterRegistry.class);
            MeterRegistry reader = applications.node(1).getBean(MeterRegistry.class);
            remote.ofThread().concatMap(line -> Mono.never()).onErrorComplete().subscribe();

            await().until(() -> open(host, "served") == 1 && open(reader, "read") == 1);
            assertThatThrownBy(remote.ofThread()::blockFirst)
                    .hasMessageContainingAll("this node reads 1 ", "streams.max-open");
            assertThatThrownBy(local.ofThread()::blockFirst)
                    .hasMessageContainingAll("that node serves 1 ", "streams.max-open");
            assertThat(reader.find("distributed.supervisor.call").timers()).isEmpty();
            applications.clear();

            await().until(() -> open(host, "served") == 0 && open(reader, "read") == 0);
            assertThat(reader.get("distributed.supervisor.call")
                            .tag("error", "StreamEndedException")
                            .timer()
                            .count())
                    .isEqualTo(1);
            assertThat(host.find("distributed.supervisor.process").timers()).isNotEmpty();
        }
    }

    private static double open(MeterRegistry meters, String side) {
        return meters.get("distributed.supervisor.streams.open")
                .tag("side", side)
                .gauge()
                .value();
    }
}
