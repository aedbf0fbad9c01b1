/*
 * Three processes that cannot reach each other call one entity without end (docs/design/short-lease.md).
 *
 * Checked: each call of process 0 is served. The order of the askers is a ring, so this holds for each process. The database
 * answers and turns end, so each thread that can go on does so at some time, but it may lose every race. Once, the answer to a claim
 * is lost and its caller gives up, or another process dies and its lease ends.
 *
 * Simplified: a take and a release are one step each, because short-lease.pml shows that they are safe. A process knows the wishes
 * only from its last renewal. Not modelled: the limit of wishes in a row, and more callers that give up.
 */
#define N 3
#define NOBODY N
#ifndef FAULTS
#define FAULTS 1
#endif
#define after(p, n) (((p) + (n)) % N)

/* the entity's row, and its instance */
byte holder = NOBODY, note = NOBODY;
bit runs, served;

/* A wish is 0 if there is none. With WISH_FOR_HOLDER, it is one more than the holder that it names. */
bit calls[N];
byte wish[N], written[N], seen[N * N];
byte faults, dead = NOBODY;
hidden byte k;

#define sees(p, q) seen[(p) * N + (q)]
#ifdef WISH_FOR_HOLDER
#define wishFor(h) ((h) + 1)
#else
#define wishFor(h) 1
#endif
#define asks(p, n) (sees(p, after(p, n)) == wishFor(p))
#define isAsked(p) (asks(p, 1) || asks(p, 2))
#if defined(NO_NOTE)
#define nextAsker(p) NOBODY
#elif defined(FIXED_ORDER)
#define nextAsker(p) (p != 2 && sees(p, 2) -> 2 : (p != 1 && sees(p, 1) -> 1 : (sees(p, 0) -> 0 : NOBODY)))
#else
#define nextAsker(p) (asks(p, 1) -> after(p, 1) : (asks(p, 2) -> after(p, 2) : NOBODY))
#endif
#ifdef NOTE_STAYS
#define isLeftToOther(p) (note != NOBODY && note != p)
#else
#define isLeftToOther(p) (note != NOBODY && note != p && sees(p, note))
#endif
#define mayTake(p) (calls[p] && !runs && (holder == p || (holder == NOBODY && !isLeftToOther(p))))
#ifdef TIME_ALONE
#define hasHadItsTurn true
#else
#define hasHadItsTurn served
#endif
#ifdef NO_LIMIT
#define mustSleep(p) (served && isAsked(p) && !calls[p])
#else
#define mustSleep(p) (served && isAsked(p))
#endif

#define letGo(asker) note = asker; holder = NOBODY; runs = 0; served = 0

proctype entity(byte me) {
  do
  :: d_step { mayTake(me) -> holder = me; note = NOBODY; runs = 1 }
  :: d_step { calls[me] && holder != NOBODY && holder != me && wish[me] != wishFor(holder) -> wish[me] = wishFor(holder) }
  :: d_step { calls[me] && holder == NOBODY && isLeftToOther(me) && !wish[me] -> wish[me] = wishFor(note) }
  :: d_step { calls[me] && holder == me && runs && !mustSleep(me) -> calls[me] = 0; wish[me] = 0; served = 1 }
  :: d_step { holder == me && runs && hasHadItsTurn && (mustSleep(me) || (!served && isAsked(me))) -> letGo(nextAsker(me)) }
#ifndef NEEDS_INSTANCE
  :: d_step { holder == me && !runs && !calls[me] && isAsked(me) -> letGo(nextAsker(me)) }
#endif
  od
}

#define isNews(p) (written[p] != wish[p] || sees(p, after(p, 1)) != written[after(p, 1)] || sees(p, after(p, 2)) != written[after(p, 2)])

proctype renewal(byte me) {
  do
  :: d_step { me != dead && isNews(me) ->
       written[me] = wish[me]; sees(me, after(me, 1)) = written[after(me, 1)]; sees(me, after(me, 2)) = written[after(me, 2)] }
  od
}

inline call(p) { d_step { p != dead && !calls[p] -> calls[p] = 1 } }
inline die(p) {
  d_step { faults < FAULTS ->
    faults++; dead = p; calls[p] = 0; wish[p] = 0; written[p] = 0;
    for (k : 0 .. N - 1) { sees(p, k) = 0 };
    if :: holder == p -> letGo(NOBODY) :: else fi }
}
inline loseAnswer(p) { d_step { faults < FAULTS && mayTake(p) -> faults++; holder = p; note = NOBODY; calls[p] = 0; wish[p] = 0 } }

/* what may happen, but need not */
init {
  atomic { run entity(0); run entity(1); run entity(2); run renewal(0); run renewal(1); run renewal(2) };
  do
  :: call(0) :: call(1) :: call(2)
  :: die(1) :: die(2)
  :: loseAnswer(1) :: loseAnswer(2)
#ifdef IDLE_WITHOUT_NOTE
  :: d_step { served && !calls[holder] -> letGo(NOBODY) }
#else
  :: d_step { served && !calls[holder] -> letGo(nextAsker(holder)) }
#endif
  :: d_step { k = 0 }
  od
}

never {
  do
  :: true
  :: calls[0] -> break
  od;
accept:
  do
  :: calls[0]
  od
}
