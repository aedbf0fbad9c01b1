package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.internal.bridge.MessageTable.Types.NONE_HALTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** An administrator changes the indexes of the messages under a running node. Needs {@code .ci/mariadb}. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
@ExtendWith(OutputCaptureExtension.class)
class MariaDbIndexesIT {

    private static final List<Consumer<MessageTable>> QUERIES = List.of(
            table -> assertThat(table.next("a:1").messages()).hasSize(1),
            table -> assertThat(table.events().due("a:1", Set.of(), false, 9)).hasSize(1),
            table -> assertThat(table.heads("", 9)).hasSize(1),
            table -> assertThat(table.readyHeads(9, "", 9, NONE_HALTED)).hasSize(1),
            table -> assertThat(table.releaseDelayed(9)).isFalse());

    private final TestDatabase database = MessageStore.newDatabase();
    private final List<MessageStore> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(MessageStore::close);
    }

    private MessageTable start() {
        MessageStore node = new MessageStore(database);
        nodes.add(node);
        return node.table;
    }

    @ParameterizedTest
    @CsvSource({"RENAME INDEX # TO `new #`, false", "DROP INDEX #, true", "ALTER INDEX # INVISIBLE, true"})
    void eachQueryGoesOn(String change, boolean warns, CapturedOutput output) {
        LoggingSystem.get(getClass().getClassLoader())
                .setLogLevel("io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints", LogLevel.WARN);
        start().insert(new MessageTable.NewMessage("a:1", 1, false, new byte[1]));
        List<Runnable> running = new ArrayList<>();
        for (Consumer<MessageTable> query : QUERIES) {
            MessageTable table = start();
            running.add(() -> query.accept(table));
        }
        running.forEach(Runnable::run);

        changeEachIndex(change);

        running.forEach(Runnable::run);
        MessageTable later = start();
        QUERIES.forEach(query -> query.accept(later));
        assertThat(later.deleteAll("a:1")).isTrue();
        assertThat(output.getAll().contains("is missing or switched off")).isEqualTo(warns);
    }

    private void changeEachIndex(String change) {
        String sql = "ALTER TABLE supervised_message "
                + (database.url().startsWith("jdbc:mariadb") ? change.replace("INVISIBLE", "IGNORED") : change);
        database.sql().query("SHOW INDEX FROM supervised_message", (row, number) -> row.getString("Key_name")).stream()
                .distinct()
                .filter(name -> !name.equals("PRIMARY"))
                .forEach(name -> database.sql().execute(sql.replace("#", name)));
    }
}
