/*
 * One entity under the short lease (docs/design/short-lease.md). Three processes: a host with all its steps, a watcher that ends
 * leases, and a rival that takes the entity. Each real process has all three roles, so what holds for this host holds for each.
 *
 * Checked: no turn and no onStart begins under a lease whose row was deleted; no answer misses a change that was committed before
 * its call began; commits form one chain, so each durable message takes effect once and in order; incarnations grow.
 * With RESTORES=1, the first two are checked again as soon as the host has read the restored database.
 *
 * No step is forced, so pauses and crashes are included. Each statement can execute late, and each answer can be lost.
 * Simplified: all clocks run at one speed, so the lease and the time of standing still are both one tick. The state is the number of
 * messages that have taken effect. Assumed: no take repeats a lost revision, and the host can tell that the database went back.
 * Not modelled: the four renewals of a watcher, which only keep it from ending a lease without need.
 */
#ifndef IDS
#define IDS 2
#endif
#ifndef TAKES
#define TAKES 2
#endif
#ifndef CHANGES
#define CHANGES 1
#endif
#ifndef RESTORES
#define RESTORES 0
#endif
#define NOBODY 0
#define RIVAL 7
#define bitOf(id) (1 << (id))
#define hasRow(id) ((leases & bitOf(id)) != 0)

typedef Record { byte holder; byte revision; byte incarnation; byte state }
#define copy(a, b) a.holder = b.holder; a.revision = b.revision; a.incarnation = b.incarnation; a.state = b.state
#define clear(a) a.holder = 0; a.revision = 0; a.incarnation = 0; a.state = 0

/* the database */
byte leases, backupLeases;
Record row, backup;
byte takes, changes, restores;
bit unnoticed;                    /* the host has not yet learned of the restore */

/* the host's lease; a time is 1 until the next tick */
mtype = { none, sent, succeeded, failed, wentBack, taken, checked }
byte id = 1, lateInsert;
bit inserted, lease, sinceSent;
mtype renewal = none;

/* its entity */
mtype claim = none, turn = none;
Record claimed, own, commit;      /* own.holder is the id under which the instance runs */
byte needed;                      /* the state when the call began */
bit awaited;                      /* the instance waits for the answer to its commit */

/* the watcher */
byte watched;
bit answered, still, moved;

/* the rival */
Record read;
bit rivalRuns;
byte ended, earlierLeases;

hidden byte leased, fresh, chained, grows;

#ifdef BLIND_TAKE
#define takeHolds(r) (takes < TAKES)
#else
#define takeHolds(r) (takes < TAKES && r.revision == row.revision)
#endif
#ifdef NO_FENCE
#define fenceHolds(r) (changes < CHANGES)
#else
#define fenceHolds(r) (changes < CHANGES && r.revision == row.revision)
#endif
#ifdef CLAIM_WITHOUT_LEASE
#define mayClaim true
#else
#define mayClaim lease
#endif
#if defined(EARLIER_ID)
#define mayStart lease
#elif defined(START_WITHOUT_LEASE)
#define mayStart (claimed.holder == id)
#else
#define mayStart (claimed.holder == id && lease)
#endif
#ifdef NO_CHECK
#define mayTurn true
#else
#define mayTurn lease
#endif
#ifdef ANY_COUNTER
#define mayDelete still
#else
#define mayDelete (still && !moved)
#endif

inline take(r, who) {
  r.incarnation++; grows = r.incarnation > row.incarnation; assert(grows);
  takes++; r.revision = takes + changes; r.holder = who; copy(row, r)
}
inline change(r) {
  chained = r.state == row.state && r.incarnation == row.incarnation; assert(chained);
  changes++; r.revision = takes + changes; r.state++; copy(row, r)
}
inline stop() { clear(own); turn = none; needed = 0; awaited = 0 }
inline unwatch() { watched = NOBODY; answered = 0; still = 0; moved = 0 }
inline endRenewal() { renewal = none; sinceSent = 0 }
inline lose() {
#ifndef KEEPS_ENTITIES
  stop();
#endif
#ifndef SAME_ID
  id++;
#endif
  lease = 0; inserted = 0; endRenewal()
}
inline requireRow(leaseId) { leased = hasRow(leaseId) || unnoticed; assert(leased) }
inline beginTurn() {
  fresh = own.state >= needed || unnoticed; assert(fresh); needed = 0; turn = none
}

