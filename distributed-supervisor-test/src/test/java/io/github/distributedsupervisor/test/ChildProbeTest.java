package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildStartException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Clock;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

@ChildTest
class ChildProbeTest {

    static class NeedsABean implements Child {
        NeedsABean(Clock clock, int seats) {}
    }

    @Test
    void constructorWithABeanNamesTheFactory(ChildProbe<NeedsABean> child) {
        assertThatThrownBy(() -> child.start(50))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("(java.time.Clock,int)")
                .hasMessageContaining("ChildProbe.of(NeedsABean.class, arguments -> new NeedsABean(...))");
    }

    static class Reader implements Callable<String>, Child {
        @Override
        public String call() throws IOException {
            throw new FileNotFoundException("prices.csv");
        }
    }

    @Test
    void declaredExceptionArrivesAsInACluster(ChildProbe<Reader> child) {
        child.start();

        assertThatThrownBy(child.as(Callable.class)::call)
                .isExactlyInstanceOf(FileNotFoundException.class)
                .hasMessage("prices.csv");
    }
}
