package io.github.distributedsupervisor.test;

import java.util.function.Consumer;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.transaction.TransactionalTestExecutionListener;

/** Tells a {@link TestSupervisor} of the test's transaction, and resets it before that transaction ends. */
final class TestSupervisorListener extends AbstractTestExecutionListener {

    @Override
    public int getOrder() {
        return TransactionalTestExecutionListener.ORDER + 1;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        ifUsed(test, supervisors -> {
            supervisors.reset(); // what the start of the application has done would exist only in the first test
            supervisors.caller.testBegins();
        });
    }

    /** Stops the children before Spring resets the mocks that they use. */
    static final class After extends AbstractTestExecutionListener {

        @Override
        public void afterTestMethod(TestContext test) {
            ifUsed(test, supervisors -> {
                supervisors.caller.testEnds();
                supervisors.reset();
            });
        }
    }

    private static void ifUsed(TestContext test, Consumer<LocalSupervisors> action) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext().getBeanProvider(LocalSupervisors.class).ifAvailable(action);
        }
    }
}