active proctype host() {
end:
  do
  /* an insert or a renewal: send; execute; hear the answer, or give up */
  :: d_step { renewal == none && id <= IDS -> renewal = sent; sinceSent = 1 }
  :: d_step { renewal == sent ->
       if :: !inserted -> leases = leases | bitOf(id) :: else fi;
       moved = moved || watched == id;
       renewal = (unnoticed -> wentBack : (hasRow(id) -> succeeded : failed)) }
  :: d_step { renewal == succeeded ->
#ifdef LEASE_FROM_ANSWER
       sinceSent = 1;
#endif
       lease = sinceSent; inserted = 1; endRenewal() }
  :: d_step { renewal == failed -> lose() }
#ifdef IGNORES_RESTORE
  :: d_step { renewal == wentBack -> unnoticed = 0; renewal = (hasRow(id) -> succeeded : failed) }
#else
  :: d_step { renewal == wentBack -> unnoticed = 0; lose() }
#endif
  :: d_step { renewal != none && inserted -> endRenewal() }
  :: d_step { renewal != none && !inserted ->
       if :: renewal == sent -> lateInsert = id :: else fi;
       lose() }

  /* it gives up its lease, after a long time without a renewal or at a shutdown, and withdraws the row */
  :: d_step { inserted && renewal == none -> lose() }
#ifdef WITHDRAWS_FIRST
  :: d_step { inserted -> leases = leases & ~bitOf(id) }
#else
  :: d_step { hasRow(id - 1) -> leases = leases & ~bitOf(id - 1) }
#endif

  /* a claim: read the row; execute; start, or not. The rival's lease may be over at any time. */
  :: d_step { claim == none && !own.holder && mayClaim && takes < TAKES -> copy(claimed, row); claimed.holder = id; claim = sent }
  :: d_step { claim == sent ->
       if
       :: takeHolds(claimed) -> take(claimed, claimed.holder); claim = succeeded
       :: else -> clear(claimed); claim = none
       fi }
  :: d_step { claim == succeeded && mayStart -> requireRow(claimed.holder); copy(own, claimed); clear(claimed); claim = none }
  :: d_step { claim == succeeded -> clear(claimed); claim = none }

  /* a turn, whose answer shows the state that it begins with */
#ifdef CHECK_FIRST
  :: d_step { own.holder && !awaited && turn == none && mayTurn -> requireRow(own.holder); turn = checked }
  :: d_step { turn == checked -> needed = row.state; beginTurn() }
#else
  :: d_step { own.holder && !awaited && turn == none -> needed = row.state; turn = taken }
  :: d_step { turn == taken && mayTurn -> requireRow(own.holder); beginTurn() }
  :: d_step { turn == taken && mayTurn && !commit.holder && changes < CHANGES ->
       requireRow(own.holder); beginTurn(); copy(commit, own); awaited = 1 }
  :: d_step { turn == taken -> needed = 0; turn = none }
#endif

  /* a commit whose answer does not come stops the instance, and so does a sleep */
  :: d_step { own.holder -> stop() }
  od
}

active proctype watcher() {
end:
  do
  /* read a counter; hear the answer; delete the row at any later time */
  :: d_step { !watched && hasRow(id) -> watched = id }
  :: d_step { watched && !answered -> answered = 1 }
  :: d_step { watched && mayDelete -> leases = leases & ~bitOf(watched); unwatch() }
  :: d_step { watched -> unwatch() }
  od
}

active proctype rival() {
end:
  do
  /* read the entity's row; read the leases, and remember which have ended; take */
  :: d_step { !rivalRuns && takes < TAKES -> copy(read, row) }
#ifdef EARLIER_READ
  :: d_step { earlierLeases = leases }
  :: d_step { !rivalRuns && !(earlierLeases & bitOf(read.holder)) -> ended = ended | bitOf(read.holder) }
#else
  :: d_step { !rivalRuns && read.holder != NOBODY && read.holder != RIVAL && !hasRow(read.holder) -> ended = ended | bitOf(read.holder) }
#endif
  :: d_step { !rivalRuns && (read.holder == NOBODY || (ended & bitOf(read.holder))) && takeHolds(read) -> take(read, RIVAL); rivalRuns = 1 }
  :: d_step { rivalRuns && fenceHolds(read) -> change(read) }
  :: d_step { rivalRuns -> clear(read); rivalRuns = 0 }
  od
}

active proctype world() {
end:
  do
  :: d_step { lease = 0; sinceSent = 0;
#if defined(STILL_FROM_QUESTION)
       still = 1 }
#else
       still = answered }
#endif
#ifdef NO_STANDING_STILL
  :: d_step { answered -> still = 1 }
#endif
  :: d_step { lateInsert -> leases = leases | bitOf(lateInsert); lateInsert = 0 }
  :: d_step { commit.holder ->
       if
       :: fenceHolds(commit) -> change(commit); if :: awaited -> copy(own, commit); awaited = 0 :: else fi
       :: else -> if :: awaited -> stop() :: else fi
       fi;
       clear(commit) }

  /* a crash of the database undoes the last renewals, and breaks the watcher's connection */
#ifdef COUNTS_ON
  :: d_step { moved -> moved = 0 }
#else
  :: d_step { moved -> unwatch() }
#endif

  :: d_step { restores < RESTORES && !backup.revision && row.revision -> copy(backup, row); backupLeases = leases }
  :: d_step { restores < RESTORES ->
       restores++; unnoticed = 1; copy(row, backup); leases = backupLeases; clear(backup); backupLeases = 0; moved = 0; needed = 0 }
  od
}
