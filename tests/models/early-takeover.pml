/*
 * A standby replaces a marked list before the outage tolerance is over. Run ./check.sh.
 *
 * Checked: when a listed side has ended its wait, and so may take children that have a host, no other side has a lease.
 *
 * A side is a sole replica, or nodes that agree with each other. The list names one side or none. No step is forced, so
 * crashes, pauses and outages are included. A change of the list commits at any later time, and its author is not told.
 * Simplified: all clocks run at one speed, so the hold is one lease; all sides have the same settings; a beat gives its
 * lease when it commits. Left out: drops within a side, lock files, accepted losses, and a database that goes back.
 */
#ifndef N
#define N 3
#endif
#ifndef TERMS
#define TERMS 3
#endif
#define LEASE 1
#define HOLD LEASE
#ifndef SILENCE
#define SILENCE (3 * LEASE) /* GroupRules.leastStillMillis */
#endif
#define TOLERANCE (2 * SILENCE + 2 * LEASE) /* so a second standby can take over while the first side still agrees */
#define NOBODY N
#define me _pid
#define EACH for (k : 0 .. N - 1)
#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define DOWN(x) x = x - (x > 0)

/* the row */
byte term = 1, owner, rowWait;

/* the sides; lease, tolerance and wait count down */
bool current[N], listed[N];
byte lease[N], tolerance[N], wait[N];

/* To save states, one standby watches and one change is under way. A rival's change would fail. */
byte watcher = NOBODY, still, author = NOBODY, nextOwner, nextWait;
bool ifStill;
hidden byte k, alone;

#ifdef NO_REST
#define EARLY 0
#else
#define EARLY (TOLERANCE - still)
#endif
#if defined(NO_REMAINDER)
#define REMAINDER 0
#elif defined(STANDBY_FORGETS)
#define REMAINDER (ifStill -> 0 : wait[me])
#else
#define REMAINDER wait[me]
#endif
#define MAY_WRITE (current[me] && author == NOBODY && term <= TERMS)

inline unwatch() { watcher = NOBODY; still = 0 }
inline endChange() { author = NOBODY; nextOwner = 0; nextWait = 0; ifStill = false }
inline resign() { listed[me] = false; lease[me] = 0 }

/* GroupRules.next and withRemainingWait */
inline propose(who, drops, early) {
  author = me; nextOwner = who;
  nextWait = (drops || wait[me] > 0 -> MAX(REMAINDER, early + HOLD) : 0)
}

active [N] proctype side() {
  do
  /* GroupGuard.learn: the wait of the row replaces the one before */
  :: d_step { !current[me] -> current[me] = true; wait[me] = rowWait;
       if :: owner == me -> listed[me] = true :: else -> resign() fi }

  /* a beat, and an agreement without the database */
  :: d_step { listed[me] && current[me] -> lease[me] = LEASE; tolerance[me] = TOLERANCE; unwatch();
       if :: ifStill -> endChange() :: else fi }
  :: d_step { listed[me] && tolerance[me] > 0 -> lease[me] = LEASE }

  /* a new term at any time, which includes GroupKeeper.needsNewTerm; the last node leaves */
  :: d_step { MAY_WRITE && listed[me] -> propose(me, false, 0) }
  :: d_step { MAY_WRITE && listed[me] -> resign(); propose(NOBODY, false, 0) }

  /* GroupKeeper.watched */
  :: d_step { MAY_WRITE && owner != me && owner != NOBODY -> watcher = me; still = 0 }
  :: d_step { MAY_WRITE && watcher == me && still >= SILENCE -> ifStill = true; propose(me, true, EARLY); unwatch() }
  :: d_step { MAY_WRITE && owner == NOBODY -> ifStill = true; propose(me, false, 0) }

  /* a take from a host; its statement demands the term */
  :: d_step { listed[me] && current[me] && wait[me] == 0 ->
       alone = true; EACH { alone = alone && (k == me || lease[k] == 0) }; assert(alone) }
  od
}

active proctype world() {
  do
  :: d_step { author != NOBODY -> term++; owner = nextOwner; rowWait = nextWait;
       EACH { current[k] = false; wait[k] = 0 }; /* nobody uses the wait of an earlier term */
       endChange(); unwatch() }
  :: d_step { EACH { DOWN(lease[k]); DOWN(tolerance[k]); DOWN(wait[k]) };
       still = still + (watcher != NOBODY && still < TOLERANCE) }
  od
}
