package io.github.distributedsupervisor.test.transactions;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import java.io.IOException;

/** Each method but the last adds 1, and then returns the sum or throws its argument. */
interface Wallet {

    /** What a method throws. */
    enum Thrown {
        NOTHING,
        ANSWER,
        CHECKED,
        CONFLICT_ONCE,
        CAST_TO_ITSELF
    }

    class Refused extends RuntimeException {}

    int add(Thrown thrown) throws IOException, Refused;

    int addKeyed(@RequestKey String key, Thrown thrown) throws IOException, Refused;

    @Once
    int addOnce();

    int addAndEnd(@RequestKey String key);

    int addWithRules(Thrown thrown) throws IOException, Refused;

    int addWithJakartaRules(Thrown thrown) throws IOException, Refused;

    int addReadOnly(Thrown thrown) throws IOException, Refused;

    int sum() throws Refused;
}
