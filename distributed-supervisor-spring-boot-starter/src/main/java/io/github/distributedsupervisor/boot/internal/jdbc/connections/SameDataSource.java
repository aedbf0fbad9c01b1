package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import javax.sql.DataSource;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** A wrapper that Spring's transactions take for the same data source as its target. */
public abstract class SameDataSource extends DelegatingDataSource implements InfrastructureProxy {

    protected SameDataSource(DataSource target) {
        super(target);
    }

    @Override
    public Object getWrappedObject() {
        DataSource target = obtainTargetDataSource();
        return target instanceof InfrastructureProxy proxy ? proxy.getWrappedObject() : target;
    }
}
