package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.SupervisorException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    private Versions withFile(String text, String charset) {
        return Versions.compile(
                directory, "record New(int n) {}", List.of("-proc:none"), text.getBytes(Charset.forName(charset)));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, Größe", "ISO-8859-1, Gr\\u00f6\\u00dfe"})
    void namesAreInUtf8OrEscapedAndCommentsInAnyEncoding(String charset, String name) {
        String file =
                "# Größe\r\nshop.App$Old=shop.App$" + name + "\r\nshop.App$Gr\\u00f6\\u00dfe=\\\r\n  shop.App$New";

        assertThat(withFile(file, charset).codec().decode(old())).hasToString("New[n=1]");
    }

    /** Each has a byte order mark or not, ends its lines in one way, and has comments that are not ASCII. */
    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-8, true, CR", "UTF-8, false, LF", "windows-1252, false, CRLF"})
    void aFileAsAnEditorSavesItIsRead(String charset, boolean marked, String lineEnd) {
        String file = (marked ? "\ufeff" : "") + "# Größe in €\n\nshop.App$Old=shop.App$New # größer\n";
        String saved = file.replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));

        assertThat(withFile(saved, charset).codec().decode(old())).hasToString("New[n=1]");
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, Größe",
        "UTF-16, Größe",
        "UTF-16, New",
        "UTF-16BE, New",
        "UTF-16LE, New",
        "x-UTF-16LE-BOM, New",
        "UTF-32, New"
    })
    void anotherEncodingIsNamed(String charset, String name) {
        assertThatThrownBy(() -> withFile("# renamed in May\r\nshop.App$Old=shop.App$" + name, charset))
                .hasMessageContainingAll(Renames.FILE, "is not in UTF-8");
    }

    /** As for a JPA entity that an earlier release has saved in a state. */
    @Test
    void aClassThatStaysOpensAsARecord() {
        String row = "static class Row { Long id = 7L; String name = \"ann\"; }";
        byte[] saved = version(row, "new Row()").write();

        Versions next = version(row + "record Copy(Long id, String name) {}", "null", "shop.App$Row=shop.App$Copy");

        assertThat(next.codec().decode(saved)).hasToString("Copy[id=7, name=ann]");
    }

    @Test
    void mistypedTargetIsNamed() {
        assertThatThrownBy(() -> version("record New(int n) {}", "null", "shop.App$Old=shop.App$Nwe")
                        .codec()
                        .decode(old()))
                .hasMessageContaining("shop.App$Nwe, to which shop.App$Old is renamed");
    }

    @Test
    void allMalformedLinesAreNamed() {
        assertThatThrownBy(() -> version("", "null", "a.B=a.Ca.D=a.E", "a.F=a.G", "a.H -> a.I", "a.J"))
                .isInstanceOf(SupervisorException.class)
                .hasMessageContainingAll("[a.B=a.Ca.D=a.E, a.H=-> a.I, a.J=]", Renames.FILE);
        assertThatThrownBy(() -> version("", "null", "a.B=a.\\u12")).hasMessageContainingAll("escape", Renames.FILE);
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
