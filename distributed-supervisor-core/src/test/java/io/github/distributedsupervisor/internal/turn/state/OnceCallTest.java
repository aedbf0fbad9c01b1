package io.github.distributedsupervisor.internal.turn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.calls.content.KeyedCaller;
import io.github.distributedsupervisor.internal.calls.content.KeyedRequest;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptFinder;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The receipts that an entity finds from the time when several tenants could have its name, one after the other. */
class OnceCallTest {

    private static final String PLAIN = "cart:42";
    private static final Receipts.Id KEY = Receipts.Id.ofKey(new UUID(1, 2));

    private final MessageCodec codec = new DefaultCodec(getClass().getClassLoader(), Set.of());

    private record OneRow(String child, StoredReceipt row) implements ReceiptFinder {

        @Override
        public List<Optional<StoredReceipt>> find(List<StoredReceipt.Key> keys) {
            return keys.stream()
                    .map(key -> Optional.of(row).filter(same -> key.child().equals(child)))
                    .toList();
        }
    }

    private OnceCall callOf(String tenant) {
        KeyedCaller caller = new KeyedCaller(Collections.singletonMap("tenant", tenant), Set.of("tenant"), codec);
        return new OnceCall(
                KEY, new KeyedRequest(new OnceMethod(0, 0, true, List.of()), new Object[] {"pay()"}, caller, codec));
    }

    private Reply replyTo(String tenant, String earlierTenant, String child) {
        Receipts inherited = Receipts.of(null, 0);
        inherited.put(callOf(earlierTenant)
                .openReceipt(true)
                .ended(Long.MAX_VALUE, KeptAnswer.of(new Reply.Answer(Payload.of("secret", codec)), codec)));
        return callOf(tenant)
                .searchOwn(new OnceCall.Places(inherited, null, child, 0), PLAIN)
                .reply();
    }

    @Test
    void anEntityFindsTheReceiptsThatHaveMovedAheadOfIt() {
        String renamed = "cart:~(acme)42";
        Receipts ofJob = Receipts.of(null, 0);
        ofJob.put(callOf(null)
                .openReceipt(true)
                .ended(1_000, KeptAnswer.of(new Reply.Answer(Payload.of("paid", codec)), codec))
                .withRow(2_000));
        ReceiptFinder rows = new OneRow(
                renamed, ReceiptEntries.unsaved(ofJob.addTo(new byte[0]), false).get(0));

        assertThat(callOf("acme")
                        .searchOwn(new OnceCall.Places(Receipts.of(null, 0), rows, PLAIN, 0), renamed)
                        .reply())
                .isInstanceOf(Reply.Answer.class);
    }

    @Test
    void anotherTenantsReceiptInTheRecordNeitherAnswersNorLetsTheCallRun() {
        for (String child : List.of(PLAIN, "cart:~(globex)42")) {
            assertThat(replyTo("globex", "acme", child)).isInstanceOf(Reply.Failed.class);
            assertThat(replyTo("globex", "globex", child)).isInstanceOf(Reply.Answer.class);
            assertThat(replyTo("globex", null, child))
                    .as("the request of a job")
                    .isInstanceOf(Reply.Answer.class);
        }
    }
}
