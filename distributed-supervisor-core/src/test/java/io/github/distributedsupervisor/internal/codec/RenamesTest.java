package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The file of renames works as editors save it, and as it grows over the years. */
class RenamesTest {
    @TempDir
    private Path directory;

    private Versions version(String classes, String value, String... renames) {
        return Versions.compile(directory, classes + " static Object value() { return " + value + "; }", renames);
    }

    private byte[] old() {
        return version("record Old(int n) {}", "new Old(1)").write();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\ufeffshop.App$Old=shop.App$New\r\n",
                "a.B=a.C\ufeffshop.App$Old=shop.App$New",
                "  shop.App$Old = shop.App$New \t",
                "shop.App$Old=shop.App$New # since May",
                "shop.App.Old=shop.App.New",
                "shop.App$Old=shop.App$Mid\nshop.App$Mid=shop.App$New",
                "shop.App$Old=shop.App$New\nshop.App$Old=shop.App$Gone",
                "shop.App$New=shop.App$Old\nshop.App$Old=shop.App$New",
                "shop.App$Old=store.App$New\nstore.*=shop.*",
                "shop.App$Old=shop.App$New\nshop=shop.core"
            })
    void oldAndNewValuesAreRead(String file) {
        Versions next = version("record New(int n) {}", "new New(2)", file);

        assertThat(next.codec().decode(old())).hasToString("New[n=1]");
        assertThat(next.codec().decode(next.write())).hasToString("New[n=2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "UTF-16", "x-UTF-16LE-BOM"})
    void encodingIsRecognized(String charset) {
        byte[] file = "shop.App$Old=shop.App$Größe\nshop.App$Gr\\u00f6\\u00dfe=shop.App$New"
                .getBytes(Charset.forName(charset));

        assertThat(Versions.compile(directory, "record New(int n) {}", List.of("-proc:none"), file)
                        .codec()
                        .decode(old()))
                .hasToString("New[n=1]");
    }

    @Test
    void mistypedTargetIsNamed() {
        assertThatThrownBy(() -> version("record New(int n) {}", "null", "shop.App$Old=shop.App$Nwe")
                        .codec()
                        .decode(old()))
                .hasMessageContaining("shop.App$Nwe, to which shop.App$Old is renamed");
    }

    @Test
    void linesThatRanTogetherAreNamed() {
        ch.qos.logback.classic.Logger logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Renames.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            version("", "null", "a.B=a.Ca.D=a.E");
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list).singleElement().asString().contains("a.B=a.Ca.D=a.E", Renames.FILE);
    }

    @Test
    void oldNameThatIsUsedAgainIsNoticedByTheWriter() {
        Versions next = version("record New(int n) {} record Old(int n) {}", "new Old(1)", "shop.App$Old=shop.App$New");

        assertThatThrownBy(() -> next.codec().encode(next.get("value")))
                .hasMessageContainingAll("shop.App$New instead of", Renames.FILE);
    }

    @Test
    void fieldsAreRenamedAndRemovedWithoutAnnotations() {
        byte[] bytes =
                version("record A(int cents, int hash) {}", "new A(500, 7)").write();
        Versions next = version("record A(int amount) {}", "null", "shop.App$A#cents=amount", "shop.App$A#hash=");

        assertThat(next.codec().decode(bytes)).hasToString("A[amount=500]");
    }
}
