package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A durable message of format 10 opens in every later version. */
class MessageContentTest {

    /** Never written again. */
    private static final Path FIXTURE = Path.of("src/test/resources/fixtures/message-format-10.base64");

    private static final UUID KEY = new UUID(1, -2);
    private static final String SIGNATURE = "größe(long,java.lang.String,java.util.List)";
    private static final Map<String, String> HEADERS = Map.of("traceparent", "00-ab-cd-01", "mdc", "ü");

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Line(String article, LocalDate due) {}

    private static Object[] arguments() {
        return new Object[] {7L, null, List.of(new Line("tea", LocalDate.of(2030, 1, 2)))};
    }

    private static byte[] fixture() throws IOException {
        return Base64.getMimeDecoder().decode(Files.readAllBytes(FIXTURE));
    }

    @Test
    void fixtureOpensWhole() throws IOException {
        MessageContent read = MessageContent.of(fixture());

        assertThat(read.key()).isEqualTo(KEY);
        assertThat(read.signature()).isEqualTo(SIGNATURE);
        assertThat(read.headers()).isEqualTo(HEADERS);
        assertThat(read.decode(codec)).containsExactly(arguments());
    }

    @Test
    void onlyAMessageForAnExistingChildNeedsFormat11() throws IOException {
        MessageContent old = MessageContent.of(fixture());
        UUID child = new UUID(3, -4);

        byte[] bytes = new MessageContent(KEY, SIGNATURE, HEADERS, old.arguments(), child).toBytes();

        assertThat(old.toBytes()).isEqualTo(fixture());
        assertThat(HexFormat.of().formatHex(bytes))
                .startsWith("0b0000000000000001fffffffffffffffe0000000000000003fffffffffffffffc");
        assertThat(MessageContent.of(bytes).onlyFor()).isEqualTo(child);
        assertThat(MessageContent.of(bytes).decode(codec)).containsExactly(arguments());
    }

    @Test
    void aMessageThatIsCutShortOrOfALaterFormatIsNotRead() throws IOException {
        byte[] bytes = fixture();
        assertThatThrownBy(() -> MessageContent.of(Arrays.copyOf(bytes, 30))).hasMessageContaining("damaged");
        bytes[0] = 12;
        assertThatThrownBy(() -> MessageContent.of(bytes)).hasMessageContaining("format 12");
    }
}
