package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReceiptEncodingTest {

    private static final byte[] STATE = {0, 0, 0, 1, 42};

    private final Receipts receipts = new Receipts();

    private static Receipts.Id key(int number) {
        return Receipts.Id.ofKey(new UUID(0, number));
    }

    private static Receipts.Receipt ended(Receipts.Id id, byte[] answer) {
        return Receipts.Receipt.open(id, 0, new byte[0], 1).ended(9_000, answer);
    }

    @Test
    void unchangedReceiptsKeepTheirArray() {
        receipts.put(ended(key(1), new byte[] {1}));
        byte[] first = receipts.frame();

        receipts.prune(8_000);
        receipts.put(ended(key(2), new byte[] {2}));
        receipts.cancel(key(2));

        assertThat(receipts.frame()).isNotNull().isSameAs(first);
    }

    @Test
    void laterCallsDoNotEncodeAnEarlierKeyAgain() {
        byte[] answer = {1};
        receipts.put(ended(key(1), answer));
        assertThat(receipts.frame()).endsWith(1);
        answer[0] = 9; // only another encoding would see this

        receipts.prune(8_000);
        receipts.heardFrom(new UUID(7, 7), 1, 9_000);
        receipts.put(Receipts.Receipt.open(key(2), 0, new byte[0], 9_000));
        receipts.put(ended(key(2), new byte[] {2}));

        Receipts saved = Receipts.of(receipts.frame(), 0);
        assertThat(saved.find(key(1)).answer()).containsExactly(1);
        assertThat(saved.find(key(2)).answer()).containsExactly(2);
    }

    @Test
    void theBytesDoNotDependOnEarlierEncodings() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Receipts often = new Receipts();
            List<Consumer<Receipts>> steps = new ArrayList<>();
            for (int i = 0; i < 80; i++) {
                steps.add(anyStep(random, i * 300L));
                steps.get(i).accept(often);
                if (random.nextBoolean()) {
                    Receipts once = new Receipts();
                    steps.forEach(step -> step.accept(once));
                    assertThat(often.addTo(STATE))
                            .as("seed %d, step %d", seed, i)
                            .isEqualTo(once.addTo(STATE));
                }
            }
        }
    }

    private static Consumer<Receipts> anyStep(Random random, long now) {
        UUID sender = new UUID(7, random.nextInt(2));
        int number = 1 + random.nextInt(8);
        Receipts.Id id = random.nextInt(3) == 0 ? new Receipts.Id(sender, number) : key(number);
        long until = now + 1 + random.nextInt(6_000);
        byte[] details = new byte[id.isKey() ? random.nextInt(3) : 0];
        Receipts.Receipt open = Receipts.Receipt.open(id, random.nextLong(), details, until);
        return switch (random.nextInt(6)) {
            case 0 -> all -> all.cancel(id);
            case 1 -> all -> all.prune(now);
            case 2 -> all -> all.heardFrom(sender, number, until);
            case 3 -> all -> all.put(open);
            default -> all -> all.put(open.ended(until, new byte[number]));
        };
    }
}
