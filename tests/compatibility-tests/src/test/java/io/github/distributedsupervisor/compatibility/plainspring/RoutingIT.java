package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.exception.OtherTenantException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** One {@code DataSource} that leads to a replica, to the schemas of tenants, and to their databases. */
@ExtendWith(OutputCaptureExtension.class)
class RoutingIT {

    private static Database replica;
    private static Database copy;
    private static Office office;
    private static volatile boolean routesByFlag;

    private final Script script = new Script();

    static class Billing {
        static final AtomicInteger RUNS = new AtomicInteger();

        private final JdbcTemplate jdbc;

        Billing(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Scheduled(fixedDelay = 200)
        @OncePerCluster
        @Transactional(Office.JDBC)
        public void bill() throws IOException {
            int run = RUNS.incrementAndGet();
            jdbc.update("insert into note values ('bill', ?)", "run " + run);
            switch (run) {
                case 1 -> throw new IOException("commits");
                case 2 -> throw new IllegalStateException("rolls back");
                case 3 -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                default -> {}
            }
        }
    }

    @Aspect
    @Order(0)
    static class TenantOfJob {
        @Around("execution(* io.github.distributedsupervisor.compatibility.plainspring.RoutingIT.Billing.bill())")
        Object around(ProceedingJoinPoint call) throws Throwable {
            return Tenant.with("acme", call::proceed);
        }
    }

    @BeforeAll
    static void start() {
        Database main = new Database();
        replica = Database.apart();
        replica.sql.execute(
                "create table item (id varchar(99), code varchar(99), tenant varchar(99), version bigint, points int)");
        copy = main.twin();
        new ResourceDatabasePopulator(new ClassPathResource(
                        "io/github/distributedsupervisor/boot/store/schema-" + Database.platform() + ".sql"))
                .execute(copy.sql.getDataSource());
        office = new Office(main, context -> {
            context.registerBean("dataSource", DataSource.class, () -> routing(main));
            context.registerBean("billing", Billing.class);
            context.registerBean(TenantOfJob.class);
            context.registerBean(DistributedSupervisorCustomizer.class, RoutingIT::tenantOfChildren);
        });
    }

    static DistributedSupervisorCustomizer tenantOfChildren() {
        return builder -> builder.deriveContext(
                "tenant", (type, id) -> type.equals("cart") ? id.substring(0, id.indexOf('/')) : null);
    }

    private static DataSource routing(Database main) {
        AbstractRoutingDataSource byTenant = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return routesByFlag && TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                        ? "elsewhere"
                        : Tenant.current();
            }
        };
        byTenant.setTargetDataSources(Map.of(
                "default",
                main.sql.getDataSource(),
                "acme",
                main.inNewSchema("acme"),
                "elsewhere",
                replica.sql.getDataSource(),
                "copy",
                copy.sql.getDataSource()));
        byTenant.afterPropertiesSet();
        LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy(byTenant);
        lazy.setReadOnlyDataSource(replica.sql.getDataSource());
        return lazy;
    }

    @AfterAll
    static void stop() {
        office.close();
        replica.close();
        copy.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onStartSeesTheLastCommitWhileTheReplicaLags(boolean byFlag) {
        routesByFlag = byFlag;
        office.addItem(script.id);
        replica.sql.update("insert into item values (?, '', 'default', 0, 0)", script.id);
        Customer customer = office.supervisor.entity("customer", script.id, Customer.class);

        customer.add(100);
        assertThatThrownBy(() -> customer.add(-1)).isInstanceOf(Desk.Refused.class);

        assertThat(customer.add(1)).isEqualTo(101);
        assertThat(office.context.getBean(Items.class).findById(script.id).orElseThrow().points)
                .as("others still read the replica")
                .isZero();
    }

    @Test
    void callsAndMessagesWorkInTheSchemaOfATenant() throws Throwable {
        script.method = () -> office.note(script, office.send(script, Tenant.current()));

        Tenant.with("acme", () -> office.bean.runWithJpa(script.id));
        Tenant.with("acme", () -> office.child(script).runWithJpa(script.id));
        Tenant.with("acme", () -> office.send(script, "without a transaction"));

        assertThat(office.received(script)).containsExactly("acme", "acme", "without a transaction");
        assertThat(office.database.column("select content from acme.note where subject = ?", script.id))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"elsewhere", "copy"})
    void eachSendInAnotherDatabaseIsRefused(String tenant) throws Exception {
        script.method = () -> office.send(script, Tenant.current());

        for (int i = 0; i < 2; i++) {
            office.bean.runWithJdbc(script.id);
            assertThatThrownBy(() -> Tenant.with(tenant, () -> office.bean.runWithJpa(script.id)))
                    .hasMessageContainingAll("inbox:" + script.id, "another database");
        }

        assertThat(office.received(script)).containsExactly("default", "default");
    }

    @Test
    void aSendWithoutATransactionNeverGoesToAnotherDatabase() throws Throwable {
        script.method = () -> office.note(script, "mail");

        Tenant.with("copy", () -> {
            office.messagesTo(script).runWithoutTransaction(script.id);
            return null;
        });

        office.awaitMessagesTo("desk:" + script.id);
        assertThat(copy.notes(script)).containsExactly("mail");
    }

    @ParameterizedTest
    @ValueSource(strings = {"elsewhere", "copy"})
    void aTurnInAnotherDatabaseIsRefused(String tenant) {
        script.method = () -> office.note(script, "lost");

        assertThatThrownBy(() -> Tenant.with(tenant, () -> office.child(script).runWithJpa(script.id)))
                .hasMessageContaining("another database");

        assertThat(List.of(copy.notes(script), replica.notes(script))).allMatch(List::isEmpty);
        office.assertCommitted(script, 0);
    }

    @Test
    void allCodeOfAChildHasTheTenantOfItsId() throws Throwable {
        Basket basket = office.supervisor.entity("cart", "acme/17", Basket.class);

        assertThatThrownBy(() -> basket.fill("call without a tenant")).isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> Tenant.with("copy", () -> {
                    basket.fill("call of another tenant");
                    return null;
                }))
                .isInstanceOf(OtherTenantException.class);
        Tenant.with("acme", () -> {
            basket.fill("call");
            office.supervisor.messages().to("cart", "acme/17", Basket.class).fill("message");
            return null;
        });

        Office.await()
                .untilAsserted(() -> assertThat(
                                office.database.column("select content from acme.note where subject = 'basket'"))
                        .containsOnly("constructor", "onStart", "call", "message", "timer", "reminder", "onStop"));
        assertThatThrownBy(() ->
                        office.supervisor.entity("cart", "17", Basket.class).fill("call"))
                .hasMessageContaining("'tenant' cannot be derived");
        assertThat(office.database.column("select content from note where subject = 'basket'"))
                .isEmpty();
    }

    @Test
    void aJobHasTheAdviceAndTheRollbackRulesOfABean() {
        Office.await().until(() -> Billing.RUNS.get() > 4);

        assertThat(office.database.column("select content from acme.note where subject = 'bill'"))
                .contains("run 1", "run 4")
                .doesNotContain("run 2", "run 3");
    }

    @Test
    void aWriteOfMyBatisWithoutATransactionIsReported(CapturedOutput log) throws Exception {
        script.method = () -> {
            office.context.getBean(OfficeApplication.Notes.class).add(script.id);
            return null;
        };

        office.child(script).runWithoutTransaction(script.id);

        assertThat(log).contains(script.id + "' has written to a database without a transaction");
    }
}
