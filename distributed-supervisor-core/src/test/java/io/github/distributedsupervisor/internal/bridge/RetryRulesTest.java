package io.github.distributedsupervisor.internal.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryRulesTest {

    private static RetryRules rules(long id, MessageFailure last) {
        return new RetryRules(
                new StoredMessage(id, "mail:a", 0, new byte[0], last),
                MessagePolicy.USUAL,
                last == null ? 0 : last.retryAt());
    }

    private static RetryRules after(MessageFailure last) {
        return rules(1, last);
    }

    /** The retries until the dead letter, or the first 5,000. */
    private static List<MessageFailure> retries(Function<RetryRules, MessageFailure> attempt) {
        return Stream.iterate(
                        attempt.apply(rules(1, null)),
                        each -> each.retryAt() != MessageFailure.NEVER,
                        last -> attempt.apply(rules(1, last)))
                .limit(5_000)
                .toList();
    }

    @Test
    void theUsualAttemptsOutlastADay() {
        List<MessageFailure> all = retries(rules -> rules.crashed("down"));

        assertThat(Duration.ofMillis(all.get(all.size() - 1).retryAt()).toHours())
                .isBetween(24L, 34L);
    }

    @Test
    void theEndOfItsReceiverRefusesOnlyAMessageThatMayBeAtFault() {
        RetryRules first = rules(1, null);
        String conflict = RetryRules.ITS_RECEIVER + "has met a conflict";
        List<MessageFailure> timeouts = retries(rules -> rules.failedTransiently(conflict, false));

        assertThat(List.of(
                        first.failedTransiently(conflict, true),
                        timeouts.get(2),
                        first.notBegun(RetryRules.ITS_RECEIVER + "has got no connection"),
                        first.unreached("a standby"),
                        after(first.beforeAttempt(1)).unreached("a standby")))
                .allMatch(sound -> rules(1, sound).outlivesItsReceiver());
        assertThat(List.of(
                        timeouts.get(3),
                        first.crashed("a bug"),
                        first.retryLater("not paid yet", null),
                        first.untried("no such method"),
                        first.failedFatally(0, "no memory"),
                        first.deadLetter(conflict)))
                .noneMatch(own -> rules(1, own).outlivesItsReceiver());
    }

    @Test
    void anOutageIsRetriedForAWeekAndLeavesAllAttempts() {
        List<MessageFailure> all = retries(rules -> rules.retryLater("down", null));

        MessageFailure last = all.get(all.size() - 1);
        assertThat(Duration.ofMillis(last.retryAt()).toHours()).isEqualTo(7 * 24);
        assertThat(after(last).crashed("a bug").attempts()).isOne();
    }

    @Test
    void transientFailuresHaveGrowingPausesAndALimit() {
        List<MessageFailure> all = retries(rules -> rules.failedTransiently("timeout", false));

        assertThat(all)
                .hasSize(MessagePolicy.USUAL.maxAttempts() - 1)
                .filteredOn(each -> each.retryAt() < 30_000)
                .hasSizeBetween(4, 5);
        assertThat(retries(rules -> rules.notBegun("no connection"))).hasSize(5_000);
    }

    @Test
    void messagesThatFailTogetherReturnApart() {
        assertThat(LongStream.range(0, 100)
                        .map(id -> rules(id, null).crashed("a bug").retryAt())
                        .distinct())
                .hasSizeGreaterThan(50)
                .allMatch(delay -> delay >= 750 && delay <= 1_000);
    }

    @Test
    void onlyALostHostOrAFatalErrorCountsAgainstAMessage() {
        MessageFailure begun = after(null).beforeAttempt(after(null).losses(true));

        assertThat(after(null).losses(false)).isZero();
        assertThat(after(begun).losses(false)).as("after an orderly stop").isOne();
        assertThat(after(after(begun).untried("no node")).losses(true)).isEqualTo(2);
        assertThat(after(after(begun).crashed("it has survived")).losses(false)).isZero();
        assertThat(retries(rules -> rules.failedFatally(rules.losses(false), "no memory")))
                .hasSize(2);
    }

    @Test
    void aTypeOverridesOnlyWhatItNamesAndAMistakeNamesItsProperty() {
        MessagePolicy.Overrides slow = new MessagePolicy.Overrides(null, null, Duration.ofHours(1), null, null);

        assertThat(new MessagePolicies(MessagePolicy.USUAL, Map.of("textmessage", slow)).of("text-message"))
                .isEqualTo(new MessagePolicy(32, 400, Duration.ofHours(1), Duration.ofHours(1), Duration.ofDays(7)));
        assertThatThrownBy(() -> new MessagePolicies(
                        MessagePolicy.USUAL, Map.of("mail", new MessagePolicy.Overrides(0, null, null, null, null))))
                .hasMessage("messages.types.mail.concurrency must be at least 1");
    }
}
