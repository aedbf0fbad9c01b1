package io.github.distributedsupervisor;

/** The tests of the database mode let the rows own the children, unless they run with {@code -Dcluster.records=memory}. */
public final class RecordsUnderTest {

    public static final String PROPERTY = "cluster.records";
    private static final String PLACE = System.getProperty(PROPERTY, "database");
    public static final boolean IN_DATABASE = PLACE.equals("database");

    /** For the nodes, which also refuse a mistyped value. */
    public static final String SETTING = "distributed-supervisor.cluster.records=" + PLACE;

    /** The column {@code nodes} of a list without nodes. */
    public static final String EMPTY_LIST = IN_DATABASE ? "~rows " : "";

    private RecordsUnderTest() {}
}
