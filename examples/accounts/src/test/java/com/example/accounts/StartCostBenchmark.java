package com.example.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/**
 * What the library adds to the start of this application, in new JVMs. docs/reference/performance.md has the command.
 */
class StartCostBenchmark {

    private static final int ROUNDS = 5;
    private static final int IDLE_SECONDS = 30;

    @SpringBootTest(
            properties = {
                "spring.datasource.url=jdbc:h2:mem:cost;QUERY_STATISTICS=TRUE",
                "distributed-supervisor.cluster.port=22950"
            })
    static class Node {}

    @AutoConfigureTestSupervisor
    static class WithoutCluster extends Node {}

    @Import(NoSupervisor.class)
    @TestPropertySource(properties = "distributed-supervisor.enabled=false")
    static class Disabled extends Node {}

    /** A mock would add the start of Mockito. */
    @TestConfiguration
    static class NoSupervisor {
        @Bean
        DistributedSupervisor supervisor() {
            return (DistributedSupervisor) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {DistributedSupervisor.class},
                    (proxy, method, arguments) ->
                            method.getDeclaringClass() == Object.class ? method.invoke(this, arguments) : null);
        }
    }

    private record Cost(double cpuMillis, double millis, int threads, double statements) {}

    @Test
    void measure() throws IOException {
        run(Disabled.class, 0); // warms the file cache
        List<Cost> disabled = new ArrayList<>();
        List<Cost> withoutCluster = new ArrayList<>();
        List<Cost> node = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            disabled.add(run(Disabled.class, 0));
            withoutCluster.add(run(WithoutCluster.class, 0));
            node.add(run(Node.class, 0));
        }
        Cost idle = run(Node.class, IDLE_SECONDS);
        System.out.printf(
                "COST without a cluster: CPU %.2f. A node: CPU %.2f, time %.2f, %d more threads, %.1f idle statements a second%n",
                medianRatio(withoutCluster, disabled, Cost::cpuMillis),
                medianRatio(node, disabled, Cost::cpuMillis),
                medianRatio(node, disabled, Cost::millis),
                idle.threads() - disabled.get(0).threads(),
                idle.statements() / IDLE_SECONDS);
    }

    private static double medianRatio(List<Cost> costs, List<Cost> base, ToDoubleFunction<Cost> figure) {
        return IntStream.range(0, ROUNDS)
                .mapToDouble(i -> figure.applyAsDouble(costs.get(i)) / figure.applyAsDouble(base.get(i)))
                .sorted()
                .toArray()[ROUNDS / 2];
    }

    private static Cost run(Class<?> test, int idleSeconds) throws IOException {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StartCostBenchmark.class.getName(),
                        test.getName(),
                        Integer.toString(idleSeconds))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output).contains("COST");
        Scanner figures = new Scanner(output.substring(output.lastIndexOf("COST") + 4));
        return new Cost(figures.nextInt(), figures.nextInt(), figures.nextInt(), figures.nextInt());
    }

    public static void main(String[] arguments) throws Exception {
        JdbcClient jdbc = new TestContextManager(Class.forName(arguments[0]))
                .getTestContext()
                .getApplicationContext()
                .getBean(JdbcClient.class);
        long cpu =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
        long millis = ManagementFactory.getRuntimeMXBean().getUptime();
        long before = statements(jdbc);
        TimeUnit.SECONDS.sleep(Integer.parseInt(arguments[1]));
        System.out.println("COST " + cpu + " " + millis + " "
                + ManagementFactory.getThreadMXBean().getThreadCount() + " " + (statements(jdbc) - before));
        Runtime.getRuntime().halt(0);
    }

    private static long statements(JdbcClient jdbc) {
        return jdbc.sql(
                        "select coalesce(sum(execution_count), 0) from information_schema.query_statistics where sql_statement ilike ?")
                .param("%supervis%")
                .query(Long.class)
                .single();
    }
}
