package io.github.distributedsupervisor.boot.pages.gateway;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.Watch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;

/** The examples of docs/workers/registrations.md. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Gateway {

    interface Charger {
        boolean startCharging(int kilowatts);

        Flux<Integer> readings();
    }

    static final class ChargerSocket implements Charger {
        final List<Integer> started = new CopyOnWriteArrayList<>();
        volatile boolean open = true;

        @Override
        public boolean startCharging(int kilowatts) {
            if (kilowatts < 0) {
                throw new IllegalArgumentException("negative power");
            }
            return started.add(kilowatts);
        }

        @Override
        public Flux<Integer> readings() {
            return Flux.fromIterable(started);
        }

        void disconnect() {
            open = false;
        }
    }

    @Component
    record Connections(DistributedSupervisor supervisor) {
        Registration opened(String id, ChargerSocket socket) {
            return supervisor.register("charger:" + id, Charger.class, socket).onReplaced(socket::disconnect);
        }
    }

    @RestController
    record ChargerController(DistributedSupervisor supervisor) {
        @PostMapping("/chargers/{id}/start")
        boolean start(@PathVariable String id) {
            return supervisor.child("charger:" + id, Charger.class).startCharging(11);
        }
    }

    @Component
    static class OnlineChargers implements AutoCloseable {
        final Set<String> online = ConcurrentHashMap.newKeySet();
        private final Watch watch;

        OnlineChargers(DistributedSupervisor supervisor) {
            watch = supervisor.watchPrefix("charger:", change -> {
                if (change.isPresent()) {
                    online.add(change.name());
                } else {
                    online.remove(change.name());
                }
            });
        }

        @Override
        public void close() {
            watch.close();
        }
    }

    interface Site {
        int online();
    }

    @SupervisedChild("site")
    static class SiteChild implements Site, Child {
        private final Set<String> online = new HashSet<>();

        @Override
        public void onStart(ChildContext context) {
            context.watchPrefix("charger:" + context.id() + "/", this::changed);
        }

        private void changed(PresenceChange change) {
            if (change.isPresent()) {
                online.add(change.name());
            } else {
                online.remove(change.name());
            }
        }

        @Override
        public int online() {
            return online.size();
        }
    }

    @Bean
    @Scope("prototype")
    SiteChild site() {
        return new SiteChild();
    }

    @SupervisedEntity("invoice")
    static class InvoiceEntity extends EntityChild<Integer> implements Site {
        InvoiceEntity() {
            super(0);
        }

        @Override
        public int online() {
            context().watchPrefix("charger:", change -> {});
            return 0;
        }
    }

    @Bean
    @Scope("prototype")
    InvoiceEntity invoice() {
        return new InvoiceEntity();
    }
}
