package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.test.internal.caller.CallerState;
import java.util.function.Consumer;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.transaction.TransactionalTestExecutionListener;
import org.springframework.util.ClassUtils;

/** Tells a {@link TestSupervisor} of the test's transaction, and resets it before that transaction ends. */
final class TestSupervisorListener extends AbstractTestExecutionListener {

    @Override
    public int getOrder() {
        return TransactionalTestExecutionListener.ORDER + 1;
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        atEnd(test, Scope.EXEMPTION, CallerState.create().exemptTest()); // also with a real node
        ifUsed(test, supervisors -> {
            Runnable back = supervisors.mark();
            supervisors.caller.testBegins();
            atEnd(test, Scope.TRANSACTION, () -> {
                supervisors.caller.testEnds();
                back.run();
            });
        });
    }

    /** Stops the children before Spring resets the mocks that they use. */
    static final class After extends AbstractTestExecutionListener {

        @Override
        public void afterTestMethod(TestContext test) {
            end(test, Scope.TRANSACTION);
        }
    }

    /** Takes back what {@code @BeforeTransaction} has done after its test, and {@code @BeforeAll} after its class. */
    static final class Around extends AbstractTestExecutionListener {

        @Override
        public int getOrder() {
            return TransactionalTestExecutionListener.ORDER - 1;
        }

        @Override
        public void beforeTestClass(TestContext test) {
            if (ClassUtils.isInnerClass(test.getTestClass())) {
                ifUsed(test, supervisors -> atEnd(test, Scope.CLASS, supervisors.mark()));
            }
        }

        @Override
        public void beforeTestMethod(TestContext test) {
            ifUsed(test, supervisors -> {
                supervisors.tests.begin(ClassUtils.getQualifiedMethodName(test.getTestMethod()));
                atEnd(test, Scope.RUN, supervisors.tests::end);
            });
            ifUsed(test, supervisors -> atEnd(test, Scope.METHOD, supervisors.mark()));
        }

        @Override
        public void afterTestMethod(TestContext test) {
            end(test, Scope.EXEMPTION);
            try {
                end(test, Scope.METHOD);
            } finally {
                end(test, Scope.RUN);
            }
        }

        @Override
        public void afterTestClass(TestContext test) {
            ifUsed(test, LocalSupervisors::reset);
            end(test, Scope.CLASS);
        }
    }

    private enum Scope {
        CLASS,
        RUN,
        METHOD,
        TRANSACTION,
        EXEMPTION;

        String attribute() {
            return Scope.class.getName() + "." + name();
        }
    }

    private static void atEnd(TestContext test, Scope scope, Runnable action) {
        test.setAttribute(scope.attribute(), action);
    }

    /** Runs the action of a scope. Spring also reports the end of one that has failed to begin. */
    private static void end(TestContext test, Scope scope) {
        if (test.removeAttribute(scope.attribute()) instanceof Runnable action) {
            action.run();
        }
    }

    private static void ifUsed(TestContext test, Consumer<LocalSupervisors> action) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext().getBeanProvider(LocalSupervisors.class).ifAvailable(action);
        }
    }
}
