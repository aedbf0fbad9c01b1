/**
 * Delivers durable messages and events.
 *
 * <p>Both are rows of one table, and {@code turn.Attempt} has all that happens before, in and after one attempt at a row.
 * They differ in their readers. {@code turn.OrderedReader} gives a child one message at a time, as a turn.
 * {@code ParallelReader} runs several events at once, each through {@code ListenerCall}.
 *
 * <h2>Listeners</h2>
 *
 * <p>One child owns each durable listener, and takes its events from the table of durable messages.
 *
 * <p>An event is a message to the one child that owns its listener, so it needs no claim. That child has no state, and
 * its events are no turns.
 *
 * <ul>
 *   <li><b>The deletion is the fence.</b> A transactional method commits only if its statement deletes the event. So an
 *       instance that was replaced cannot add a second effect.
 *   <li><b>Other methods share their deletions</b>, every 50 ms and before the child stops. {@code EventSupply} leaves
 *       an event out of its reads until the change of its row has committed.
 *   <li><b>A batch is one call</b>, with an attempt for each event. {@code EventBatches} says which events may share it.
 *   <li><b>A failed event waits like a delayed message</b>, so no read has to skip it.
 *   <li><b>A move waits for a moment without attempts.</b> A stop cannot be undone, and a hanging method would keep the
 *       listener stopped on both nodes.
 *   <li><b>An interrupted method is not finished.</b> It may have caught the interruption and skipped work, so
 *       {@code RunningMethods} remembers each one.
 *   <li><b>The bound for all listeners follows the pool.</b> The library cannot see which methods use the database, and
 *       {@code PoolGate} must not let a slow provider stop the others.
 *   <li><b>After a failover, the events of the first batch are suspects</b>, and their attempts are noted in advance.
 *       If the listener had only just started on the lost node, it begins 3 s late, so that an event which kills nodes at once
 *       does not put the whole child into quarantine. For the sake of other children, an event waits 5 s after its second loss.
 * </ul>
 *
 * <p>{@code messages.pml} checks the first two rules with {@code LISTENER}.
 *
 * <h2>Keys</h2>
 *
 * <p>The row of an event has a hash of its key. {@code KeysInTurn} goes round the keys in an index, and {@code KeyChoice}
 * picks among their first events. No row locks a key, so operators cannot leave one locked. {@code docs/design/keys.md} has more.
 *
 * <ul>
 *   <li><b>Each read of a key begins at its lowest id</b>, and looks for a failed event before that in the same statement.
 *   <li><b>The next event waits for the deletion of the last one</b>, so a kill repeats no event after its successor.
 *   <li><b>A key that is held back costs a step in each round.</b> A key whose event has ended is looked up directly.
 *       So are those of the newest events while a round is long. Reads that find nothing take at most half of the time.
 *   <li><b>While many keys are held back, rounds are rare.</b> {@code KeyWatch} names the keys that have changed.
 *   <li><b>Unequal keys can share a hash.</b> {@code KeyVariants} tells them apart.
 *   <li><b>No end of the child frees a key.</b> A failed event is never set aside, and an attempt that outlives an abandoned
 *       child counts like a loan.
 *   <li><b>After a failover, the first events of all keys are suspects</b>, because any of them may have been running.
 * </ul>
 *
 * <p>{@code messages.pml} checks the first two with {@code KEYED}.
 *
 * <h2>Other nodes</h2>
 *
 * <p>Only the child chooses events, so the order and the limits need no agreement. {@code RemoteDispatcher} gives an attempt to the
 * node that has the fewest, whose {@code Borrower} begins it at once or refuses it.
 *
 * <ul>
 *   <li><b>A loan keeps its place and its key</b> until its node says that it is over, or has certainly interrupted it. A borrower
 *       does that when it stops its own listeners, so the lender waits as long after the end of its short lease as their successors do.
 *       If the borrower keeps that lease, as in a network partition, the list of active nodes decides.
 *   <li><b>A loan begins only under the short lease of the last question</b>, and none is sent while a question is open. So
 *       a loan that was given up does not begin on a node that wakes and gets a new lease.
 *   <li><b>A new instance asks all nodes before it reads</b>, and takes over the loans that still run.
 *   <li><b>A concurrency that is set counts the attempts of an abandoned child too</b>, until their methods return.
 *   <li><b>A node refuses a loan that a question has overtaken</b>, so its answer stays true.
 *   <li><b>With a rate, a loan expires after 0.1 s</b> of the common clock, so a node that wakes makes no burst.
 *   <li><b>With a rate, a terminated child asks all nodes once more.</b> Its successor has a new record, and counts the first
 *       interval from the last question that its node has got.
 * </ul>
 *
 * <h2>Outbox</h2>
 *
 * <p>The outbox of durable messages and events: inserts them, notifies their receivers, and polls for those that are due.
 * The interface of the table is in {@code bridge}, because the starter implements it.
 *
 * <p>A message is a row of its own. Its sender never touches the receiver's row, not even by a foreign key, or two
 * accounts that pay each other would deadlock. The receiver deletes it just before it writes its own row, and rolls
 * back unless exactly one row goes. So it needs no receipts or numbers that could expire. A method without a
 * transaction is followed by a short one on the store's data source, which quick methods share ({@code turn.SharedCommit}).
 *
 * <ul>
 *   <li><b>A send is one {@code INSERT} at its place</b>, with Spring's translation of exceptions. A buffer would run
 *       its statements between those of the application, and so change what {@code last_insert_id()}, {@code lastval()}
 *       and {@code ROW_COUNT()} return. It would also miss a savepoint that is set without Spring. So only {@code inBulk}
 *       has a buffer.
 *   <li><b>No cursor.</b> Ids commit out of order, so {@code OrderedReader} always reads the lowest ones that remain.
 *       The order needs a sequence without a cache. Only a listener without a key begins its reads near
 *       the last one, and relies on the sweep for what comes late.
 *   <li><b>Notifications have no content.</b> After the commit, {@code MessageDispatcher} tells the receiver only that
 *       it should read. A notification with the message could overtake one that was lost. {@code LISTEN} would fail
 *       behind PgBouncer. The receiver answers a notification after one batch, or after one second.
 *   <li><b>One rule admits all work.</b> A {@code FairShareGate} lets groups take turns by its {@code FairSharePolicy}, and keeps
 *       places for groups that have none. The rule is used in three places. On the sender, it limits the
 *       notifications, and so the number of children that wake. On the host, it limits the receivers, because
 *       notifications from several nodes meet there. In the pool, it shares the connections among message types, listeners, calls,
 *       and turns that only have to commit. A notification without an answer loses its place after 2 s, unless its node
 *       is busy with that type.
 *   <li><b>Memory sets the pace too.</b> A receiver that has just woken delays its first reply, until the node has had
 *       time to passivate states of the same size.
 *   <li><b>A notification creates its receiver only for messages that were just committed or read.</b> Two nodes can
 *       still do that for the same message. A child that finds nothing after such a notification, and has done nothing
 *       else since it was created, terminates itself.
 *   <li><b>Each sweep polls</b> for lost notifications, delays and retries. It sets {@code due_at} to 0 for the
 *       messages whose delay has ended, and then finds the receivers that have work. The starter's package
 *       {@code jdbc} describes its queries under "Backlogs".
 *   <li><b>An attempt is noted in advance only after a failover.</b> So the usual message costs no write but its
 *       deletion, and the first loss of a node is only assumed.
 *   <li><b>A pause is a row</b> whose {@code supervisor_name} begins with {@code ~paused}. Each read of a batch looks
 *       for it, so no node can have missed it.
 *   <li><b>A message to its own sender names that child's start.</b> A later child with the same name deletes it
 *       without running it. So no way to end a child has to be atomic with that deletion.
 *   <li><b>A row names the child that has sent it</b> in its first header, so that {@code SentRows} finds it for a purge.
 *       Only PostgreSQL has an index for that search, which otherwise reads the beginning of each message.
 *   <li><b>A failure is written after the rollback</b>, and only while the receiver's row has the incarnation that has
 *       failed. A dead letter holds back the later messages, because skipping it would break the order silently.
 *   <li><b>A failure is saved whatever its text.</b> If the server refuses a character, {@code StorableText} writes the
 *       text again with escapes such as {@code <U+1F642>}.
 * </ul>
 *
 * <p>{@code tests/models/messages.pml} checks the order, and shows why there is no cursor, no content in a
 * notification, and no deletion after the commit.
 *
 * <p>The content has format 10 ({@code MessageContent}): a UUID, the signature of the method, the headers with the
 * trace and the context, and the arguments in the format of all values. A message that must not create its receiver has
 * format 11, with a second UUID: the start of its receiver, or zeros for any.
 */
@NullMarked
package io.github.distributedsupervisor.internal.delivery;

import org.jspecify.annotations.NullMarked;
