package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.primitives.ImmutableIntArray;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.github.distributedsupervisor.SavedObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.LinkedMultiValueMap;

/** The classes of common libraries arrive equal, and the rules for changed classes hold inside them. */
class LibraryClassesTest {
    private static final BigDecimal DECIMAL = new BigDecimal("1.123456789012345678");

    @TempDir
    private Path directory;

    private Versions version(String classes, String value, String... renames) {
        return Versions.compile(directory, classes + " static Object value() { return " + value + "; }", renames);
    }

    private static DefaultCodec codecFor(String... packages) {
        return new DefaultCodec(LibraryClassesTest.class.getClassLoader(), Set.of(packages));
    }

    static List<Object> values() {
        var two = JsonNodeFactory.instance
                .objectNode()
                .put("price", DECIMAL)
                .put("id", 1L)
                .put("on", true)
                .putNull("none");
        two.putArray("more")
                .add(0.1f)
                .add(Double.NaN)
                .add(new byte[] {1})
                .add(BigInteger.ONE)
                .add("text");
        var three = tools.jackson.databind.node.JsonNodeFactory.instance
                .objectNode()
                .put("price", DECIMAL)
                .put("id", 1L)
                .put("on", true)
                .putNull("none");
        three.putArray("more")
                .add(0.1f)
                .add(Double.NaN)
                .add(new byte[] {1})
                .add(BigInteger.ONE)
                .add("text");
        Struct struct = Struct.newBuilder()
                .putFields("a", Value.newBuilder().setStringValue("b").build())
                .build();
        HashMultimap<Integer, String> spacious = HashMultimap.create(1_000, 100);
        IntStream.range(0, 20).forEach(i -> spacious.put(37 * i, "v" + i));
        HashBasedTable<Integer, Integer, String> table = HashBasedTable.create();
        table.put(1, 2, "a");
        LinkedCaseInsensitiveMap<String> headers = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
        headers.put("Accept", "all");
        ByteString bytes = ByteString.copyFromUtf8("x".repeat(200));
        return List.of(
                two,
                three,
                two.get("price"),
                three.get("price"),
                two.objectNode().put("plain", 1),
                struct,
                new HashSet<>(Set.of(struct)),
                List.of(two, struct, three),
                Struct.getDescriptor().getFile().toProto(),
                bytes.concat(bytes),
                bytes.substring(3),
                spacious,
                table,
                HashMultiset.create(List.of(1, 1, 2)),
                ImmutableList.of(1, 2, 3).subList(0, 2),
                ImmutableList.of(two),
                ImmutableSet.of("a", "b"),
                ImmutableMap.of("a", 1, "b", 2),
                ImmutableListMultimap.of(1, 2, 1, 3),
                Range.atLeast(1),
                ImmutableIntArray.of(1, 2, 3).subArray(1, 2),
                headers,
                new LinkedMultiValueMap<>(Map.of("a", List.of(1))),
                MediaType.APPLICATION_JSON,
                MediaType.parseMediaType("text/plain;charset=UTF-8"));
    }

    @Test
    void arriveEqual() {
        DefaultCodec codec = codecFor("com.fasterxml.jackson", "tools.jackson", "com.google", "org.springframework");

        assertThat(values())
                .allSatisfy(value -> assertThat(codec.decode(codec.encode(codec.decode(codec.encode(value)))))
                        .isEqualTo(value));
    }

    record Upload(MediaType type) {}

    @Test
    void adviceForAMediaTypeLeadsToSuccess() {
        Upload type = new Upload(MediaType.parseMediaType("text/plain;charset=UTF-8"));
        String own = getClass().getPackageName();
        DefaultCodec advised = codecFor(own, "org.springframework.http", "org.springframework.util");

        assertThatThrownBy(() -> codecFor(own).encode(type))
                .hasMessageContaining("message-packages=org.springframework.http");
        assertThatThrownBy(() -> codecFor(own, "org.springframework.http").encode(type))
                .hasMessageContaining("message-packages=org.springframework.util")
                .hasMessageNotContaining("fory");
        assertThat(advised.decode(advised.encode(type))).isEqualTo(type);
    }

    /** The sample was written with protobuf-java 4.28.2, in which this message had no field {@code option_dependency}. */
    @Test
    void generatedMessageGainsAField() throws IOException {
        byte[] bytes = Base64.getMimeDecoder()
                .decode(Files.readAllBytes(Path.of("src/test/resources/fixtures/protobuf-4.28.base64")));

        var read = (DescriptorProtos.FileDescriptorProto)
                codecFor("com.google.protobuf").decode(bytes);

        assertThat(read.getName()).isEqualTo("order.proto");
        assertThat(read.getOptionDependencyCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.google.common.collect.ImmutableList.of(X, X)",
                "com.google.common.collect.ImmutableMap.of(X, X)",
                "com.google.common.collect.ImmutableSet.of(X)",
                "com.google.common.collect.HashMultiset.create(List.of(X))",
                "new Own<>(List.of(X))"
            })
    void renamedAndChangedClassesAreReadInside(String container) throws Exception {
        String own = "static class Own<T> extends ArrayList<T> { Own() {} Own(List<T> all) { super(all); } }";
        byte[] bytes = version(
                        own + "enum S {PAID} record Old(int cents, int n, ArrayList<String> l, int[] gone) {}",
                        "List.of(" + container.replace("X", "S.PAID") + ", "
                                + container.replace("X", "new Old(500, 1, new ArrayList<>(), null)") + ")")
                .write();
        Versions next = version(
                own
                        + "enum T {NEW, @FormerName(\"PAID\") DONE} @RemovedFields(\"gone\") record New(@FormerName(\"cents\") long sum, BigDecimal n, Collection<Object> l) {}",
                "List.of(" + container.replace("X", "T.DONE") + ", "
                        + container.replace("X", "new New(500, BigDecimal.ONE, List.of())") + ")",
                "shop.App$Old=shop.App$New",
                "shop.App$S=shop.App$T");

        assertThat(next.codec().decode(bytes)).isEqualTo(next.get("value"));
        Files.delete(Path.of(next.loader().getResource(Renames.FILE).toURI()));
        assertThat(new DefaultCodec(next.loader(), Set.of("shop", "com.google")).decode(next.write()))
                .as("the old names are not written again")
                .isEqualTo(next.get("value"));
    }

    @Test
    void elementThatCannotBeReadReachesUpgradeState() {
        byte[] bytes = version(
                        "record A(int cents) {}", "com.google.common.collect.ImmutableList.of(new A(5), new A(6))")
                .write();

        var read = version("record A(List<String> cents) {}", "null").codec().decodeLeniently(bytes, Object.class);

        assertThat(read.problem()).contains("'cents'");
        assertThat(((SavedObject) ((List<?>) read.value()).get(1)).<Integer>field("cents"))
                .isEqualTo(6);
    }

    @Test
    void classWithReadObjectGetsInitialValuesAndRenamedFieldTypes() {
        String type =
                "enum S {X} record R(int n) {} static class A implements Serializable { S s = S.X; R r = new R(1); NEW private void readObject(ObjectInputStream in) throws Exception { in.defaultReadObject(); } }";
        byte[] bytes = version(type.replace("NEW", ""), "new A()").write();
        Versions next = version(
                type.replaceAll("\\b([SR])\\b", "$12").replace("NEW", "int limit = 50;"),
                "new A()",
                "shop.App$S=shop.App$S2",
                "shop.App$R=shop.App$R2");

        assertThat(next.codec().decode(bytes)).usingRecursiveComparison().isEqualTo(next.get("value"));
    }
}
