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

    @ParameterizedTest
    @ValueSource(
            strings = {"", "private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); }"
            })
    void fieldNeverHoldsAnObjectOfAnotherType(String reading) {
        String classes = "static class Box implements Serializable { %s content; " + reading + " }"
                + " public record Outer(Object inner) {}";
        DefaultCodec after =
                Versions.compile(folder, classes.formatted("Number")).codec();

        // on JDK 25, Fory does cast, and its exception does not name the field
        String cause = Runtime.version().feature() < 25
                ? "'content' of shop.App$Box cannot hold a java.lang.String"
                : "Cannot cast java.lang.String to java.lang.Number";

        // the box was written with a text in a field of the type Object: alone, and in five kinds of holders
        for (byte[] bytes : EarlierBytes.all(reading.isEmpty() ? "box" : "box-with-readObject")) {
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

        byte[] bytes = EarlierBytes.of("box-of-tea");

        assertThat(Versions.compile(folder, body).codec().decode(bytes)).hasToString("tea");
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(own);
    }

    @Test
    void worksOnAThreadThatRefusesAnotherClassLoader() throws Exception {
        DefaultCodec codec = new DefaultCodec(getClass().getClassLoader(), Set.of());
        FutureTask<Object> copy = new FutureTask<>(() -> codec.decode(EarlierBytes.of("next")));

        new Thread(copy) {
            @Override
            public void setContextClassLoader(ClassLoader loader) {
                throw new SecurityException("setContextClassLoader");
            }
        }.start();

        assertThat(copy.get()).isEqualTo(List.of("next"));
    }

    @Test
    void compressedDescriptionOfAClassIsNotInflatedWithoutLimit() throws Exception {
        DefaultCodec codec =
                new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream zeros = new DeflaterOutputStream(packed)) {
            zeros.write(new byte[200_000]);
        }
        int beforeDescription = 4;
        int compressed = 0x100;
        assertThat(packed.size()).isLessThan(0xff);
        byte[] bytes = ByteBuffer.allocate(beforeDescription + Long.BYTES + packed.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(EarlierBytes.of("sample"), 0, beforeDescription)
                .putLong(compressed | packed.size())
                .put(packed.toByteArray())
                .array();

        assertThatThrownBy(() -> codec.decode(bytes))
                .isInstanceOf(InvalidMessageException.class)
                .hasStackTraceContaining("exceeds the maximum size");
    }
}
