package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.web.ReactiveProblems;
import io.github.distributedsupervisor.boot.internal.web.ResponseForm;
import io.github.distributedsupervisor.boot.internal.web.ServletProblems;
import io.github.distributedsupervisor.boot.internal.web.StatusForm;
import io.github.distributedsupervisor.boot.internal.web.WebClientRequestForm;
import io.github.distributedsupervisor.boot.internal.web.WebClientResponseForm;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import reactor.core.publisher.Mono;

/** Answers failed calls with a fitting status, and marks the requests of WebFlux. */
@AutoConfiguration(beforeName = "org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration")
@ConditionalOnClass(ResponseStatusException.class)
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
class ProblemDetailsAutoConfiguration {

    /** Also without a web server, because the caller may be on another node. */
    @Bean
    DistributedSupervisorCustomizer supervisorStatusForms() {
        return StatusForm::registerWith;
    }

    @Bean
    DistributedSupervisorCustomizer supervisorRestClientForm(ObjectProvider<RestClient.Builder> clients) {
        return builder -> builder.exceptionForm(new ResponseForm(() -> clients.getIfUnique(RestClient::builder)));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({WebClient.class, Mono.class})
    static class WithWebClient {

        @Bean
        DistributedSupervisorCustomizer supervisorWebClientForms(ObjectProvider<WebClient.Builder> clients) {
            return builder -> builder.exceptionForm(new WebClientRequestForm())
                    .exceptionForm(new WebClientResponseForm(() -> clients.getIfUnique(WebClient::builder)));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(HandlerExceptionResolver.class)
    static class OnServlets {

        @Bean
        ServletProblems supervisorProblems() {
            return new ServletProblems();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class OnWebFlux {

        @Bean
        ReactiveProblems supervisorProblems() {
            return new ReactiveProblems();
        }
    }
}
