package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.UncallableException;
import java.util.Set;

/** Decides which exceptions of a child are answers and which are crashes. */
final class Crashes {

    private final ChildObject child;
    private final Set<String> ofAllTypes;
    private final FailedCommits commits;
    private volatile Set<String> ofSpec;

    Crashes(InstanceParts parts, FailedCommits commits) {
        this.child = parts.child();
        this.ofAllTypes = parts.services().calls().answers();
        this.ofSpec = child.maker.answers();
        this.commits = commits;
    }

    /** Replaces the exceptions that the spec lists as answers. Can be called on any thread. */
    void follow(Set<String> answers) {
        ofSpec = answers;
    }

    boolean isCrash(Throwable e) {
        return e instanceof Error
                || (e instanceof RuntimeException
                        && !(e instanceof RetryLaterException
                                || e instanceof UncallableException
                                || commits.cameAfterCommit(e)
                                || isListed(e)));
    }

    /** Whether the application has named this exception as an answer. */
    boolean isListed(Throwable e) {
        return e instanceof ChildReplyException
                || (e instanceof Exception && child.traits().isAnswer(e, ofSpec, ofAllTypes));
    }
}
