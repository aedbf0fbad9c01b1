/*
 * One durable child on two nodes, whose class may have fastFailover in each instance or not (docs/design/rows.md). A child whose
 * row has the promise is taken while its host still runs it. Each change is one bit of the state. The turns that wait share one
 * save, and its result arrives at any later time.
 * Assumed: a node finds out correctly that a host without the promise has stopped. Not modelled: sleep, restores, progress.
 */
#define LEAP 8
#define TAKES 3
#define SAVES 4

byte revision, state, owner; bit promise; /* the row */
byte takes, saves, nextChange = 1;
byte answered;                            /* the changes that some answer has shown */

bit runs[2], fast[2], taking[2];
byte own[2], memory[2];                   /* the revision that was read or saved last, and the state of the instance */

/* A turn is stale if it has missed a change that was answered before it. */
bit waits[2], waitsStale[2];              /* turns whose save has not begun */
mtype = { none, sent, changed }
mtype save[2] = none;
byte saveState[2]; bit saveStale[2];

#define h _pid
#define isStale ((answered & memory[h]) != answered)
#define leave runs[h] = 0; fast[h] = 0; taking[h] = 0; own[h] = 0; memory[h] = 0; waits[h] = 0; waitsStale[h] = 0; endSave
#define endSave save[h] = none; saveState[h] = 0; saveStale[h] = 0
#define awaitSave waits[h] = 1; waitsStale[h] = waitsStale[h] | isStale
#define answer(stale, shown) fresh = !stale; assert(fresh); answered = answered | shown
#ifdef PROMISE_STAYS
#define promiseOfClaim (promise | fast[h])
#else
#define promiseOfClaim fast[h]
#endif
hidden byte fresh, kept;

active [2] proctype host() {
end:
  do
  /* a take: read the row; write it if it is as it was read */
  :: d_step { !runs[h] && !taking[h] && takes < TAKES && (promise || owner == h || !runs[1 - h]) ->
       taking[h] = 1; own[h] = revision; memory[h] = state }
  :: d_step { taking[h] && !fast[h] -> fast[h] = 1 }
  :: d_step { taking[h] ->
       if
       :: own[h] == revision && takes < TAKES ->
          takes++; revision = revision + LEAP; owner = h; promise = promiseOfClaim; own[h] = revision; taking[h] = 0; runs[h] = 1
       :: else -> leave
       fi }
  :: d_step { runs[h] -> leave }

  /* a turn that changes the state, and one that reads it */
  :: d_step { runs[h] && nextChange < 8 -> awaitSave; memory[h] = memory[h] | nextChange; nextChange = nextChange * 2 }
  :: d_step { runs[h] ->
       if
#if defined(READ_FROM_MEMORY)
       :: !waits[h] && save[h] == none -> answer(isStale, memory[h])
#elif defined(EARLIER_SAVE)
       :: !waits[h] && save[h] != none -> saveStale[h] = saveStale[h] | isStale
#endif
       :: !fast[h] && !waits[h] && save[h] == none -> answer(isStale, memory[h])
       :: !fast[h] && !waits[h] && save[h] != none -> saveStale[h] = saveStale[h] | isStale
       :: else -> awaitSave
       fi }

  /* a save: begin; execute; hear the result */
  :: d_step { waits[h] && save[h] == none && saves < SAVES ->
       saves++; own[h]++; save[h] = sent; saveState[h] = memory[h]; saveStale[h] = waitsStale[h]; waits[h] = 0; waitsStale[h] = 0 }
  :: d_step { save[h] == sent ->
       if
       :: own[h] >= revision -> revision = own[h]; state = saveState[h]; save[h] = changed
       :: else -> leave
       fi }
#ifdef MAP_CONFIRMS
  :: d_step { save[h] == sent && saveState[h] == (saveState[h] & answered) -> save[h] = changed }
#endif
  :: d_step { save[h] == changed -> answer(saveStale[h], saveState[h]); endSave; kept = (state & answered) == answered; assert(kept) }
  od
}
