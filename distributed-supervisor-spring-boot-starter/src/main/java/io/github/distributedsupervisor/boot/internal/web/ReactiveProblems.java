package io.github.distributedsupervisor.boot.internal.web;

import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/**
 * Answers failed calls in WebFlux. It has the order of Spring Boot's error handler and is registered before it, so each
 * handler that the application puts before that one also comes before this.
 */
@Order(-1)
public final class ReactiveProblems implements WebExceptionHandler {

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
        ServerHttpResponse response = exchange.getResponse();
        if (response.isCommitted()) {
            String type = response.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE);
            return StreamEnds.endsQuietly(failure, type) ? Mono.empty() : Mono.error(failure);
        }
        CallProblem problem = CallProblem.of(failure);
        if (problem == null) {
            return Mono.error(failure);
        }
        response.setRawStatusCode(problem.body().getStatus());
        problem.headers().forEach(response.getHeaders()::addAll);
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        return response.writeWith(Mono.just(response.bufferFactory()
                .wrap(problem.toJson(exchange.getRequest().getPath().value()))));
    }
}
