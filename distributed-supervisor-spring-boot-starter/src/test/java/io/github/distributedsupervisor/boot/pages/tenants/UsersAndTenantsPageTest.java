package io.github.distributedsupervisor.boot.pages.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/** Runs the examples of the guide's page on users and tenants. */
@AutoConfigureTestSupervisor
@SpringBootTest(
        classes = UsersAndTenantsPageTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = "distributed-supervisor.tenant-key="
                + "io.github.distributedsupervisor.boot.pages.tenants.UsersAndTenantsPageTest.TenantContext.CURRENT")
class UsersAndTenantsPageTest {

    static final class TenantContext {
        private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

        private TenantContext() {}

        static void set(String tenant) {
            CURRENT.set(tenant);
        }

        static void clear() {
            CURRENT.remove();
        }
    }

    interface Cart {
        void add(String item);
    }

    @SupervisedEntity("cart")
    static class CartEntity extends EntityChild<String> implements Cart {
        CartEntity() {
            super("");
        }

        @Override
        public void add(String item) {
            setState(state() + item + " by " + author() + " of " + TenantContext.CURRENT.get());
        }

        String author() {
            return SecurityContextHolder.getContext().getAuthentication() instanceof JwtAuthenticationToken jwt
                    ? jwt.getToken().getSubject()
                    : "system";
        }
    }

    @EnableAutoConfiguration
    static class Application {}

    @Autowired
    DistributedSupervisor supervisor;

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    private void addForEach(List<String> tenants) {
        for (String tenant : tenants) {
            TenantContext.set(tenant);
            try {
                supervisor.entity(Cart.class, "42").add("tea");
            } finally {
                TenantContext.clear();
            }
        }
    }

    private Object stateOf(String name) {
        return supervisor.operations().state(name).orElseThrow().value();
    }

    @Test
    void eachTenantHasItsCartWhichSeesTheUser() {
        addForEach(List.of("globex"));
        Jwt token =
                Jwt.withTokenValue("token").header("alg", "none").subject("ann").build();
        SecurityContextHolder.getContext().setAuthentication(new JwtAuthenticationToken(token, List.of()));
        addForEach(List.of("acme"));

        assertThat(stateOf("cart:~(acme)42")).isEqualTo("tea by ann of acme");
        assertThat(stateOf(EntityName.ofTenant("globex", "cart:42"))).isEqualTo("tea by system of globex");
        assertThatThrownBy(() -> supervisor.entity(Cart.class, "42").add("tea"))
                .isInstanceOf(OtherTenantException.class);
    }
}
