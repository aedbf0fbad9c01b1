package io.github.distributedsupervisor.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;

/**
 * The classes of the core that may wait or queue, each with its bound. A bound that users can run into also belongs
 * into docs/reference/limits.md.
 */
final class WaitsAndQueues {

    /** Only callers, children and threads that exist for waiting may wait. */
    static final DescribedPredicate<JavaClass> WAITS = listed(
            "WAITS",
            "Waits", // the confirmation of a checkpoint: 30 s, or until the child is fenced
            "DefaultOperations", // a declared child that is to be paused: 10 s
            "NamedTopic", // the other nodes to confirm a subscription: 2 s
            "PublishingInstance", // the last messages of a stopped child to arrive: 1 s
            "NodeQuestions", // the answers of other nodes: 2 s
            "DefaultSupervisor", // a start, a termination, a release: start-timeout; a record: call-timeout
            "ElasticExecutor", // the futures of Messenger, DefaultSupervisor and LinkedGroup
            "EventDispatcher", // listeners, on close: 1 s
            "Farewells", // the other members to confirm a shutdown: 500 ms
            "LinkedGroup", // the first start of a linked child, or its stop by its parent: start-timeout
            "MapWrites", // a write into the map: 60 s
            "GuardedPlacement", // the application's placement strategy: 500 ms
            "HazelcastTransport", // other nodes to fetch their last replies, on close: 1 s
            "ManyRecords", // a query or a large record: Hazelcast's call timeout for a silent member
            "Messenger", // an answer: the timeout of the call
            // joining: 2 s for the nodes, 2 s for the lease; leaving: 1 s for the nodes,
            // drain-timeout (twice on a node that decides nothing), 5 s for the store, 2 s each for casts and topics;
            // another drain: as long as that
            "NodeRuntime",
            "Registry", // measuring the map, on a thread for reads: Hazelcast's call timeout
            "FairShareGate", // as long as the caller says
            "ServiceTransactions", // a minute for a place, and then for one transaction at a time
            "ListenerCall", // a minute for a place
            "ParallelReader", // in onStop, whose limit interrupts the methods and then abandons the child
            "TransactionQueue", // a place for the transaction after a method: 2 s
            "RowCommit", // a change of the host, before the row is written: 2 s
            "SplitMerge", // children to stop before a merge: 5 s
            "StoreReader"); //  up to 100 records: 10 s, then each half of them

    /** These wait without a timeout, for something that always ends. */
    static final DescribedPredicate<JavaClass> UNTIMED_WAITS = listed(
            "UNTIMED_WAITS",
            "DefaultSupervisor", // each request has a timeout, and close ends it
            "ElasticExecutor", // the futures of the others always complete
            "LinkedGroup", // a timer fails each future after start-timeout
            "Messenger"); // timeouts are checked every 20 ms, and close ends all messages

    /** A queue counts its bytes, or holds small entries: a few references and one name, less than 1 KB. */
    static final DescribedPredicate<JavaClass> QUEUES = listed(
            "QUEUES",
            "Batches", // one read, take or question for each open request, for 12 s at most
            "BackgroundWork", // one step for each stream and each publisher that a child consumes
            "Consuming", // 32 elements
            "ElementBuffer", // 16,384 elements or 4 MB for each stream, half of mailbox.max-memory for all
            "ReadStream", // two frames, within the same half
            "Channel", // mailbox.capacity for each child; mailbox.max-in-flight and mailbox.max-memory for all
            "Channels", // one entry for each child with open messages
            "ChildThread", // a few commands of the supervisor
            "ChildTimers", // one entry for each timer
            "CollectionForms", // makes the queues that a message or state contains
            "Doubts", // the objects of one state, while it is searched
            "ElasticExecutor", // one entry for each child without a free thread
            "EventDispatcher", // see ListenerQueue
            "EventRing", // 51,000 unwritten events by default, 8 to 77 MB; the oldest are dropped
            "Exchange", // one round for each registration and watch that begins, for 2 s at most
            "ChildWriter", // a few changes of the host, and between two of them one change of the child
            "HeldAnswers", // mailbox.max-memory for all, and one answer more for each child
            "HintQueue", // for each child, the copies of its record that no later one replaces
            "Inbox", // one reply for each open message of a node, until that was silent for two minutes
            "LinkedGroup", // a few steps for each linked child
            "ListenerQueue", // 32 MB and one event; more are dropped and counted
            "Mailbox", // mailbox.capacity for each child, mailbox.max-memory for all
            "Messenger", // answers without a callback thread: mailbox.max-memory, then asynchronous calls are refused
            "Outbox", // the messages of the channels, for a moment: 256 KB gather, and then they leave
            "Outgoing", // a quarter of mailbox.max-memory for all other nodes; the largest topics are dropped
            "TurnPublications", // what the open turns publish, and what waits up to 30 s for a save
            "OrderedReader", // one batch: 50 small messages, or a large one
            "ReadyEvents", // two batches each of new events and of retries
            "KeyWatch", // four marks for each second between two looks, and for two seconds more
            "FairShareGate", // one entry for each instance that waits, or two pages of receivers of each type
            "RecordCheck", // the records that it has taken out of the map
            "UnsavedRecords", // the newest record of each name
            "StuckChildren", // one entry for each child that had work, and for each start
            // control: a few entries for each child and request, refused while it hangs; audits: 256 or 32 MB;
            // operators: 256 of 7 KB, a read of the history 1.5 MB; placement: one for each waiting thread;
            // threads: child-threads, 16 for stops, one for each job,
            // 64 for the store, one for each processor for callbacks, one for reads
            "ThreadPools",
            "VirtualThreads"); // one thread for each child with messages

    private WaitsAndQueues() {}

    /** Matches the classes with these simple names, and their nested classes. */
    private static DescribedPredicate<JavaClass> listed(String list, String... simpleNames) {
        Set<String> names = Set.of(simpleNames);
        return DescribedPredicate.describe(
                "are in WaitsAndQueues." + list,
                type -> names.contains(type.getName().replaceAll(".*\\.|\\$.*", "")));
    }
}
