package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.IMap;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A record that cannot be read, in the store or in the cluster, affects only its own child. */
@Tag("slow")
class BadRecordTest {

    private static final String BAD = "counter-3";
    private static final int CHILDREN = 12;

    private final TestDatabase database = new TestDatabase();
    private StoredChild intact;
    private TestCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Values in the map of the records that cannot be read. */
    enum Entry {
        TEXT(() -> "hello"),
        OF_AN_UNKNOWN_CLASS(() -> new Written(-77, 1, 0)),
        OF_A_NEWER_FORMAT(() -> new Written(RegistrySerialization.FACTORY_ID, 1, 99)),
        DAMAGED(() -> new Written(RegistrySerialization.FACTORY_ID, 1, 1));

        private final Supplier<Object> value;

        Entry(Supplier<Object> value) {
            this.value = value;
        }
    }

    /** Is serialized with the given ids and first byte, followed by invalid data. */
    record Written(int factoryId, int classId, int first) implements IdentifiedDataSerializable {
        @Override
        public int getFactoryId() {
            return factoryId;
        }

        @Override
        public int getClassId() {
            return classId;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeByte(first);
            out.writeInt(100_000_000);
            out.writeInt(-7);
        }

        @Override
        public void readData(ObjectDataInput in) {
            throw new IllegalStateException("only written");
        }
    }

    private void startWithUnreadableRow() {
        cluster = TestCluster.of(2, database::serve);
        cluster.startCounters(CHILDREN);
        cluster.nodes.forEach(node -> node.hazelcast().getLifecycleService().terminate());
        cluster.close();
        intact = database.children.get(BAD);
        database.children.put(BAD, damaged(intact));

        cluster = TestCluster.of(2, database::serve);
    }

    private static StoredChild damaged(StoredChild row) {
        byte[] content = {1, 0, 0};
        return new StoredChild(row.name(), row.type(), row.phase(), false, row.incarnation(), row.revision(), content);
    }

    private void assertOthersWork() {
        await().untilAsserted(() -> {
            assertThat(cluster.children()).hasSize(CHILDREN);
            assertThat(cluster.children().values())
                    .filteredOn(child -> !child.name().equals(BAD))
                    .allMatch(child -> child.status() == ChildStatus.RUNNING && child.node() != null);
        });
        String another = "another-" + System.nanoTime();
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(another));
        assertThat(cluster.first().<Long>call(another, "increment")).isEqualTo(1L);
        assertThat(cluster.first().terminateChild(another)).isTrue();
    }

    private void assertShownAndRefused() {
        SupervisorOperations operations = cluster.first().operations();
        Optional<ChildReport> report = operations.child(BAD);
        assertThat(report).isPresent();
        assertThat(report.get().info().status()).isEqualTo(ChildStatus.UNREADABLE);
        assertThat(report.get().info().failures().get(0).message()).contains("cannot be read");
        await().untilAsserted(() -> {
            assertThat(operations.children(ChildQuery.ALL).items())
                    .extracting(ChildInfo::name)
                    .contains(BAD);
            assertThat(operations.overview().children().of(ChildStatus.UNREADABLE))
                    .isEqualTo(1);
        });
        assertThatThrownBy(() -> cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class).name(BAD)))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining(BAD)
                .hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> cluster.first().terminateChild(BAD))
                .isInstanceOf(SupervisorException.class)
                .hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> cluster.first().call(BAD, "increment"))
                .isInstanceOf(SupervisorException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void otherChildrenStartDespiteUnreadableRow() {
        startWithUnreadableRow();

        assertOthersWork();
        assertShownAndRefused();
        assertThat(database.children.get(BAD).content()).containsExactly(1, 0, 0);
    }

    @Test
    void childStartsAfterItsRowIsRepaired() {
        startWithUnreadableRow();
        assertOthersWork();

        database.children.put(BAD, intact);

        await().until(() -> cluster.children().get(BAD).status() == ChildStatus.RUNNING);
    }

    @Test
    void deletedRowFreesItsName() {
        startWithUnreadableRow();
        assertOthersWork();

        database.children.remove(BAD);

        await().until(() -> cluster.first().whereis(BAD).isEmpty());
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(BAD));
    }

    @Test
    void otherChildrenStartWhenOneRowCannotLoad() {
        cluster = TestCluster.of(2, database::serve);
        cluster.startCounters(CHILDREN);
        cluster.killAll();
        database.unloadable = BAD;
        cluster = TestCluster.of(2, database::serve);

        assertOthersWork();
        assertThatThrownBy(() -> cluster.first().operations().child(BAD)).hasMessageContainingAll(BAD, "bad sector");
    }

    @Test
    void otherChildStartsWhenLoadingOneRowHangs() {
        cluster = TestCluster.of(1, database::serve);
        cluster.startCounters(2);
        cluster.killAll();
        database.locked = "counter-0";

        cluster = TestCluster.of(1, database::serve);

        await().untilAsserted(() -> assertThat(cluster.children().values())
                .extracting(ChildInfo::status)
                .containsExactly(ChildStatus.UNREADABLE, ChildStatus.RUNNING));
    }

    @ParameterizedTest
    @EnumSource(Entry.class)
    void badMapEntryHarmsNoOtherChild(Entry bad) {
        cluster = TestCluster.of(3);
        cluster.startCounters(CHILDREN);
        cluster.first().terminateChild(BAD);
        cluster.letChildrenRunWell();
        IMap<String, Object> records = cluster.records();
        records.put(BAD, bad.value.get());

        cluster.nodes.remove(2).crash();

        assertOthersWork();
        assertShownAndRefused();
        assertThat(records.containsKey(BAD)).isTrue();
        records.delete(BAD);
        await().until(() -> cluster.first().whereis(BAD).isEmpty());
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(BAD));
    }

    @Test
    void runningChildSurvivesOverwrittenRecord() {
        cluster = TestCluster.of(2);
        cluster.startCounters(CHILDREN);
        cluster.first().call(BAD, "increment");
        cluster.records().set(BAD, "hello");
        await().until(() -> cluster.children().get(BAD).status() == ChildStatus.UNREADABLE);

        cluster.records().delete(BAD);

        await().until(() -> {
            ChildInfo child = cluster.children().get(BAD);
            return child != null && child.status() == ChildStatus.RUNNING;
        });
        assertThat(cluster.first().<Long>call(BAD, "increment")).isEqualTo(2L);
        assertThat(CounterChild.EVER_TWO).doesNotContain(BAD);
    }
}
