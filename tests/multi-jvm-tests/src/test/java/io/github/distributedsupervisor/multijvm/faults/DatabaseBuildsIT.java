package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.faults.LedgerReplicas.patiently;
import static io.github.distributedsupervisor.multijvm.faults.OutletBuild.BLUE;
import static io.github.distributedsupervisor.multijvm.faults.OutletBuild.GREEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.outlet.Customers;
import io.github.distributedsupervisor.multijvm.outlet.Journal;
import io.github.distributedsupervisor.multijvm.outlet.Prices;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/**
 * Two builds of an application take turns under load, without a setting. Each step begins where the last one has ended, because a
 * process is expensive. The replicas write all that they do into a journal.
 */
class DatabaseBuildsIT {

    private static final int BLUE_1 = 0;
    private static final int BLUE_2 = 1;
    private static final int GREEN_1 = 2;
    private static final int GREEN_2 = 3;
    private static final int ROLLED_BACK = 4;
    private static final int NEXT = 5;

    private static final Map<Integer, Integer> TO_BLUE = Map.of(BLUE_1, 50, BLUE_2, 50);

    /** Longer than the residency of a child, and than the time after which a build counts as idle. */
    private static final int LONG_ENOUGH = 15;

    /** A failed check lets the later steps run, so that one run shows all counts. */
    private final SoftAssertions softly = new SoftAssertions();

    private FaultDatabase database;
    private OutletReplicas replicas;

    /** The last row of the journal before the current step. */
    private long stepBegin;

