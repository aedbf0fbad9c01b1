package io.github.distributedsupervisor.boot.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application without settings is started under a debugger, as by an IDE. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresDebuggerIT {

    @TempDir
    Path folder;

    static final class Debugged {
        public static void main(String[] arguments) {
            try (ConfigurableApplicationContext shop = SpringApplication.run(Shop.class, arguments)) {
                JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
                jdbc.execute("create table stock as select 100 amount");
                try {
                    shop.getBean(DistributedSupervisor.class)
                            .entity(Shop.Order.class, "1")
                            .ship();
                    System.out.println("stock " + jdbc.queryForObject("select amount from stock", Integer.class)
                            + ", sent " + shop.getBean(Shop.Sender.class).sent);
                } finally {
                    jdbc.execute("drop table stock");
                }
            }
        }
    }

    @ParameterizedTest(name = "suspend policy {0} for {1} s")
    @CsvSource({EventRequest.SUSPEND_ALL + ", 60", EventRequest.SUSPEND_EVENT_THREAD + ", 30"})
    @Timeout(300)
    void aTurnContinuesAfterABreakpoint(int policy, int seconds) throws Exception {
        ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> socket = connector.defaultArguments();
        socket.get("localAddress").setValue("127.0.0.1");
        socket.get("timeout").setValue("60000");
        Path log = folder.resolve("log");
        Process application = start(connector.startListening(socket), log);
        try {
            VirtualMachine debugged = connector.accept(socket);
            EventSet breakpoint = runToBreakpoint(debugged, policy);
            await().during(Duration.ofSeconds(seconds))
                    .atMost(Duration.ofSeconds(seconds + 30))
                    .until(application::isAlive);
            debugged.eventRequestManager().deleteAllBreakpoints();
            breakpoint.resume();

            assertThat(application.waitFor(90, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(log)).contains("stock 99, sent [1]");
        } finally {
            application.destroyForcibly();
            connector.stopListening(socket);
        }
    }

    private static Process start(String debugger, Path log) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-agentlib:jdwp=transport=dt_socket,server=n,suspend=y,address=" + debugger,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Debugged.class.getName(),
                        "--spring.main.web-application-type=none",
                        "--spring.datasource.url=" + System.getProperty("postgresql.url"),
                        "--spring.datasource.username=postgres",
                        "--distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "--distributed-supervisor.cluster.interface=127.0.0.1",
                        "--distributed-supervisor.store.initialize-schema=always")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private static EventSet runToBreakpoint(VirtualMachine debugged, int policy) throws InterruptedException {
        ClassPrepareRequest loading = debugged.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(Shop.Sender.class.getName());
        loading.enable();
        while (true) {
            EventSet events = debugged.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof BreakpointEvent) {
                    return events;
                }
                if (event instanceof ClassPrepareEvent loaded) {
                    BreakpointRequest request = debugged.eventRequestManager()
                            .createBreakpointRequest(loaded.referenceType()
                                    .methodsByName("send")
                                    .get(0)
                                    .location());
                    request.setSuspendPolicy(policy);
                    request.enable();
                }
            }
            events.resume();
        }
    }
}
