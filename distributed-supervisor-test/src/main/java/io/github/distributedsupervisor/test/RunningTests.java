package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.support.LogText;
import org.slf4j.Logger;

/** Notices tests that use one context at the same time, and so would erase the children of each other. Any thread. */
final class RunningTests {

    private static final Logger LOG = LogText.logger(RunningTests.class);

    private final boolean refuses;
    private int running;
    private boolean warned;

    RunningTests(boolean refuses) {
        this.refuses = refuses;
    }

    synchronized void begin(String test) {
        if (running > 0 && !warned) {
            String problem = "the test " + test + " runs in parallel with another one of its context, and each would"
                    + " erase the children of the other. Put @AutoConfigureTestSupervisor on the test classes"
                    + " themselves, so that JUnit Jupiter runs them in sequence, or turn parallel execution off";
            if (refuses) {
                throw new IllegalStateException(problem);
            }
            warned = true;
            LOG.warn(problem);
        }
        running++;
    }

    synchronized void end() {
        running--;
    }
}
