package io.github.distributedsupervisor.boot.programs;

import java.util.List;
import java.util.Map;

/** Carries out programs, several at a time, each on a child of its own. */
interface Runner {

    /**
     * Returns what was seen after each step, up to the first with {@link Aspect#TROUBLE}. A costly aspect may be missing where a
     * step has nothing to do with it, but the last step shows all that is saved.
     */
    List<Map<Aspect, Object>> run(Program program);

    /** The same for each of two tenants. */
    Map<String, List<Map<Aspect, Object>>> run(Pair pair);

    /** Whether its application has {@link Tenants}, and so runs pairs. */
    boolean hasTenants();

    /** Whether it can run healthy work beside a lasting ending. */
    default boolean hasBystanders() {
        return false;
    }
}
