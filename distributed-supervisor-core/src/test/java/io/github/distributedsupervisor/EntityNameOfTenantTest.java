package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EntityNameOfTenantTest {

    private static final List<String> PIECES = List.of(
            "a", "7", ":", "/", " ", "~", "(", ")", "~(", "~)", "~~", "~20", "ä", "\uD83D\uDE00", "x".repeat(17));

    private static String text(Random random, int mostPieces) {
        return random.ints(1 + random.nextInt(mostPieces), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    @Test
    void storedNamesNeverChange() {
        assertThat(EntityName.ofTenant("acme", "cart:42")).isEqualTo("cart:~(acme)42");
        assertThat(EntityName.ofTenant("a b", "cart:acme/7")).isEqualTo("cart:~(a~20b)acme~2F7");
        assertThat(EntityName.ofTenant("t".repeat(41), "cart:42")).isEqualTo("cart:~(~~ORCJwo5N2K3eBpwdUhnV7g)42");
        assertThat(EntityName.ofTenant("acme", "cart:" + "x".repeat(195)))
                .isEqualTo("cart:~(acme)" + "x".repeat(164) + "~)cTnzu76Qf9Q8XJ0-nUWAmg");
    }

    @Test
    void eachPairOfTenantAndIdHasItsOwnValidName() {
        Random random = new Random(133);
        Map<String, List<String>> taken = new HashMap<>();
        int shortened = 0;
        for (int i = 0; i < 20_000; i++) {
            String tenant = text(random, 6);
            String id = text(random, i % 2 == 0 ? 3 : 60);
            if (id.getBytes(StandardCharsets.UTF_8).length > 128) {
                continue;
            }
            String plain = EntityName.of(i % 3 == 0 ? "t".repeat(26) : "cart", id);
            String name = EntityName.ofTenant(tenant, plain);

            assertThat(taken.computeIfAbsent(name, first -> List.of(tenant, plain)))
                    .containsExactly(tenant, plain);
            assertThat(ChildSpec.checkName(name)).hasSizeLessThanOrEqualTo(200);
            assertThat(EntityName.stored(EntityName.readable(name))).isEqualTo(name);
            assertThat(EntityName.tenantOf(EntityName.readable(plain))).isEmpty();
            assertThat(EntityName.stored(EntityName.readable(plain))).isEqualTo(plain);
            assertThat(TenantNames.isOf(tenant, name)).isTrue();
            assertThat(TenantNames.isOf(tenant + "a", name)).isFalse();
            if (TenantNames.isShortened(name)) {
                shortened++;
            } else {
                assertThat(EntityName.idOf(name)).isEqualTo(id);
                assertThat(TenantNames.plainOf(name)).isEqualTo(plain);
            }
        }
        assertThat(shortened).isGreaterThan(100);
    }
}
