package io.github.distributedsupervisor.boot.internal;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

/** Lengthens default time limits in a JVM that was started under a debugger, so that a method can stand at a breakpoint. */
public final class Debugger {

    private static final Duration BREAKPOINT = Duration.ofMinutes(10);
    private static final List<String> AGENTS = List.of("-agentlib:jdwp=", "-Xrunjdwp:");
    private static final boolean ATTACHED =
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(Debugger::attachesOne);

    private Debugger() {}

    /** Returns a default time limit, or a longer one under a debugger. */
    public static Duration allowFor(Duration usual) {
        return ATTACHED && usual.compareTo(BREAKPOINT) < 0 ? BREAKPOINT : usual;
    }

    /**
     * Whether a JVM with this argument runs only once it has a debugger. One that merely keeps a port open for a debugger,
     * or calls for one after an exception, may be in production.
     */
    static boolean attachesOne(String argument) {
        return AGENTS.stream().filter(argument::startsWith).anyMatch(agent -> {
            List<String> options = List.of(argument.substring(agent.length()).split(","));
            boolean onlyListens = options.contains("server=y") && options.contains("suspend=n");
            boolean startsLater =
                    options.contains("onuncaught=y") || options.stream().anyMatch(each -> each.startsWith("onthrow="));
            return !onlyListens && !startsLater && !options.contains("onjcmd=y");
        });
    }
}
