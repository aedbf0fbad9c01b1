/*
 * One name on two nodes: its row, its entry in the map, and statements that arrive at any later time.
 * check.sh lists the switches, each of which breaks one rule.
 *
 * A split or merge is a swap of the entry with an earlier copy, or with none. A statement reads the list when it
 * begins and the child's row when it commits, as under READ COMMITTED.
 * Assumed: a node finds out correctly that a dropped node's lease has ended (early-takeover.pml);
 * an INSERT that has begun does not outlast a tombstone.
 * Left out: the phase STOPPING, takes that keep the incarnation, due times, and a database that goes back.
 *
 * -DNO_LEASE takes children from hosts that still run them, and checks only the states.
 * -DJOB takes them between two runs, and checks that no runs overlap.
 * -DASLEEP begins with a sleeping child instead of a running one. -DEMPTY begins without a row.
 */
#ifndef STEPS
#define STEPS 3  /* takes and changes by hosts */
#endif
#ifndef FAULTS
#define FAULTS 1 /* drops and stops */
#endif
#ifndef SWAPS
#define SWAPS 1  /* splits and merges */
#endif
#define HALF_LEAP (STEPS + FAULTS + 1)
#ifdef NO_LEAP
#define LEAP 1
#else
#define LEAP (2 * HALF_LEAP)
#endif
#define FLOOR (term * 2 * STEPS)

#define NONE 0
#define AWAKE 1
#define PASSIVE 2 /* also released */
#define REMOVED 3

/* calls has one bit for each call in the state; life tells children with the same name apart */
typedef Record { byte inc; byte rev; byte calls; unsigned phase : 2; unsigned life : 3; bit host; bit inRun }

#define copy(a, b) a.inc = b.inc; a.rev = b.rev; a.calls = b.calls; a.phase = b.phase; \
  a.life = b.life; a.host = b.host; a.inRun = b.inRun
#define clear(a) a.inc = 0; a.rev = 0; a.calls = 0; a.phase = NONE; a.life = 0; a.host = 0; a.inRun = 0
#define live(a) (a.phase == AWAKE || a.phase == PASSIVE)
#define oldOrder(a, b) (a.inc > b.inc || (a.inc == b.inc && a.rev >= b.rev))
#if defined(OLD_ORDER)
#define covers(a, b) oldOrder(a, b)
#elif defined(REVISION_ONLY)
#define covers(a, b) (a.rev >= b.rev)
#else
#define covers(a, b) (a.inc >= b.inc && a.rev >= b.rev)
#endif
#define same(a, b) (a.inc == b.inc && a.rev == b.rev && a.phase == b.phase)

/* RowRules.isAhead */
#define ofItsHost(a, b) (b.phase == AWAKE && a.life == b.life && (a.phase != AWAKE || a.host == b.host))
#define isAhead(a, b) (a.rev != b.rev && covers(a, b) && (ofItsHost(a, b) || a.rev - b.rev >= HALF_LEAP))

Record row, map, apart, own[2], save[2], take[2];
byte term = 1, steps, faults, swaps, lives = 1, nextCall = 1;
byte cleared[2];                          /* the term in which the other node was known to be gone */
byte stage[2], readInc[2], readRev[2];
bool listed[2], lease[2], runs[2], works[2], dirty[2], lapsed[2];
bool copied;

/* for the checks */
byte answered, answeredLife = 1, told, ended, sleptWith;
#define bitOf(r) (1 << r.life)
#define has(r, wanted) ((r.calls & wanted) == wanted)
#define keeps(r) (answered == 0 || (told & (1 << answeredLife)) || (r.life == answeredLife && has(r, answered)))

hidden Record spare;
hidden byte oneInstance, answerKept, staysEnded, sleepKept;
inline check() {
#if defined(JOB)
  oneInstance = !(works[0] && works[1]); assert(oneInstance);
#elif !defined(NO_LEASE)
  oneInstance = !(runs[0] && runs[1]); assert(oneInstance);
#endif
  answerKept = keeps(row); assert(answerKept);
  staysEnded = !(live(row) && (ended & bitOf(row))); assert(staysEnded)
}

