package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptor;
import com.hazelcast.spi.impl.servicemanager.ServiceDescriptorProvider;

/**
 * Registers the {@link MessagingService} in each member of this JVM, including those that the application creates.
 * Hazelcast finds this class through {@code META-INF/services}.
 */
public final class MessagingServiceProvider implements ServiceDescriptorProvider, ServiceDescriptor {

    @Override
    public ServiceDescriptor[] createServiceDescriptors() {
        return new ServiceDescriptor[] {this};
    }

    @Override
    public String getServiceName() {
        return MessagingService.NAME;
    }

    @Override
    public Object getService(NodeEngine nodeEngine) {
        MessagingService service = new MessagingService(Farewells.watch(nodeEngine));
        SplitSearch.start(nodeEngine, service::isOnActiveSide);
        LostMigrations.watch(nodeEngine);
        return service;
    }
}
