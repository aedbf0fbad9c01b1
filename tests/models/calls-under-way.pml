/*
 * One thread sends two messages to an entity that moves between two hosts (docs/design/short-lease.md). Each is a plain call or has
 * a key, and the second need not wait for the answer to the first.
 *
 * Checked: a plain call runs at most once; no call runs for the first time after a later one; a call with a key takes effect at most
 * once, and not after its caller has got a refusal, which frees the key.
 *
 * Each envelope and each answer can be late without limit. The channel may leave its host at any time, and a call may end with an
 * unknown outcome at any time. Assumed, as short-lease.pml shows: only the newest claim begins a turn, and knows all receipts.
 * Simplified: a turn is one step, and a connection keeps its order.
 */
#define CALLS 2
#ifndef CLAIMS
#define CLAIMS 3
#endif
#ifndef SESSIONS
#define SESSIONS 2
#endif
#define hostOf(c) ((c) % 2)
#define EACH for (k : 0 .. CALLS - 1)

mtype = { waiting, underWay, over, answer, refusal, returned }
chan wire[2] = [CALLS * SESSIONS] of { byte, byte, byte, byte }; /* call, session, number in the session, claim */
chan mailbox = [CALLS * SESSIONS] of { byte, byte };             /* call, session */

/* the entity */
byte claim = 1, openSession, expected;
bit ran[CALLS], receipt[CALLS];

/* the channel */
bit keyed[CALLS], refused[CALLS];
mtype state[CALLS] = waiting;
mtype reply[CALLS];                    /* on its way, for the copy that was sent last */
byte sentIn[CALLS], session = 1, number, route = 1;
bit broken;                            /* the session has had a call returned */

hidden byte k, m, s, n, c, once, inOrder, asTold;

#ifdef ANY_CLAIM
#define isMeant true
#else
#define isMeant (c == claim)
#endif
#ifdef REPEATS_PLAIN
#define isRepeated(i) true
#else
#define isRepeated(i) keyed[i]
#endif
#ifdef PASSES_PLAIN
#define firstIsAhead (state[0] != waiting)
#else
#define firstIsAhead (state[0] == over || (state[0] == underWay && sentIn[0] == session))
#endif
#define CLOSED 255

inline tell(what) { if :: state[m] == underWay && sentIn[m] == s -> reply[m] = what :: else fi }
inline returnAll() { do :: nempty(mailbox) -> mailbox ? m, s; tell(returned) :: empty(mailbox) -> break od; skip }
inline settle(i, next) { state[i] = next; reply[i] = 0; sentIn[i] = 0 }

inline send(i) {
  d_step { state[i] == waiting && !broken && (i == 0 || firstIsAhead) ->
    wire[hostOf(route)] ! i, session, number, route; number++; state[i] = underWay; sentIn[i] = session }
}
inline hear(i) {
  d_step { reply[i] ->
    refused[i] = reply[i] == refusal;
    if
    :: reply[i] == returned -> broken = broken || sentIn[i] == session; settle(i, waiting)
    :: else -> settle(i, over)
    fi }
}
inline giveUp(i) { d_step { state[i] == underWay -> settle(i, over) } }

/* a mailbox accepts the messages of a session only in their order, and none of an earlier session */
inline arrive(h) {
  d_step { nempty(wire[h]) ->
    wire[h] ? m, s, n, c;
    if
    :: h == hostOf(claim) && isMeant && ((s > openSession && n == 0) || (s == openSession && n == expected)) ->
       openSession = s; expected = n + 1; mailbox ! m, s
    :: else -> tell(returned)
    fi }
}
inline turn(refuses) {
  d_step { nempty(mailbox) ->
    mailbox ? m, s;
    once = keyed[m] || !ran[m]; assert(once);
    inOrder = ran[m] || m == 1 || !ran[1]; assert(inOrder);
    ran[m] = 1;
    if
    :: keyed[m] && !receipt[m] && refuses -> tell(refusal)
    :: else -> asTold = !refused[m]; assert(asTold); receipt[m] = keyed[m]; tell(answer)
    fi }
}

active proctype all() {
  if :: keyed[0] = 1 :: skip fi;
  if :: keyed[1] = 1 :: skip fi;
end:
  do
  :: send(0) :: send(1)
  :: hear(0) :: hear(1)
  :: giveUp(0) :: giveUp(1)

  /* the channel finds the host anew, and leaves behind what is under way */
  :: d_step { session < SESSIONS ->
       session++; number = 0; broken = 0; route = claim;
       EACH { if :: state[k] == underWay && isRepeated(k) -> settle(k, waiting) :: else fi }; skip }

  :: arrive(0) :: arrive(1)
  :: turn(false) :: turn(true)

  /* the host takes a call, and finds that its lease has lapsed; it may be renewed at once */
#if defined(RETURNS_ONE)
  :: d_step { nempty(mailbox) -> mailbox ? m, s; tell(returned); expected = CLOSED }
#elif defined(SESSION_STAYS)
  :: d_step { nempty(mailbox) -> returnAll() }
#else
  :: d_step { nempty(mailbox) -> returnAll(); expected = CLOSED }
#endif

  /* the other host takes the entity */
  :: d_step { claim < CLAIMS -> returnAll(); claim++; openSession = 0; expected = 0 }
  od
}
