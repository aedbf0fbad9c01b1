package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class IgnoredArgumentsTest {

    private static final String WARNING = "getOrStart has found child 'feed' with other arguments";

    record Feed(String url) implements Child {
        @Override
        public Object onCall(Object message) {
            return url;
        }
    }

    @Test
    void eachNodeWarnsOnceThatAChildKeepsItsArgumentsAndNamesAWayThatWorks() {
        ChildSpec feed = ChildSpec.of("feed").name("feed");
        try (LogLines log = new LogLines();
                TestCluster cluster = TestCluster.of(
                        2, node -> node.childType("feed", arguments -> new Feed((String) arguments.get(0))))) {
            cluster.nodes.forEach(node -> node.supervisor().getOrStart("feed", feed.args("old")));
            cluster.nodes.forEach(node -> node.supervisor().getOrStart("feed", feed.args("old")));
            cluster.nodes.forEach(node -> node.supervisor().getOrStart("feed", feed));
            assertThat(log.with(WARNING)).isEmpty();

            cluster.nodes.forEach(node -> node.supervisor().getOrStart("feed", feed.args("new")));
            cluster.nodes.forEach(node -> node.supervisor().getOrStart("feed", feed.args("newer")));
            assertThat(log.with(WARNING)).hasSize(2);
            assertThat(cluster.first().<String>call("feed", "url")).isEqualTo("old");

            cluster.first().update(feed.args("new"));
            assertThat(cluster.first().<String>call("feed", "url")).isEqualTo("new");
        }
    }

    @Test
    void anotherOrderOfASetIsNoDifference() {
        ChildSpec feed = ChildSpec.of("feed");
        try (LogLines log = new LogLines();
                TestCluster cluster = TestCluster.of(1, node -> node.childType("feed", arguments -> new Feed("")))) {
            cluster.first().getOrStart("feed", feed.args(new LinkedHashSet<>(List.of("news", "sport", "weather"))));
            cluster.first().getOrStart("feed", feed.args(new LinkedHashSet<>(List.of("sport", "weather", "news"))));

            assertThat(log.with(WARNING)).isEmpty();
        }
    }
}
