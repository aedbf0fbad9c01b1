package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retries and messages between nodes that propagate different contexts, as during an update. */
class CallerContextsTest {

    private static final OnceMethod METHOD = new OnceMethod(0, 0, true);

    private final MessageCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    private record Fixed(String name, @Nullable Object capture, List<@Nullable Object> restored)
            implements ContextPropagator {

        @Override
        public Runnable restore(@Nullable Object value) {
            restored.add(value);
            return () -> {};
        }
    }

    private final List<@Nullable Object> restored = new ArrayList<>();

    private CallerContexts nodeOf(@Nullable String user, @Nullable String request) {
        return new CallerContexts(
                List.of(
                        new CarriedContext(new Fixed("security", user, restored), Travel.ALWAYS, Role.CALLER),
                        new CarriedContext(new Fixed("request", request, restored), Travel.IF_POSSIBLE, Role.NONE)),
                codec,
                SizeLimits.NONE);
    }

    private KeyedRequest request(Map<String, @Nullable Object> caller) {
        return new KeyedRequest(
                METHOD, new Object[] {"pay()"}, new KeyedCaller(caller, Set.of("tenant"), codec), codec);
    }

    private KeyedRequest sentWith(Map<String, String> headers) {
        return request(nodeOf(null, null).identitiesIn(headers));
    }

    private KeyedRequest sentBy(@Nullable String user, @Nullable String request) {
        return sentWith(nodeOf(user, request).capture("account:1"));
    }

    private static boolean repeats(KeyedRequest retry, KeyedRequest first) {
        return retry.differenceFrom(first.hash(), first.details(true)) == null
                && retry.caller().tenantIn(first.details(true)) != KeyedCaller.Tenant.OTHER;
    }

    @Test
    void onlyTheSameUserRepeatsARequest() {
        assertThat(repeats(sentBy("ann", "2"), sentBy("ann", "1"))).isTrue();
        assertThat(repeats(sentBy(null, "2"), sentBy(null, "1"))).isTrue();
        assertThat(repeats(sentBy("bob", "1"), sentBy("ann", "1"))).isFalse();
        assertThat(repeats(sentBy(null, "1"), sentBy("ann", "1"))).isFalse();
        assertThat(repeats(sentBy("ann", "1"), sentBy(null, "1"))).isFalse();
    }

    @Test
    void theFirstAttemptOrTheRetryMayComeFromANodeThatSendsNoUser() {
        assertThat(repeats(sentBy("ann", "1"), sentWith(Map.of()))).isTrue();
        assertThat(repeats(sentWith(Map.of()), sentBy("ann", "1"))).isTrue();
    }

    @Test
    void aReceiptThatHasAllPropagatedValuesIsComparedByItsUserAlone() {
        Map<String, @Nullable Object> all = new HashMap<>(Map.of("security", "ann", "request", "1"));
        all.put("mdc", null);

        assertThat(repeats(sentBy("ann", "2"), request(all))).isTrue();
        assertThat(repeats(sentBy("bob", "1"), request(all))).isFalse();
        assertThat(repeats(request(all), sentBy("ann", "2")))
                .as("after a rollback")
                .isTrue();
    }

    @Test
    void aReceiptWithoutAUserAnswersItsRetry() {
        assertThat(repeats(sentBy("ann", "1"), request(Map.of()))).isTrue();
    }

    private CallerContexts ofTenant(Object tenant) {
        return new CallerContexts(List.of(new Fixed("tenant", tenant, restored)), codec, SizeLimits.NONE);
    }

    record TenantId(long number) {}

    record Account(String id, String plan) {}

    private String tenantWith(Object value) {
        return ofTenant(value).currentTenant("account:1");
    }

    @Test
    void aTenantIsItsIdWhateverWrapsIt() {
        Tenants tenants = ofTenant("").tenants();

        for (Object same : List.of("17", 17, 17L, new TenantId(17))) {
            assertThat(tenants.areEqual(tenantWith("17"), tenantWith(same))).isTrue();
            assertThat(tenants.areEqual(tenantWith("18"), tenantWith(same))).isFalse();
        }
    }

