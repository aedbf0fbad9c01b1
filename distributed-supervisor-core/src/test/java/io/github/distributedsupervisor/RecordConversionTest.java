package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.codec.EarlierBytes;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Records in the earlier format are converted without waking their children. One that cannot be stays, and is counted. */
class RecordConversionTest {

    private static final ClassLoader LOADER = RecordConversionTest.class.getClassLoader();
    private static final Set<String> PACKAGES = Set.of(RecordConversionTest.class.getPackageName());

    private static volatile boolean strict;

    private final TestDatabase database = new TestDatabase();

    public enum Status {
        NEW,
        PAID
    }

    public record Bill(Status status, String text) {
        public Bill {
            if (strict && text.equals("odd")) {
                throw new IllegalArgumentException("odd");
            }
        }
    }

    @Durable(false)
    static class Clerk implements Child, Stateful<Bill> {
        private Bill bill = new Bill(Status.NEW, "");

        @Override
        public Object onCall(Object message) {
            bill = message instanceof Bill given ? given : bill;
            return bill;
        }

        @Override
        public Bill captureState() {
            return bill;
        }

        @Override
        public void restoreState(Bill state) {
            bill = state;
        }
    }

    private TestCluster start(MessageCodec codec) {
        return TestCluster.of(1, builder -> database.serve(builder).codec(codec).childType(Clerk.class));
    }

    private boolean namesItsConstant(String child) {
        return new String(database.children.get(child).content(), StandardCharsets.ISO_8859_1).contains("PAID");
    }

    @Test
    void sleepersAreConvertedWhateverTheirSize() {
        strict = false;
        List<String> texts = List.of("small", "large".repeat(1_000), "odd");
        // the arguments are in the new format already, so only the state shows that a record needs the conversion
        MessageCodec newest = new DefaultCodec(LOADER, PACKAGES);
        try (TestCluster cluster = start(new MessageCodec() {
            @Override
            public byte[] encode(Object value) {
                return value instanceof Bill bill
                        ? EarlierBytes.all("bill").get(texts.indexOf(bill.text()))
                        : newest.encode(value);
            }

            @Override
            public Object decode(byte[] bytes) {
                return newest.decode(bytes);
            }
        })) {
            for (int i = 0; i < texts.size(); i++) {
                cluster.first()
                        .startChild(ChildSpec.of(Clerk.class).name("clerk-" + i).passivateAfter(Duration.ofMillis(1)))
                        .call(new Bill(Status.PAID, texts.get(i)));
            }
            await().until(() -> database.children.values().stream()
                    .allMatch(row -> row.phase().equals("PASSIVE")));
        }
        assertThat(namesItsConstant("clerk-0")).isFalse();
        byte[] odd = database.children.get("clerk-2").content();
        strict = true;
        database.dropKilledNodes();

        try (TestCluster cluster = start(null)) {
            await().until(() -> namesItsConstant("clerk-0") && namesItsConstant("clerk-1"));

            await().until(() -> cluster.first().operations().unconvertedRecords() == 1);
            assertThat(database.children.get("clerk-2").content()).isEqualTo(odd);
            assertThat(cluster.children().values()).allMatch(child -> child.status() == ChildStatus.PASSIVE);
            assertThat(cluster.first().<Bill>call("clerk-1", "show")).isEqualTo(new Bill(Status.PAID, texts.get(1)));
        }
    }
}
