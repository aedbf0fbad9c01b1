package io.github.distributedsupervisor.test;

/** Notices tests that use one context at the same time, and so would erase the children of each other. Any thread. */
final class RunningTests {

    private int running;

    synchronized void begin(String test) {
        if (running > 0) {
            throw new IllegalStateException(
                    "the test " + test + " runs in parallel with another one of its context, and each would"
                            + " erase the children of the other. Put @AutoConfigureTestSupervisor on the test classes"
                            + " themselves, so that JUnit Jupiter runs them in sequence, or turn parallel execution off");
        }
        running++;
    }

    synchronized void end() {
        running--;
    }
}