inline confirm(r) {
  if
  :: r.phase == REMOVED -> ended = ended | bitOf(r)
  :: live(r) && r.life == answeredLife -> answered = answered | r.calls
  :: live(r) && r.life > answeredLife && keeps(r) -> answered = r.calls; answeredLife = r.life
  :: else
  fi
}

inline publish(r) { if :: !isAhead(map, r) -> copy(map, r) :: else fi }
inline change() { steps++; own[n].rev++; dirty[n] = 1 }
inline tidy() { if :: !runs[n] && !dirty[n] -> clear(own[n]) :: else fi }
inline endTake() { stage[n] = 0; readInc[n] = 0; readRev[n] = 0; lapsed[n] = 0; clear(take[n]) }
inline claim(r) {
  if :: !live(r) -> lives++; r.life = lives; r.calls = 0; sleptWith = 0 :: else fi;
  sleepKept = faults + swaps > 0 || has(r, sleptWith);
#ifndef NO_LEASE
  assert(sleepKept);
#endif
  r.phase = AWAKE; r.host = n; r.inRun = 0
}
inline raise(r) { r.inc = (r.inc < FLOOR -> FLOOR : r.inc + 1) }

#if defined(TRUST_MAP)
#define mapCounts (map.phase != NONE)
#elif defined(MAP_WITHOUT_ROW)
#define mapCounts (map.phase != NONE && isAhead(map, row))
#else
#define mapCounts (row.phase != NONE && isAhead(map, row))
#endif
#define other (1 - n)
#ifdef NO_LEASE
#define isFree(r) 1
#elif defined(JOB)
#define isFree(r) (!r.inRun)
#else
#define isFree(r) (r.phase != AWAKE || r.host == n || (listed[other] && !runs[other] && !stage[other]))
#endif
#ifdef NO_TERM
#define isGone (cleared[n] > 0)
#else
#define isGone (!lease[other] || cleared[n] == term)
#endif
#define mayAct (steps < STEPS && lease[n] && !runs[n] && !stage[n])
#define mayChange (runs[n] && steps < STEPS)

/* Fencing.release; the row and the map get the record at any later time, or never */
inline release() {
  own[n].rev++; own[n].phase = PASSIVE; own[n].inRun = 0; dirty[n] = 1;
#ifndef RELEASE_BEFORE_STOP
  runs[n] = 0; works[n] = 0
#endif
}

inline beginTake(removes) {
  if :: mapCounts -> copy(take[n], map) :: else -> copy(take[n], row) fi;
  if
  :: listed[n] && (isFree(take[n]) || isGone) && (!removes || live(take[n])) ->
     steps++; stage[n] = 1; readInc[n] = row.inc; readRev[n] = row.rev;
     if
     :: removes -> take[n].phase = REMOVED; take[n].calls = 0; told = told | bitOf(take[n])
     :: else -> claim(take[n])
     fi;
     raise(take[n]); take[n].rev = take[n].rev + LEAP
  :: else -> endTake()
  fi
}

