package io.github.distributedsupervisor.compatibility.plainspring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An attempt counts and is listed, whatever the text of its exception and the character set of the database. */
abstract class FailureTextCases {

    private static final List<String> TEXTS = List.of(
            "für Жанна 🙂",
            "a\0b",
            "a\ud83d b\ude42 c\ud83d",
            "🙂".repeat(50_000),
            "a" + "🙂".repeat(999),
            "ü".repeat(999));

    private final Office usual;

    FailureTextCases(Office usual) {
        this.usual = usual;
    }

    @Test
    void textsInUnicode() throws Exception {
        check(usual, "für Жанна 🙂");
    }

    @ParameterizedTest
    @EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
    @CsvSource({"utf8mb3, für Жанна <U+1F642>", "latin1, f<U+00FC>r <U+0416>"})
    void textsInAnotherCharacterSet(String characterSet, String listed) throws Exception {
        try (Office office = new Office(new Database(), LeakCases.Background::addTo)) {
            office.database.sql.execute("alter table supervised_message convert to character set # collate #_bin"
                    .replace("#", characterSet));
            check(office, listed);
        }
    }

    /** With SQL_ASCII, the length of a column counts bytes. */
    @ParameterizedTest
    @EnabledIfSystemProperty(named = Database.POSTGRESQL, matches = ".+")
    @CsvSource({"LATIN1, f<U+00FC>r <U+0416>", "SQL_ASCII, für Жанна 🙂"})
    void textsInAnotherEncoding(String encoding, String listed) throws Exception {
        try (Office office = new Office(Database.withEncoding(encoding), LeakCases.Background::addTo)) {
            check(office, listed);
        }
    }

    private static void check(Office office, String listed) throws Exception {
        String mark = UUID.randomUUID().toString();
        List<Script> scripts = new ArrayList<>();
        for (String text : TEXTS) {
            Script script = new Script();
            script.method = () -> {
                throw new IllegalStateException(mark + text);
            };
            office.messagesTo(script).runMessage(script.id);
            office.context.publishEvent(new LeakCases.Asked(script.id));
            scripts.add(script);
        }

        MessageOperations messages = office.supervisor.operations().messages();
        List<FailedMessage> dead = Office.await()
                .until(
                        () -> messages.failed(100).stream()
                                .filter(each -> each.cause().contains(mark)
                                        && each.status() == FailedMessage.Status.DEAD_LETTER)
                                .toList(),
                        found -> found.size() == 2 * TEXTS.size());

        assertThat(dead).filteredOn(each -> each.cause().contains(listed)).hasSize(2);
        assertThat(dead).extracting(FailedMessage::attempts).containsOnly(4);
        assertThat(scripts).allSatisfy(script -> assertThat(script.runs).hasSize(2 * 4));
        dead.forEach(each -> messages.discard(each.id()));
    }
}
