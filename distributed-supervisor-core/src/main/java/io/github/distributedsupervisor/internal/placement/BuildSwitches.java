package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs when another build of the application takes the lead. For one thread. */
final class BuildSwitches {

    private static final Logger LOG = LogText.logger(BuildSwitches.class);

    private @Nullable String leading;

    void see(Builds builds, Set<String> readyNodes) {
        String now = builds.leadingAmong(readyNodes);
        if (now == null || now.equals(leading)) {
            return;
        }
        if (leading != null) {
            LOG.info(
                    "{} has taken the lead from {}, because {}. It now gets the work that no caller asks for, such as reminders",
                    describe(now),
                    describe(leading),
                    readyNodes.stream().map(builds::of).anyMatch(leading::equals)
                            ? "of its traffic or age"
                            : "no ready node has that one any more");
        }
        leading = now;
    }

    private static String describe(String build) {
        return build.equals(Builds.UNNAMED) ? "a build without a name" : "the build '" + build + "'";
    }
}