proctype node(bit n) {
end:
  do
  /* a take: read and begin the statement; commit; hear the result */
  :: d_step { mayAct -> beginTake(0) }
  :: d_step { mayAct -> beginTake(1) }
  :: d_step { stage[n] == 1 ->
       if
#ifdef BLIND_TAKE
       :: oldOrder(take[n], row) && (row.host != other || row.inc == readInc[n]) ->
#else
       :: row.inc == readInc[n] && row.rev == readRev[n] ->
#endif
          copy(row, take[n]); confirm(row); stage[n] = 2; readInc[n] = 0; readRev[n] = 0
       :: else -> endTake()
       fi; check() }
  :: d_step { stage[n] == 2 -> publish(take[n]);
       if
       :: take[n].phase == AWAKE && lease[n] && !lapsed[n] -> copy(own[n], take[n]); runs[n] = 1; dirty[n] = 0
       :: else
       fi; endTake(); check() }

#ifdef JOB
  /* the host announces a run, begins it when that is saved, and ends it */
  :: d_step { runs[n] && steps < STEPS && !own[n].inRun -> change(); own[n].inRun = 1;
#ifdef RUN_UNSAVED
       works[n] = 1;
#endif
       check() }
  :: d_step { works[n] && steps < STEPS -> change(); own[n].inRun = 0; works[n] = 0; publish(own[n]) }
#else
  /* the host: a durable call, a checkpoint, a restart, sleep, termination */
  :: d_step { mayChange ->
       change(); own[n].calls = own[n].calls | nextCall; nextCall = nextCall * 2 }
  :: d_step { mayChange ->
       change(); own[n].calls = own[n].calls | nextCall; nextCall = nextCall * 2; publish(own[n]) }
  :: d_step { mayChange -> change(); own[n].inc = own[n].inc + 2; publish(own[n]) }
  :: d_step { mayChange ->
       change(); own[n].phase = PASSIVE; runs[n] = 0; sleptWith = own[n].calls; publish(own[n]) }
  :: d_step { mayChange ->
       change(); own[n].phase = REMOVED; own[n].calls = 0; runs[n] = 0; told = told | bitOf(own[n]); publish(own[n]) }
#endif

  /* a save */
  :: d_step { dirty[n] && save[n].phase == NONE -> copy(save[n], own[n]); dirty[n] = 0; tidy() }
  :: d_step { save[n].phase != NONE ->
       if
#ifdef SAVE_INSERTS
       :: row.phase == NONE -> copy(row, save[n])
#endif
       :: row.phase != NONE && covers(save[n], row) -> copy(row, save[n]); confirm(row);
          works[n] = works[n] || (runs[n] && row.inRun && row.rev == own[n].rev)
       :: else ->
#ifdef NEWER_IS_SAVED
          confirm(save[n])
#else
          skip
#endif
       fi; clear(save[n]); check() }

  /* dropped; the lease ends; added again; stopped by a merge */
  :: d_step { faults < FAULTS && listed[n] && listed[other] -> faults++; listed[n] = 0; term++ }
  :: d_step { !listed[n] && lease[n] -> lease[n] = 0; runs[n] = 0; works[n] = 0; cleared[other] = term; tidy();
#ifndef LATE_RESULT
       lapsed[n] = stage[n] > 0
#endif
     }
  :: d_step { !lease[n] -> listed[n] = 1; lease[n] = 1; term++ }
  :: d_step { faults < FAULTS && runs[n] -> faults++; runs[n] = 0; works[n] = 0; tidy() }

  /* a fenced host releases its child, whether it was dropped or not */
  :: d_step { runs[n] && own[n].phase == AWAKE && (!listed[n] || faults < FAULTS) ->
       faults = faults + listed[n]; release() }
  :: d_step { dirty[n] && own[n].phase == PASSIVE -> publish(own[n]) }
  od
}

#define inserting(i) (stage[i] == 1 && readInc[i] == 0)

init {
  d_step {
    listed[0] = 1; listed[1] = 1; lease[0] = 1; lease[1] = 1;
#ifndef EMPTY
    row.inc = FLOOR; row.rev = 2 * LEAP; row.life = 1; row.host = 1; row.calls = 128; answered = 128;
#ifdef ASLEEP
    row.phase = PASSIVE;
#else
    row.phase = AWAKE; runs[1] = 1; copy(own[1], row);
#endif
    copy(map, row)
#endif
  }
  atomic { run node(0); run node(1) }
end:
  do
  /* eviction; repair of the entry, and of the row; the end of a tombstone, in a later term */
#ifdef EVICT_UNSAVED
  :: d_step { map.phase >= PASSIVE -> clear(map) }
#else
  :: d_step { map.phase != NONE && (row.phase == NONE || (row.phase != AWAKE && same(row, map))) -> clear(map) }
#endif
  :: d_step { row.phase != NONE && !isAhead(map, row) -> copy(map, row) }
  :: d_step { row.phase != NONE && isAhead(map, row) -> copy(row, map); check() }
  :: d_step { row.phase == REMOVED && !inserting(0) && !inserting(1) -> term++; clear(row) }

  /* a split keeps a copy of the entry; a merge or a lost member brings it back */
  :: d_step { !copied && swaps < SWAPS && map.phase != NONE -> copied = 1; copy(apart, map) }
  :: d_step { swaps < SWAPS -> swaps++; copied = 1;
       copy(spare, map); copy(map, apart); if :: swaps < SWAPS -> copy(apart, spare) :: else -> clear(apart) fi }
  od
}
