package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.benchmarks.Deposits.Account;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.slf4j.MDC;
import org.springframework.context.annotation.Profile;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;

/** A process of {@link ProtectionBenchmark}. Each of its callers has a user, a locale and two entries in the MDC. */
final class ProtectionNode {

    private static final String PROFILE = "protection";
    private static final byte[] SMALL = new byte[10];
    private static final byte[] LARGE = new byte[100_000];

    private final DistributedSupervisor supervisor;
    private final double startSeconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;

    enum Kind {
        SUPERVISOR
    }

    /** Each load takes the number of its callers, and answers with its throughput. */
    enum Command {
        AWAIT_NODES,
        START,
        WORKER,
        LARGE,
        ENTITY
    }

    private ProtectionNode(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        ProtectionNode node = new ProtectionNode(
                Deposits.start(Deposits.Application.class, PROFILE).getBean(DistributedSupervisor.class));
        MeasuredNode.serve((command, number) -> new double[] {node.run(Command.valueOf(command), number)});
    }

    private double run(Command command, int number) {
        return switch (command) {
            case AWAIT_NODES -> {
                Rounds.until(() -> supervisor.nodes().size() == number);
                yield number;
            }
            case START -> startSeconds;
            case WORKER -> calls("sink", number, sink -> sink.take(SMALL));
            case LARGE -> calls("sink", number, sink -> sink.take(LARGE));
            case ENTITY -> calls("total", number, sink -> sink.take(SMALL));
        };
    }

    private double calls(String type, int callers, ToLongFunction<Sink> call) {
        List<Account> remote = IntStream.iterate(0, id -> id + 1)
                .mapToObj(Integer::toString)
                .filter(id -> isRemote(type, id))
                .limit(callers)
                .map(id -> supervisor.entity(type, id, Sink.class))
                .<Account>map(sink -> amount -> {
                    logIn();
                    return call.applyAsLong(sink);
                })
                .toList();
        return Deposits.perSecond(callers, remote);
    }

    private boolean isRemote(String type, String id) {
        supervisor.entity(type, id, Sink.class).take(SMALL);
        return !supervisor.localChildren().containsKey(type + ":" + id);
    }

    private static void logIn() {
        if (MDC.get("traceId") == null) {
            MDC.put("traceId", UUID.randomUUID().toString());
            MDC.put("path", "/carts/42");
            LocaleContextHolder.setLocale(Locale.GERMANY);
            SecurityContextHolder.getContext()
                    .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(
                            "customer", null, AuthorityUtils.createAuthorityList("ROLE_USER", "SCOPE_orders")));
        }
    }

    interface Sink {
        long take(byte[] bytes);
    }

    @Profile(PROFILE)
    @SupervisedChild(value = "sink", onDemand = true)
    static class SinkChild implements Sink, Child {
        @Override
        public long take(byte[] bytes) {
            return bytes.length;
        }
    }

    record Total(long bytes) {}

    @Profile(PROFILE)
    @SupervisedEntity("total")
    static class TotalChild extends EntityChild<Total> implements Sink {

        TotalChild() {
            super(new Total(0));
        }

        @Override
        public long take(byte[] bytes) {
            setState(new Total(state().bytes() + bytes.length));
            return state().bytes();
        }
    }
}
