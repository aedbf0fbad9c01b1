package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.server.WebFilter;

/** Configures the endpoint, if the application has the actuator and exposes the endpoint. */
@AutoConfiguration(afterName = "io.github.distributedsupervisor.boot.autoconfigure.SupervisorAutoConfiguration")
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(DistributedSupervisor.class)
@ConditionalOnAvailableEndpoint(SupervisorEndpoint.class)
class SupervisorEndpointAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    SupervisorEndpoint supervisorEndpoint(ApplicationContext context) {
        return SupervisorEndpoint.create(context);
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = SupervisorEndpoint.class, exposure = EndpointExposure.WEB)
    SupervisorWebExtension supervisorWebExtension(ApplicationContext context, SupervisorEndpoint endpoint) {
        return new SupervisorWebExtension(Supervisors.of(context), endpoint);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(WebFilter.class)
    static class OnWebFlux {

        /** This filter also applies to a separate management port. */
        @Bean
        WebFilter supervisorEndpointRequests(ApplicationContext context, ObjectProvider<PathMappedEndpoints> paths) {
            return new EndpointRequestFilter(
                    () -> paths.getObject().getPath(EndpointId.of("supervisor")), SupervisorEndpoint.requests(context));
        }
    }
}
