/*
 * Events with one name, as NameRules describes them. Each sender inserts a marker, then a row for each listener, and commits;
 * with CANCEL, the last one inserts only its marker. A sweep releases delayed rows and settles the name. Each listener reads a
 * row ahead, settles, and makes an attempt, which may fail. Each step is one statement. check.sh lists the variants.
 */
#ifndef SENDERS
#define SENDERS 2
#endif
#ifndef LISTENERS
#define LISTENERS 1
#endif
#ifndef FAILURES
#define FAILURES 1
#endif
#define ROWS (SENDERS * (LISTENERS + 1))
#define MARKER LISTENERS
#define ALL(i) for (i : 0 .. ROWS - 1)
#define BIT(i) (1 << (i))

mtype = { GONE, DELAYED, DUE, FAILED };

mtype state[ROWS] = GONE;
byte sender[ROWS];
byte receiver[ROWS];
bit named[ROWS];
byte ids;

byte begun;              /* the senders that have begun */
byte committed;          /* and those that have committed */
byte before[SENDERS];    /* those that had committed when a sender began */
byte replaced;           /* those after whose commit another has begun and committed */
byte owed;               /* the listeners that must still begin an attempt, because a sender has committed since their last */
bit cancelling;          /* a cancellation has begun, and no sender after its commit */
byte failures = FAILURES;

hidden byte i;
hidden byte taken;
hidden byte marked;

#define VISIBLE(i) (state[i] != GONE && (committed & BIT(sender[i])))
#ifdef CANCEL
#define CANCELS(s) (s == SENDERS - 1)
#else
#define CANCELS(s) false
#endif
#ifdef BEGUN_OUTDATES
#define OUTDATES(i) true
#else
#define OUTDATES(i) (state[i] == DELAYED)
#endif

inline insert(to, first) {
  sender[ids] = me; receiver[ids] = to; named[ids] = 1; state[ids] = first; ids++
}

proctype Sender(byte me) {
  byte l;
  atomic {
    before[me] = committed; begun = begun | BIT(me);
    cancelling = cancelling || CANCELS(me);
    insert(MARKER, DELAYED)
  }
  do
  :: atomic { l < LISTENERS && !CANCELS(me) -> insert(l, DELAYED); l++ }
  :: l == LISTENERS || CANCELS(me) -> break
  od;
  atomic {
    committed = committed | BIT(me); replaced = replaced | before[me];
    if
    :: CANCELS(me) -> owed = 0
    :: else ->
       cancelling = cancelling && !(before[me] & BIT(SENDERS - 1));
       owed = (cancelling -> owed : BIT(LISTENERS) - 1)
    fi
  }
}

inline snapshot() {
  outdated = 0; markers = 0; taken = 0; marked = 0; i = ROWS;
  do
  :: i == 0 -> break
  :: else ->
     i--;
     if
     :: VISIBLE(i) && named[i] ->
        if
        :: receiver[i] == MARKER -> marked = 1; markers = markers | BIT(i)
        :: receiver[i] != MARKER && (marked || (taken & BIT(receiver[i]))) -> outdated = outdated | BIT(i)
        :: else -> taken = (OUTDATES(i) -> taken | BIT(receiver[i]) : taken)
        fi
     :: else
     fi
  od;
  skip
}

#ifdef DELETES_DUE
#define WAITS(i) true
#else
#define WAITS(i) (state[i] != DUE)
#endif

inline deleteWaiting() {
  d_step { ALL(i) { state[i] = ((outdated & BIT(i)) && WAITS(i) -> GONE : state[i]) }; skip }
}

inline deleteMarkers() {
  atomic { skip; d_step { ALL(i) { state[i] = ((markers & BIT(i)) -> GONE : state[i]) }; markers = 0 } }
}

inline settle() {
#ifdef MARKERS_FIRST
  deleteMarkers();
#endif
  if
  :: atomic { outdated -> deleteWaiting() };
     d_step { ALL(i) { named[i] = named[i] && !(outdated & BIT(i)) }; skip };
#ifndef DELETES_ONCE
     deleteWaiting();
#endif
     atomic { outdated = 0; deleteMarkers() }
  :: atomic { !outdated -> deleteMarkers() }
  fi
}

/* One round is enough, because each attempt settles too. */
proctype Sweep() {
  short outdated, markers;
  d_step { snapshot() };
  settle()
}

/* The delay of a row ends, on a node of any release. */
proctype Release(byte r) {
end:
  atomic { VISIBLE(r) && receiver[r] != MARKER -> state[r] = DUE }
}

#define READY(r) (r < ROWS && VISIBLE(r % ROWS) && state[r % ROWS] == DUE && receiver[r % ROWS] == me)

proctype Listener(byte me) {
  short outdated, markers;
  byte r;
  bit withdrawn;
end:
  do
  :: if
     :: d_step { READY(1) -> r = 1 }
     :: d_step { READY(2) -> r = 2 }
     :: d_step { READY(3) -> r = 3 }
     :: d_step { READY(4) -> r = 4 }
     :: d_step { READY(5) -> r = 5 }
     fi;
     d_step {
       snapshot();
       withdrawn = state[r] == GONE || !named[r] || (outdated & BIT(r));
       assert(withdrawn || !(replaced & BIT(sender[r]))); /* what was replaced or cancelled begins no attempt */
#ifdef ONLY_LOOKS
       outdated = 0; markers = 0;
#endif
       skip
     };
     settle();
     if
     :: d_step { withdrawn -> state[r] = GONE; withdrawn = 0; r = 0 }
     :: d_step { !withdrawn -> owed = owed & ~BIT(me) }; /* the method begins */
        if
        :: d_step {
             assert(state[r] == DUE); /* it can commit */
             state[r] = GONE; r = 0
           }
        :: d_step { failures > 0 -> failures--; state[r] = (state[r] == DUE -> FAILED : state[r]) }; /* a dead letter */
#ifndef FAILURE_STAYS
           d_step { snapshot(); withdrawn = !named[r] || (outdated & BIT(r)) };
           settle();
           state[r] = (withdrawn -> GONE : state[r]);
#endif
           d_step { withdrawn = 0; r = 0 }
        fi
     fi
  od
}

init {
  byte n;
  atomic {
    for (n : 0 .. SENDERS - 1) { run Sender(n) }
    for (n : 0 .. LISTENERS - 1) { run Listener(n) }
    for (n : 1 .. ROWS - 1) { run Release(n) }
    run Sweep()
  }
  timeout;
  d_step {
    assert(owed == 0 || cancelling); /* the last replacement is not lost */
    ALL(i) { assert(state[i] != FAILED || named[i]) }; /* no withdrawn dead letter stays */
    skip
  }
}
