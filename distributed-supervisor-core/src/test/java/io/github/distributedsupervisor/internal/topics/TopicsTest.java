package io.github.distributedsupervisor.internal.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.internal.topics.TopicNetwork.Node;
import io.github.distributedsupervisor.operations.TopicStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicsTest {

    private final TopicNetwork network = new TopicNetwork(TopicNetwork.SMALL);
    private final Node first = network.start();
    private final Node second = network.start();
    private final Topic<Integer> here = first.topic("numbers", Integer.class);
    private final Topic<Integer> there = second.topic("numbers", Integer.class);

    private <T> Collector<T> subscribe(Topic<T> topic) {
        Collector<T> collector = Collector.of(topic);
        network.settle();
        assertThat(collector.subscription).isNotNull();
        return collector;
    }

    /** The subscription of a callback waits, so a stream has its topic confirmed first. Returns messages and "missed". */
    private List<Object> listen(Topic<?> topic) {
        Collector<?> opener = subscribe(topic);
        List<Object> heard = new ArrayList<>();
        topic.subscribe(heard::add, () -> heard.add("missed"));
        opener.subscription.cancel();
        return heard;
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @Test
    void messageTravelsOnceToEachNodeWithSubscribersAndToNoOther() {
        Node without = network.start();
        List<Collector<Integer>> all = List.of(subscribe(there), subscribe(there), subscribe(here));
        int framesBefore = second.frames;

        upTo(100).forEach(here::publish);
        network.settle();

        assertThat(all).allSatisfy(each -> assertThat(each.elements).isEqualTo(upTo(100)));
        assertThat(second.received).isEqualTo(100);
        assertThat(second.frames - framesBefore).isEqualTo(2);
        assertThat(without.received).isZero();
        assertThat(second.topics.statistics()).isEqualTo(new TopicStatistics(1, 2, 0, 0, 200, 0));
    }

    @Test
    void topicWithoutSubscribersLeavesNothingBehind() {
        subscribe(there).subscription.cancel();
        network.settle();

        here.publish(1);
        network.pass(3);

        assertThat(second.received).isZero();
        assertThat(second.topics.statistics()).isEqualTo(TopicStatistics.NONE);
        assertThat(network.isAsleep()).isTrue();
    }

    @Test
    void streamBeginsOnlyWhenTheOtherNodesKnowOfIt() {
        Collector<Integer> collector = Collector.of(there);
        network.runSubscribers();
        assertThat(collector.subscription).isNull();

        collector.onBegin = () -> here.publish(1);
        network.settle();

        assertThat(collector.elements).containsExactly(1);
    }

    @Test
    void currentStateIsLoadedAfterTheBeginningAndComesFirst() {
        Collector<Integer> collector = Collector.of(
                there.stream(() -> {
                    here.publish(2);
                    return 1;
                }),
                2);
        Collector<Integer> withoutState = Collector.of(there.stream(() -> null), 1);
        network.settle();

        assertThat(collector.elements).containsExactly(1, 2);
        assertThat(withoutState.elements).containsExactly(2);
    }

    @Test
    void newNodePublishesBeforeItHasHeardOfAnySubscriber() {
        List<Object> heard = listen(here);
        Node joined = network.join();
        network.pass(2);

        joined.attach();
        joined.topic("numbers", Integer.class).publish(1);
        network.pass(2);

        assertThat(heard).containsExactly(1);
    }

    @Test
    void rollingRestartLosesNothingAndTellsNobody() {
        List<Object> heard = listen(here);
        upTo(50).forEach(there::publish);

        network.closeInOrder(second);
        network.pass(2);
        network.remove(second);
        Topic<Integer> ofSuccessor = network.start().topic("numbers", Integer.class);
        List<Object> heardLater = listen(ofSuccessor);
        ofSuccessor.publish(50);
        network.pass(3);

        assertThat(heard).isEqualTo(upTo(51));
        assertThat(heardLater).containsExactly(50);
        assertThatThrownBy(() -> there.publish(1)).isInstanceOf(SupervisorClosedException.class);
    }

    @Test
    void nodeThatKnowsNoTopicsGetsOneFrameAndIsNotMissed() {
        List<Object> heard = listen(here);
        Node old = network.join();
        old.old = true;
        old.attached = true;
        network.pass(5);
        here.publish(1);
        listen(first.topic("other", Integer.class));
        network.pass(5);

        network.remove(old);
        network.pass(2);

        assertThat(old.frames).as("one from each node").isEqualTo(2);
        assertThat(heard).containsExactly(1);
    }

    @Test
    void lostNodeFailsStreamsAndTellsCallbacksWhichGoOn() {
        Collector<Integer> stream = subscribe(here);
        List<Object> heard = listen(here);

        network.remove(second);
        network.pass(1);
        here.publish(1);
        network.settle();

        assertThat(stream.reason()).isEqualTo(Reason.UNREACHABLE);
        assertThat(stream.failure).hasMessageContainingAll("topic 'numbers'", second.id, "was lost");
        assertThat(stream.elements).isEmpty();
        assertThat(heard).containsExactly("missed", 1);
    }

    @Test
    void mergeTellsBothSidesAgain() {
        List<Object> heardHere = listen(here);
        List<Object> heardThere = listen(there);
        network.connect(List.of(first));
        network.connect(List.of(second));
        network.pass(1);
        here.publish(1);
        there.publish(2);

        network.merge(second);
        network.pass(2);
        here.publish(3);
        network.settle();

        assertThat(heardHere).containsExactly("missed", 1, "missed", 3);
        assertThat(heardThere).containsExactly("missed", 2, "missed", 3);
    }

    @Test
    void frameThatHasFailedIsNotTakenWhenItComesLate() {
        List<Object> heard = listen(there);
        here.publish(1);
        TopicNetwork.Packet late = network.packets.remove(0);
        late.fails().run();
        network.pass(1);
        here.publish(2);
        network.settle();

        late.arrives().run();
        network.settle();

        assertThat(heard).containsExactly("missed", 2);
    }

    @Test
    void silentNodeIsReportedAlsoToNewSubscribersAndAgainWhenItAnswers() {
        List<Object> heard = listen(here);
        for (int i = 0; i < Peer.SILENT_TICKS + 2; i++) {
            network.tick();
        }
        Collector<Integer> meanwhile = Collector.of(here);
        network.runSubscribers();
        assertThat(heard).containsExactly("missed");
        assertThat(meanwhile.failure).hasMessageContaining("silent for 10 s");

        network.pass(2);
        there.publish(1);
        network.settle();

        assertThat(heard).containsExactly("missed", "missed", 1);
    }

    @Test
    void standbyRefusesPublishersAndTellsSubscribers() {
        List<Object> heard = listen(here);
        first.cutOff = "it is a standby";
        network.pass(3);

        assertThat(heard).containsExactly("missed");
        assertThat(subscribe(here).reason()).isEqualTo(Reason.UNREACHABLE);
        assertThatThrownBy(() -> here.publish(1))
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessage("nothing was published to the topic 'numbers', because it is a standby");
    }

    @Test
    void subscriberGetsNoMessageOfItsPredecessorWithoutTheNextOne() {
        Collector<Integer> before = subscribe(there);
        here.publish(1);
        TopicNetwork.Packet slow = network.packets.remove(0);
        before.subscription.cancel();
        network.settle();
        here.publish(2);
        Collector<Integer> after = subscribe(there);
        here.publish(3);

        slow.arrives().run();
        network.settle();

        assertThat(after.elements).containsExactly(3);
    }

    @Test
    void slowSubscriberFailsAloneWithinTheMemory() {
        Collector<Integer> slow = Collector.of(there.stream(), 1);
        Collector<Integer> fast = subscribe(there);
        Collector<Integer> behindElsewhere = Collector.of(second.topic("other", Integer.class).stream(), 0);
        network.settle();
        first.topic("other", Integer.class).publish(7);

        for (int i = 0; i < 2_000; i++) {
            here.publish(i);
            network.settle();
            assertThat(second.topics.statistics().bufferedBytes()).isLessThanOrEqualTo(64 * 1024);
        }
        behindElsewhere.subscription.request(1);
        network.settle();

        assertThat(slow.elements).containsExactly(0);
        assertThat(slow.reason()).isEqualTo(Reason.TOO_SLOW);
        assertThat(fast.elements).isEqualTo(upTo(2_000));
        assertThat(behindElsewhere.elements).containsExactly(7);
        assertThat(second.topics.statistics().bufferedBytes()).isZero();
    }

    @Test
    void subscriberThatTakesNothingForAMinuteFailsButNotOneThatGoesOn() {
        Collector<Integer> stuck = Collector.of(here.stream(), 0);
        Collector<Integer> slow = Collector.of(here.stream(), 0);
        network.settle();
        upTo(10).forEach(here::publish);

        for (int i = 1; i <= 8; i++) {
            slow.subscription.request(1);
            network.pass(10);
            if (i == 5) {
                assertThat(stuck.failure).isNull();
            }
        }

        assertThat(stuck.reason()).isEqualTo(Reason.TOO_SLOW);
        assertThat(slow.failure).isNull();
    }

    @Test
    void floodOfOneTopicToAnotherNodeHarmsNoOtherTopic() {
        List<Object> flooded = listen(there);
        List<Object> quiet = listen(second.topic("quiet", Integer.class));

        for (int i = 0; i < 2_000; i++) {
            here.publish(i);
            if (i % 100 == 0) {
                first.topic("quiet", Integer.class).publish(i / 100);
            }
            assertThat(first.topics.statistics().bufferedBytes()).isLessThan(65 * 1024);
        }
        network.settle();

        assertThat(quiet).isEqualTo(upTo(20));
        assertThat(flooded).startsWith(0, "missed").endsWith(1_998, 1_999);
    }

    @Test
    void tenThousandTopicsNeedNoTrafficButForTheirOwnMessages() {
        List<Collector<Integer>> all = upTo(10_000).stream()
                .map(i -> Collector.of(second.topic("topic-" + i, Integer.class)))
                .toList();
        network.settle();
        int framesBefore = first.frames + second.frames;

        first.topic("topic-7", Integer.class).publish(7);
        network.pass(3);

        assertThat(first.frames + second.frames - framesBefore).isEqualTo(1 + 3);
        assertThat(all).filteredOn(each -> !each.elements.isEmpty()).containsExactly(all.get(7));
    }

    @Test
    void streamsAreLimited() {
        List<Collector<Integer>> all =
                upTo(20_001).stream().map(i -> Collector.of(here)).toList();
        network.settle();
        all.get(0).subscription.cancel();

        assertThat(all).filteredOn(each -> each.failure != null).containsExactly(all.get(20_000));
        assertThat(all.get(20_000).reason()).isEqualTo(Reason.OVERLOADED);
        assertThat(subscribe(here).failure).isNull();
    }

    record Basket(List<String> items) {}

    @Test
    void eachSubscriberGetsItsOwnCopyOfAMutableMessage() {
        Topic<Basket> baskets = first.topic("baskets", Basket.class);
        Collector<Basket> one = subscribe(baskets);
        Collector<Basket> other = subscribe(baskets);
        Basket basket = new Basket(new ArrayList<>(List.of("tea")));

        baskets.publish(basket);
        basket.items().add("of the publisher");
        network.settle();
        one.elements.get(0).items().add("of a subscriber");

        assertThat(other.elements).containsExactly(new Basket(List.of("tea")));
    }

    @Test
    void messageOfAnotherTypeIsAGap() {
        List<Object> heard = listen(there);
        Collector<Integer> stream = subscribe(there);

        first.topic("numbers", String.class).publish("one");
        here.publish(2);
        network.settle();

        assertThat(heard).containsExactly("missed", 2);
        assertThat(stream.reason()).isEqualTo(Reason.UNREADABLE);
        assertThat(stream.failure).hasMessageContaining("java.lang.String instead of a java.lang.Integer");
    }

    @Test
    void whatACallCouldNotSendIsRefusedAlsoWithoutSubscribers() {
        Topic<Object> any = first.topic("any", Object.class);

        assertThatThrownBy(() -> any.publish(new java.io.File("x")))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("topic 'any'");
        assertThatThrownBy(() -> any.publish("x".repeat(5_000)))
                .isInstanceOf(MessageTooLargeException.class)
                .hasMessageStartingWith("a message to the topic 'any'");
        assertThatThrownBy(() -> first.topic("", Object.class)).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> first.topic("a", int.class)).hasMessageContaining("Integer");
    }

    @Test
    void callbackThatThrowsGetsTheNextMessage() {
        subscribe(here);
        List<Integer> heard = new ArrayList<>();
        here.subscribe(number -> heard.add(10 / number));

        List.of(0, 5).forEach(here::publish);
        network.settle();

        assertThat(heard).containsExactly(2);
    }

    @Test
    void shutdownEndsStreamsButNotCallbacks() {
        Collector<Integer> stream = subscribe(here);
        List<Object> heard = listen(here);

        first.topics.beginShutdown();
        network.pass(5);
        there.publish(1);
        network.settle();

        assertThat(stream.reason()).isEqualTo(Reason.CLOSED);
        assertThat(subscribe(here).reason()).isEqualTo(Reason.CLOSED);
        assertThat(heard).containsExactly(1);
    }

    private static PublishingInstance publishAsChild(Topic<Integer> topic, int message, boolean neverCommits) {
        PublishingInstance instance = new PublishingInstance();
        Publication.Holder before = Publication.holdWith(new Publication.Holder() {
            @Override
            public PublishingInstance instance() {
                return instance;
            }

            @Override
            public boolean holds() {
                return neverCommits;
            }

            @Override
            public void hold(Publication publication) {}
        });
        topic.publish(message);
        Publication.holdWith(before);
        return instance;
    }

    @Test
    void successorOfAChildOvertakesItsMessagesOnlyWithAGap() {
        List<Object> heard = listen(here);
        PublishingInstance inTime = publishAsChild(there, 1, false);
        network.settle();
        inTime.end(false);

        publishAsChild(there, 2, false).end(false);
        publishAsChild(here, 3, false);
        network.settle();

        assertThat(heard).containsExactly(1, 3, 2, "missed");
    }

    @Test
    void publicationThatOutlastsItsSupervisorIsAGap() {
        List<Object> heard = listen(here);
        publishAsChild(there, 1, true);

        assertThat(second.topics.close()).isTrue();
        network.settle();
        network.remove(second);
        network.pass(1);

        assertThat(heard).containsExactly("missed");
    }
}