    @Test
    void aTenantWhoseFieldsCanChangeIsRefused() {
        for (Object value : List.of(new Account("acme", "gold"), List.of("acme", "east"))) {
            assertThatThrownBy(() -> ofTenant("").tenants().textOf(tenantWith(value)))
                    .hasMessageContaining("Keep only its id in the context 'tenant'");
        }
    }

    private CallerContexts ofKey(String key, @Nullable String tenant, String... others) {
        List<ContextPropagator> all = new ArrayList<>();
        all.add(new CarriedContext(new Fixed(key, tenant, restored), Travel.ALWAYS, Role.TENANT));
        for (String other : others) {
            all.add(new CarriedContext(new Fixed(other, other, new ArrayList<>()), Travel.IF_POSSIBLE, Role.NONE));
        }
        return new CallerContexts(all, codec, SizeLimits.NONE);
    }

    @ParameterizedTest
    @CsvSource({"tenant, tenantId", "tenantId, tenant", "tenant, clinic", "clinic, tenant", "clinic, practice"})
    void messagesAndReceiptsKeepTheirTenantWhenItsKeyIsRenamed(String before, String after) {
        CallerContexts sender = ofKey(before, "acme");
        Map<String, String> headers = sender.capture("account:1");
        KeyedRequest first = request(sender.identitiesIn(headers));
        CallerContexts receiver = ofKey(after, "globex");

        receiver.restore(headers).run();

        assertThat(restored).containsExactly("acme");
        assertThat(receiver.tenants().in(headers)).isEqualTo(sender.currentTenant("account:1"));
        assertThat(repeats(request(receiver.identitiesIn(headers)), first)).isTrue();
        assertThat(repeats(request(receiver.identitiesIn(receiver.capture("account:1"))), first))
                .isFalse();
    }

    @Test
    void noOtherValueStandsInForTheTenant() {
        Tenants tenants = ofKey("tenant", null, "tenantCode").tenants();

        assertThat(tenants.in(ofKey("tenant", null, "tenantId").capture("a"))).isNull();
        assertThat(tenants.in(ofKey("com.example.Tenant", null).capture("a"))).isNull();
        assertThat(tenants.in(Map.of("context:tenantCode", "AA==", "context:database-tenant", "AA==")))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"TENANT_ID, com.example.Contexts.CURRENT", "com.example.Contexts.CURRENT, tenant"})
    void aMessageKeepsItsTenantBetweenAnAccessorAndAField(String before, String after) {
        CallerContexts sender = ofKey(before, "acme");

        assertThat(ofKey(after, null).tenants().in(sender.capture("a")))
                .isNotNull()
                .isEqualTo(sender.currentTenant("a"));
    }

    @Test
    void aReceiverWithAnotherKeyTakesNoSimilarNameForTheTenant() {
        Map<String, String> headers =
                ofKey("com.example.Contexts.CURRENT", null, "tenantCode").capture("a");

        assertThat(ofKey("tenant", null).tenants().in(headers)).isNull();
    }

    @Test
    void aMessageRunsWithoutAnOptionalValueThatThisNodeCannotRead() {
        Map<String, String> headers = new HashMap<>(nodeOf("ann", "1").capture("account:1"));
        headers.put("context:request", "/////w==");
        headers.put("context:unknown", "/////w==");

        nodeOf(null, null).restore(headers).run();

        assertThat(restored).containsExactly("ann");
    }

    @Test
    void aFutureThatCompletesOnTheThreadOfItsCallerLeavesThatThreadItsContext() {
        AtomicReference<Object> user = new AtomicReference<>();
        ContextPropagator clearing = new ContextPropagator() {
            @Override
            public String name() {
                return "user";
            }

            @Override
            public Object capture() {
                return user.get();
            }

            @Override
            public Runnable restore(Object value) {
                user.set(value);
                return () -> user.set(null);
            }
        };
        CallerContexts ofUser = new CallerContexts(List.of(clearing), new PlainCodec(), SizeLimits.NONE);
        user.set("ann");

        ofUser.completeFor(ofUser.capture("cart"), () -> {});

        assertThat(user.get()).isEqualTo("ann");
    }
}
