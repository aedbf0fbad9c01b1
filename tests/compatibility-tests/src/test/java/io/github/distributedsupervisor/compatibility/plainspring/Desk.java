package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.RequestKey;

/** Each method runs the {@link Script} with the given id. */
interface Desk {

    /** An answer exception. */
    class Refused extends RuntimeException {
        Refused(Throwable cause) {
            super("refused", cause);
        }
    }

    Object runWithJpa(@RequestKey String script) throws Exception, Refused;

    Object runWithJdbc(@RequestKey String script) throws Exception, Refused;

    Object runAndEnd(@RequestKey String script) throws Exception;

    Object runWithinASecond(String script) throws Exception;

    Object runRepeatably(String script) throws Exception;

    Object runWithoutKey(String script) throws Exception;

    void runMessage(String script) throws Exception;

    void runWithoutTransaction(String script) throws Exception;

    /** How many runs the state has. */
    int count();
}
