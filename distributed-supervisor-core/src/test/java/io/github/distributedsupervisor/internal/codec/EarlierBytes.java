package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;

/** Recorded values in the format before 7, which the library reads but does not write. */
public final class EarlierBytes {

    private static final Properties ALL = load();

    private EarlierBytes() {}

    private static Properties load() {
        try (InputStream in = EarlierBytes.class.getResourceAsStream("/fixtures/values-before-format-7.properties")) {
            Properties all = new Properties();
            all.load(in);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] of(String key) {
        assertThat(ALL.stringPropertyNames()).contains(key);
        return Base64.getDecoder().decode(ALL.getProperty(key));
    }

    /** The values that are numbered from {@code key.0} on. */
    public static List<byte[]> all(String key) {
        return IntStream.iterate(0, i -> i == 0 || ALL.containsKey(key + "." + i), i -> i + 1)
                .mapToObj(i -> of(key + "." + i))
                .toList();
    }
}
