package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;

/** Keeps the bytes that it is sent. The message "checkpoint" saves them, and "size" counts them. */
@SupervisedChild("keeper")
@Durable(false)
public class Keeper implements Child, Stateful<byte[]> {

    private byte[] kept = {};
    private ChildContext context;

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public Object onCall(Object message) {
        if (message instanceof byte[] bytes) {
            kept = bytes;
        }
        return message.equals("checkpoint") ? (Object) context.checkpoint().isStored() : (Object) kept.length;
    }

    @Override
    public byte[] captureState() {
        return kept;
    }

    @Override
    public void restoreState(byte[] state) {
        kept = state;
    }

    /** An application with this type of child. */
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        SupervisorHazelcastAutoConfiguration.class,
        HazelcastAutoConfiguration.class,
        SupervisorStoreAutoConfiguration.class,
        SupervisorAutoConfiguration.class
    })
    static class Application {

        @Bean
        @Scope("prototype")
        Keeper keeper() {
            return new Keeper();
        }
    }
}
