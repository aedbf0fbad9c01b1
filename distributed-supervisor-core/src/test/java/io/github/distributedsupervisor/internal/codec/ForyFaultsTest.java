package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What later versions of Fory have mended, and the library must withstand with the version that it has. */
class ForyFaultsTest {

    @TempDir
    private Path folder;

    public record Sample(int number) {}

    private Versions inEarlierFormat(String body) {
        Versions version = Versions.compile(folder, body);
        version.codec().writesNewestWhen(() -> false);
        return version;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); }"
            })
    void fieldNeverHoldsAnObjectOfAnotherType(String reading) {
        String classes = "static class Box implements Serializable { %s content; " + reading + " }"
                + " public record Outer(Object inner) {}";
        Versions before = inEarlierFormat(
                classes.formatted("Object")
                        + " static List<Object> values() { Box box = new Box(); box.content = \"text\";"
                        + " return List.of(box, List.of(box), Map.of(1, box), Optional.of(box), new Object[] {box}, new Outer(box)); }");
        DefaultCodec after =
                Versions.compile(folder, classes.formatted("Number")).codec();

        // on JDK 25, Fory does cast, and its exception does not name the field
        String cause = Runtime.version().feature() < 25
                ? "'content' of shop.App$Box cannot hold a java.lang.String"
                : "Cannot cast java.lang.String to java.lang.Number";

        for (Object value : before.<List<Object>>get("values")) {
            byte[] bytes = before.codec().encode(value);
            assertThatThrownBy(() -> after.decodeLeniently(bytes, Object.class))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll(cause, "give it its earlier type again");
        }
    }

    @Test
    void findsAClassThatIsNotPublicWhateverClassLoaderTheThreadHas() {
        String body = "static class Box { private String content; public String toString() { return content; } }"
                + " static Object value() { Box box = new Box(); box.content = \"tea\"; return box; }";
        ClassLoader own = Thread.currentThread().getContextClassLoader();

        byte[] bytes = inEarlierFormat(body).write();

        assertThat(inEarlierFormat(body).codec().decode(bytes)).hasToString("tea");
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(own);
    }

    @Test
    void worksOnAThreadThatRefusesAnotherClassLoader() throws Exception {
        ForyMessageCodec codec = new ForyMessageCodec(getClass().getClassLoader(), Set.of());
        FutureTask<Object> copy = new FutureTask<>(() -> codec.decode(codec.encode(List.of("tea"))));

        new Thread(copy) {
            @Override
            public void setContextClassLoader(ClassLoader loader) {
                throw new SecurityException("setContextClassLoader");
            }
        }.start();

        assertThat(copy.get()).isEqualTo(List.of("tea"));
    }

    @Test
    void whatIsWrittenDoesNotDependOnWhatWasRead() {
        String order =
                " static Object value() { Line line = new Line(); line.change(); return new ArrayList<>(List.of(line)); }";
        Versions before =
                inEarlierFormat("public static class Line { public int count = 1; void change() {} }" + order);
        String changed = "public static class Line { public int count = 1; public long cents;"
                + " void change() { cents = 250; } public String toString() { return count + \"/\" + cents; } }"
                + order;
        Versions after = inEarlierFormat(changed);

        after.codec().decode(before.write());

        assertThat(inEarlierFormat(changed).codec().decode(after.write())).hasToString("[1/250]");
    }

    @Test
    void compressedDescriptionOfAClassIsNotInflatedWithoutLimit() throws Exception {
        DefaultCodec codec =
                new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
        codec.writesNewestWhen(() -> false);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream zeros = new DeflaterOutputStream(packed)) {
            zeros.write(new byte[200_000]);
        }
        int beforeDescription = 4;
        int compressed = 0x100;
        assertThat(packed.size()).isLessThan(0xff);
        byte[] bytes = ByteBuffer.allocate(beforeDescription + Long.BYTES + packed.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(codec.encode(new Sample(1)), 0, beforeDescription)
                .putLong(compressed | packed.size())
                .put(packed.toByteArray())
                .array();

        assertThatThrownBy(() -> codec.decode(bytes))
                .isInstanceOf(InvalidMessageException.class)
                .hasStackTraceContaining("exceeds the maximum size");
    }
}