    @Test
    void noDeploymentFailsACallOrLosesAValue() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(NEXT + 1);
                FaultDatabase empty = FaultDatabase.in(network);
                OutletReplicas nodes =
                        new OutletReplicas(network, empty, FaultCluster.emptyDirectory("database-builds"))) {
            database = empty;
            replicas = nodes;
            database.execute(Journal.SCHEMA);

            startTwoReplicas();
            addAnIdleBuild();
            sendATenthToTheCanary();
            switchTo(GREEN, Map.of(GREEN_1, 100));
            switchTo(BLUE, TO_BLUE);
            update();
            rollBack();
            deployAgain();

            replicas.route(Map.of());
            checkEachOrder();
            checkStates(NEXT, GREEN);
        } catch (RuntimeException | AssertionError e) {
            softly.fail("a step has not ended: " + e, e);
        }
        softly.assertAll();
    }

    private void startTwoReplicas() throws Exception {
        replicas.beginWarmUp(BLUE_1, BLUE);
        replicas.endWarmUp(BLUE_1);
        replicas.route(Map.of(BLUE_1, 100));
        awaitAllOn(BLUE);

        startSlowly(BLUE_2, BLUE);
        replicas.route(TO_BLUE);
        awaitSeconds(LONG_ENOUGH);
        softly.assertThat(inStep("select distinct node", "kind = 'line'"))
                .as("replicas of one build share the baskets")
                .hasSize(2);
        endStep("a second replica", 1);
    }

    private void addAnIdleBuild() throws Exception {
        replicas.beginWarmUp(GREEN_1, GREEN);
        replicas.endWarmUp(GREEN_1);
        awaitSeconds(LONG_ENOUGH);
        softly.assertThat(inStep("select kind, child", "colour = 'green' and kind not like 'warm%'"))
                .as("the work of an idle build")
                .isEmpty();
        endStep("an idle build", 0);
    }

    private void sendATenthToTheCanary() throws Exception {
        replicas.route(Map.of(BLUE_1, 45, BLUE_2, 45, GREEN_1, 10));
        awaitSeconds(2 * LONG_ENOUGH);
        softly.assertThat(inStep(
                        "select request",
                        "kind = 'line' and colour = 'green' and request not like '" + GREEN_1 + "-%'"))
                .as("requests to blue that have run the canary's code")
                .isEmpty();
        softly.assertThat(inStep("select distinct colour", "kind = 'line' and child like 'new-" + GREEN_1 + "-%'"))
                .as("the baskets that only the canary calls")
                .containsExactly("green");
        softly.assertThat(inStep("select distinct colour", "kind in ('report', 'feed')"))
                .as("the job and the worker beside a canary")
                .containsExactly("blue");
        endStep("a canary", 0);
    }

    private void switchTo(OutletBuild build, Map<Integer, Integer> shares) throws Exception {
        replicas.route(shares);
        awaitFiveSecondsOn(build, "'line', 'mail'");
        awaitSeconds(LONG_ENOUGH);
        endStep("the switch to " + build.colour(), 1);
    }

    /** As in a Deployment, an old replica stops when a new one is ready. */
    private void update() throws Exception {
        replicas.stop(BLUE_1, Map.of(BLUE_2, 50, GREEN_1, 50));
        startSlowly(GREEN_2, GREEN);
        replicas.stop(BLUE_2, Map.of(GREEN_1, 50, GREEN_2, 50));
        awaitAllOn(GREEN);
        awaitSeconds(LONG_ENOUGH);
        endStep("a rolling update", 2);
    }

    private void rollBack() throws Exception {
        startSlowly(ROLLED_BACK, BLUE);
        replicas.stop(GREEN_1, Map.of(GREEN_2, 50, ROLLED_BACK, 50));
        replicas.stop(GREEN_2, Map.of(ROLLED_BACK, 100));
        awaitAllOn(BLUE);
        replicas.route(Map.of());
        checkStates(ROLLED_BACK, BLUE);
        replicas.route(Map.of(ROLLED_BACK, 100));
        endStep("a rollback", 2);
    }

    private void deployAgain() throws Exception {
        replicas.beginWarmUp(NEXT, GREEN);
        replicas.endWarmUp(NEXT);
        replicas.stop(ROLLED_BACK, Map.of(NEXT, 100));
        awaitAllOn(GREEN);
        endStep("the next deployment", 1);
    }

    private void startSlowly(int index, OutletBuild build) throws Exception {
        replicas.beginWarmUp(index, build);
        awaitSeconds(LONG_ENOUGH);
        softly.assertThat(inStep("select kind, child", "kind <> 'warm-up' and node = " + index))
                .as("the work of node %d during its warm-up", index)
                .isEmpty();
        replicas.endWarmUp(index);
    }

    /** Lets the requests of this many seconds be answered, which takes longer on a busy machine. */
    private void awaitSeconds(int seconds) throws IOException, InterruptedException {
        String answers = "select count(*) from journal where kind = 'answer'";
        long goal = database.number(answers) + (long) seconds * Customers.PER_SECOND;
        slowly("the requests of " + seconds + " seconds").until(() -> database.number(answers) >= goal);
    }

    private void awaitAllOn(OutletBuild build) {
        awaitFiveSecondsOn(build, "'line', 'mail', 'report', 'feed'");
    }

    /** Waits until each of these kinds of work goes on in this build, and none has been done in the other for five seconds. */
    private void awaitFiveSecondsOn(OutletBuild build, String kinds) {
        String recent = "id > (select id from journal where kind = 'answer' and id > " + stepBegin
                + " order by id desc offset " + 5 * Customers.PER_SECOND + " limit 1)";
        slowly(kinds + " on " + build.colour())
                .untilAsserted(() -> assertThat(
                                inStep("select distinct kind, colour", recent + " and kind in (" + kinds + ")"))
                        .hasSize(kinds.split(",", -1).length)
                        .allMatch(row -> row.endsWith("|" + build.colour())));
    }

    private static ConditionFactory slowly(String what) {
        return patiently(what).atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    private List<String> inStep(String select, String condition) throws IOException, InterruptedException {
        return database.query(select + " from journal where id > " + stepBegin + " and " + condition);
    }

    /** Each start of a child after its first one counts as a move. */
    private void endStep(String step, int mostMoves) throws IOException, InterruptedException {
        long stepEnd = database.number("select max(id) from journal");
        Map<String, Integer> moves = new TreeMap<>();
        for (String row : database.query("select child, count(*) filter (where id > " + stepBegin + " and id > first)"
                + " from (select child, id, min(id) over (partition by child) first from journal"
                + " where kind = 'start' and id <= " + stepEnd + ") starts group by child")) {
            String[] columns = row.split("\\|", -1);
            moves.put(columns[0], Integer.valueOf(columns[1]));
        }
        Map<Boolean, Map<String, Integer>> isBasket = moves.entrySet().stream()
                .collect(Collectors.partitioningBy(
                        each -> each.getKey().startsWith("basket:"),
                        Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        System.out.printf(
                "SCENARIO database-builds, %s: %s requests; baskets by their moves %s; moves of the others %s%n",
                step,
                inStep("select count(*)", "kind = 'answer'").get(0),
                isBasket.get(true).values().stream()
                        .collect(Collectors.groupingBy(count -> count, TreeMap::new, Collectors.counting())),
                new TreeMap<>(isBasket.get(false)));
        moves.values().removeIf(count -> count <= mostMoves);
        softly.assertThat(moves)
                .as("children with more than %d moves in %s", mostMoves, step)
                .isEmpty();
        softly.assertThat(inStep("select request, detail", "kind = 'failure'"))
                .as("failed requests in %s", step)
                .isEmpty();
        stepBegin = stepEnd;
    }

    private void checkEachOrder() throws IOException, InterruptedException {
        slowly("the last mails").until(() -> database.number("select count(*) from supervised_message") == 0);
        softly.assertThat(database.query(
                        "select request, string_agg(kind, ' ' order by kind) from journal where request <> ''"
                                + " group by request having string_agg(kind, ' ' order by kind) <> 'answer line mail'"))
                .as("requests without exactly one answer, line and mail")
                .isEmpty();
        // the first replica has no other that could run its job and its worker meanwhile
        softly.assertThat(database.query("select kind, node, request from journal"
                        + " where kind in ('line', 'mail', 'report', 'feed') and detail <> '" + Prices.DISCOUNTED + "'"
                        + " and id > (select min(id) from journal where kind = 'answer')"))
                .as("work at a wrong price")
                .isEmpty();
    }

    /** Asks each basket, and compares its state with its lines. Each line that green has written has raised the bonus. */
    private void checkStates(int index, OutletBuild build) throws IOException, InterruptedException {
        long bonuses = 0;
        for (String row : database.query("select child, count(*), count(*) filter (where colour = 'green')"
                + " from journal where kind = 'line' group by child")) {
            String[] columns = row.split("\\|", -1);
            long orders = Long.parseLong(columns[1]);
            long bonus = build == GREEN ? Long.parseLong(columns[2]) : 0;
            bonuses += Long.parseLong(columns[2]);
            softly.assertThat(replicas.ask(index, "totals " + columns[0]))
                    .as("the basket %s on %s", columns[0], build.colour())
                    .isEqualTo(Map.of("orders", orders, "ofItems", orders, "bonus", bonus, "bonusOfItems", bonus));
        }
        assertThat(bonuses).as("the values of the new field").isGreaterThan(Customers.REGULARS);
    }
}
