package io.github.distributedsupervisor.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.placement.decisions.Declarations;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeclarationRepliesTest {

    private static byte[] replyOf(boolean hasTenants) {
        Declarations none = new Declarations(Map.of(), Map.of(), Set.of());
        return Base64.getDecoder()
                .decode(Objects.requireNonNull(
                        DeclarationReplies.of(none, hasTenants).text()));
    }

    /** A node of 0.6.0 reads the last byte, and would otherwise erase the owners of entities. */
    @Test
    void aNodeWithTenantsAsksOlderNodesToApplyNoTemplates() {
        assertThat(replyOf(true)).endsWith(0);
        assertThat(replyOf(false)).endsWith(1);
    }
}
