/*
 * A process holds an entity by its short lease, while another new node and one of 0.7.0 enter and leave the list of active nodes
 * (docs/design/short-lease.md). The old node takes from any host outside the list when the wait of the list is over.
 *
 * Checked: it never takes from a process whose lease lasts; no turn begins after such a take; and new nodes never wait as long as
 * the list has had no old node and has dropped nobody, as in an ordinary restart.
 *
 * No step is forced. A change of the list commits at any later time, and its author is not told. The process may be born at any time.
 * Simplified: all clocks run at one speed; nobody deletes the row of the lease, which is the worst case; any node may replace the
 * list at any time; one change is under way. Assumed: the old node asks a listed host, and all nodes have the same settings.
 */
#define HOST 0
#define NEW 1
#define OLD 2
#define NOBODY 3
#define SHORT 1 /* the short lease, and the wait of an empty list, which only old nodes obey */
#define HOLD 2  /* the usual wait */
#define me _pid
#define bitOf(p) (1 << (p))
#define has(nodes, p) (((nodes) & bitOf(p)) != 0)
#define EACH for (k : 0 .. 2)
#define DOWN(x) x = x - (x > 0)

/* the list, and a change that is under way */
byte list = bitOf(NEW), rowWait, author = NOBODY, nextList, nextWait;
bit ordinary = 1;

/* whether a node knows the newest list, and how long it still waits */
bit current[3];
byte wait[3];

/* the host's lease */
mtype = { none, sent, counts, countsNot }
mtype renewal = none;
bit born, lease, sinceSent, leaving;

/* whether the list has changed without naming the host before and after, since the last renewal that counted */
bit outside, outsideInReading, outsideSinceReading;

/* its entity, from the commit of the claim on */
bit held, overtaken;

hidden byte k, over, fresh, prompt;

#if defined(COUNTS_BESIDE_OLD)
#define isOpen (list != 0)
#elif defined(COUNTS_WHEN_EMPTY)
#define isOpen (!has(list, OLD))
#else
#define isOpen (list != 0 && !has(list, OLD))
#endif
#ifdef LISTED_WHILE_LEAVING
#define isListed has(list, HOST)
#else
#define isListed (has(list, HOST) && !leaving)
#endif
#ifdef ONLY_IF_KNOWN
#define protects (me != OLD && born)
#else
#define protects (me != OLD)
#endif
#ifdef NO_WAIT_FOR_OLD
#define addsOld(nodes) false
#else
#define addsOld(nodes) (protects && has(nodes, OLD) && !has(list, OLD))
#endif
#ifdef NO_WAIT_WHEN_EMPTY
#define empties(nodes) false
#else
#define empties(nodes) (protects && (nodes) == 0)
#endif
#ifdef NEW_NODES_WAIT
#define ignoresWait false
#else
#define ignoresWait (me != OLD && list == 0 && rowWait < HOLD)
#endif
#ifdef NO_REMAINDER
#define stillWaits (me == OLD && wait[me] > 0)
#else
#define stillWaits (wait[me] > 0)
#endif
#define drops(nodes) ((list & ~(nodes) & ~bitOf(me)) != 0)
#define mayWrite (current[me] && author == NOBODY)

inline endRenewal() { renewal = none; sinceSent = 0; outsideInReading = 0; outsideSinceReading = 0 }
inline lose() { lease = 0; held = 0; overtaken = 0; outside = 0; endRenewal() }

/* GroupRules.next. A listed node writes any list, and another one only a list with itself. */
inline propose(nodes) {
  d_step { mayWrite && (has(list, me) || (has(nodes, me) && (list & (nodes)) == 0)) && (born || !has(nodes, HOST)) ->
    author = me; nextList = nodes;
    nextWait = (drops(nodes) || stillWaits || addsOld(nodes) -> HOLD : (empties(nodes) -> SHORT : 0));
    ordinary = ordinary && !drops(nodes) && !has(nodes, OLD);
    if
    :: me == HOST && !has(nodes, HOST) -> leaving = 1;
#ifndef LEAVES_WITH_LEASE
       lose()
#endif
    :: else
    fi }
}

active [3] proctype node() {
end:
  do
  :: d_step { !current[me] ->
       current[me] = 1; wait[me] = (ignoresWait -> 0 : rowWait);
       prompt = me == OLD || !ordinary || wait[me] == 0; assert(prompt) }
  :: propose(0) :: propose(1) :: propose(2) :: propose(3) :: propose(4) :: propose(5) :: propose(6) :: propose(7)

  /* the old node's take; its statement demands the term */
  :: d_step { me == OLD && has(list, OLD) && current[OLD] && wait[OLD] == 0 && !has(list, HOST) && held ->
       over = !lease; assert(over); overtaken = 1 }
  od
}

active proctype host() {
end:
  do
  /* an insert or a renewal: send; read the list; hear the answer, or give up */
  :: d_step { renewal == none -> renewal = sent; sinceSent = 1 }
  :: d_step { renewal == sent -> born = 1; renewal = (isListed || isOpen -> counts : countsNot); outsideInReading = outside }
  :: d_step { renewal == counts ->
#ifndef GOES_ON
       if :: !lease && outsideInReading -> held = 0; overtaken = 0 :: else fi; /* a new id */
#endif
       lease = sinceSent; outside = outsideSinceReading; endRenewal() }
  :: d_step { renewal != none -> endRenewal() }

  :: d_step { lease && !held -> held = 1 }
  :: d_step { lease && held -> fresh = !overtaken; assert(fresh) }
  od
}

active proctype world() {
end:
  do
  :: d_step { author != NOBODY ->
       if :: !has(list & nextList, HOST) -> outside = 1; outsideSinceReading = renewal == counts :: else fi;
       list = nextList; rowWait = nextWait; author = NOBODY; nextList = 0; nextWait = 0; leaving = 0;
       EACH { current[k] = 0; wait[k] = 0 }; skip }
  :: d_step { lease = 0; sinceSent = 0; EACH { DOWN(wait[k]) }; skip }
  od
}
