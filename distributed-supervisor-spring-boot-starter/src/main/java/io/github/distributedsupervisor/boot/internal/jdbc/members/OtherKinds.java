package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells from the names of their Hazelcast clusters why the nodes of one database cannot join. Pure functions. */
public final class OtherKinds {

    private static final Pattern NAME = Pattern.compile(".*-hz(\\d+\\.\\d+)(-tls)?", Pattern.DOTALL);

    private OtherKinds() {}

    /** Returns a clause that follows "because"; empty if the nodes at these addresses have the own name, or none is running. */
    public static Optional<String> explain(String ownName, List<MemberTable.Node> running, Set<String> addresses) {
        return running.stream()
                .filter(node -> addresses.contains(node.address())
                        && !node.hazelcastName().equals(ownName))
                .findFirst()
                .map(node -> difference(ownName, node.hazelcastName()));
    }

    private static String difference(String ownName, String theirName) {
        Matcher own = NAME.matcher(ownName);
        Matcher theirs = NAME.matcher(theirName);
        if (own.matches() && theirs.matches()) {
            if (!own.group(1).equals(theirs.group(1))) {
                return "they have Hazelcast " + theirs.group(1) + " and this node has " + own.group(1);
            }
            if ((own.group(2) == null) != (theirs.group(2) == null)) {
                return (own.group(2) == null ? "only they have" : "only this node has")
                        + " an SSL bundle (cluster.ssl.bundle)";
            }
        }
        return "their Hazelcast cluster is named '" + LogText.of(theirName) + "', and that of this node '" + ownName
                + "'";
    }
}
