/*
 * One transactional child on two nodes without any lease (docs/design/transactions.md). Each effect is one bit, in the state and
 * in the application's tables, and it is repeated until an instance has it. Saves and commits can arrive late, the answer to a
 * commit can be lost, and the database can go back once. A host that leaves without a write may say so in the map.
 * With -DDURABLE, the child has no transaction: a save commits each turn, and the tables are the rows of its request keys.
 * Assumed: the leap of a take, which depends on the time, never leads to a revision that the database has lost.
 * Not modelled: sleep, termination, batches, progress.
 */
#define LEAP 16
#ifndef TAKES
#define TAKES 2
#endif
#ifndef CHANGES
#define CHANGES 2
#endif
#ifndef RESTORES
#define RESTORES 0
#endif
#ifndef LET_GO
#define LET_GO 2
#endif
#define FREE 2
/* The id of a change is the revision that it was made for. */
typedef Record { byte incarnation; byte revision; byte change; byte state }
#define copy(a, b) a.incarnation = b.incarnation; a.revision = b.revision; a.change = b.change; a.state = b.state
#define clear(a) a.incarnation = 0; a.revision = 0; a.change = 0; a.state = 0

Record row, backup;
Record entry;                      /* what the map has of a child that was let go */
byte tables, backupTables, lock = FREE;
byte takes, changes, restores, turns;

mtype = { gone, reading, idle, inMethod, fenced, commitSent, committed, rolledBack }
mtype step[2] = gone;
Record own[2];                     /* the host's last confirmed record, or the version that a take demands and its content */
byte memory[2], effect[2];
byte lead[2];                      /* by how much the entry of a take leads its row */
Record open; byte openEffect;      /* what the transaction that holds the lock has written */
bit commitUnderWay, awaited;
Record save[2];                    /* the host's last save, which can arrive at any time and repeatedly */
byte saveEffect[2];                /* what that save writes beside the row */
bit saving[2];                     /* the host waits until that save is decided */

#define h _pid
#define isCurrent (row.incarnation == own[h].incarnation && row.revision == own[h].revision)
#define runs (step[h] >= rolledBack && step[h] <= idle) /* Spin numbers these names backwards */
#define leave step[h] = gone; clear(own[h]); saving[h] = 0; memory[h] = 0; effect[h] = 0; lead[h] = 0
#define next(a, newState) a.incarnation = own[h].incarnation; a.revision = own[h].revision + 1; \
  a.change = own[h].revision + 1; a.state = newState
#define write copy(row, save[h]); tables = tables | saveEffect[h]
#define isLetGo (entry.revision > row.revision && entry.revision <= row.revision + LET_GO)

#ifdef KEEP_MEMORY
#define takeBack effect[h] = 0; step[h] = idle
#else
#define takeBack memory[h] = own[h].state; effect[h] = 0; step[h] = idle
#endif
#ifdef SAVE_DURING_COMMIT
#define mayChange runs
#else
#define mayChange (step[h] == idle || step[h] == inMethod)
#endif
#ifdef SAVE_MEMORY
#define stateToSave memory[h]
#else
#define stateToSave own[h].state
#endif
#if defined(NO_FENCE)
#define fenceHolds true
#elif defined(COVERING_FENCE)
#define fenceHolds (row.incarnation <= own[h].incarnation && row.revision <= own[h].revision + 1)
#else
#define fenceHolds isCurrent
#endif
#ifdef WRITE_BACK
#define saveHolds (row.incarnation <= save[h].incarnation && row.revision <= save[h].revision)
#else
#define saveHolds (row.revision + 1 == save[h].revision || row.revision == save[h].revision)
#endif
#ifdef BLIND_TAKE
#define takeHolds true
#else
#define takeHolds isCurrent
#endif
#ifdef FIXED_LEAP
#define leap LEAP
#else
#define leap (LEAP << takes)
#endif
#ifdef ENTRY_CONTENT
#define entryHasRow true
#else
#define entryHasRow (entry.change == row.change)
#endif
#ifdef READ_FROM_MEMORY
#define mayAnswer true
#else
#define mayAnswer (lock == FREE && isCurrent && !(saving[h] && saveEffect[h]))
#endif
hidden byte once, agree, fresh;

active [2] proctype host() {
end:
  do
  /* a take begins with the row, with an entry that it takes for the row, or with an entry that it has compared with the row */
  :: d_step { step[h] == gone && takes < TAKES -> copy(own[h], row); step[h] = reading }
  :: d_step { step[h] == gone && takes < TAKES && entry.revision -> copy(own[h], entry); step[h] = reading }
  :: d_step { step[h] == gone && takes < TAKES && entry.revision ->
       if
       :: isLetGo && entryHasRow ->
          copy(own[h], row); own[h].state = entry.state; lead[h] = entry.revision - row.revision; step[h] = reading
       :: isLetGo && !entryHasRow -> entry.incarnation = row.incarnation; entry.change = row.change; entry.state = row.state
       :: else -> clear(entry)
       fi }
  :: d_step { step[h] == reading && lock == FREE ->
       if
       :: takeHolds && takes < TAKES ->
          own[h].incarnation++; own[h].revision = own[h].revision + lead[h] + leap; own[h].change = own[h].revision;
          takes++; lead[h] = 0; copy(row, own[h]); memory[h] = own[h].state; step[h] = idle
       :: else -> leave
       fi }

  /* a kill; or an unknown commit, a refused fence or save, or a node without the database */
  :: d_step { runs -> awaited = awaited && lock != h; leave }
  :: d_step { runs && takes < TAKES ->
       awaited = awaited && lock != h; copy(entry, own[h]); entry.revision = entry.revision + LET_GO; leave }

  :: d_step { step[h] == idle && !saving[h] && !(memory[h] & 1) -> effect[h] = 1; memory[h] = memory[h] | 1; step[h] = inMethod }
  :: d_step { step[h] == idle && !saving[h] && !(memory[h] & 2) -> effect[h] = 2; memory[h] = memory[h] | 2; step[h] = inMethod }
  :: d_step { step[h] == inMethod || step[h] == rolledBack -> takeBack }
#ifdef DURABLE
  :: d_step { step[h] == inMethod && !saving[h] && turns < 4 ->
       turns++; next(save[h], memory[h]); saveEffect[h] = effect[h]; saving[h] = 1; effect[h] = 0; step[h] = idle }
#else
  :: d_step { step[h] == inMethod && !saving[h] && lock == FREE && turns < 4 && fenceHolds ->
       turns++; lock = h; awaited = 1; next(open, memory[h]); openEffect = effect[h]; step[h] = fenced;
#ifdef SAVE_BEFORE_COMMIT
       copy(save[h], open)
#endif
     }
#endif
  :: d_step { step[h] == fenced -> commitUnderWay = 1; step[h] = commitSent }
  :: d_step { step[h] == committed ->
       own[h].revision++; own[h].change = own[h].revision; own[h].state = memory[h]; effect[h] = 0; step[h] = idle }
#ifdef GO_ON_AFTER_UNKNOWN
  :: d_step { step[h] == commitSent -> awaited = 0; takeBack }
#endif
#ifdef READ_AFTER_UNKNOWN
  :: d_step { step[h] == commitSent && isCurrent -> awaited = 0; takeBack }
#endif

  /* another change of the record, such as that of a stop */
  :: d_step { mayChange && !saving[h] && changes < CHANGES -> changes++; next(save[h], stateToSave); saveEffect[h] = 0; saving[h] = 1 }
  :: d_step { save[h].revision && lock == FREE && saveHolds -> write }
  :: d_step { saving[h] && lock == FREE && saveHolds -> write; copy(own[h], save[h]); saving[h] = 0 }

  /* without a lease, only the row can tell that a read is current; short-lease.pml shows how a lease replaces that */
  :: d_step { step[h] == idle && mayAnswer -> fresh = (memory[h] == tables); assert(fresh) }
  od
}

#define unlock(result) if :: awaited -> step[lock] = result :: else fi; \
  lock = FREE; commitUnderWay = 0; awaited = 0; clear(open); openEffect = 0

active proctype database() {
end:
  do
  :: d_step { lock != FREE && commitUnderWay ->
       once = !(tables & openEffect); assert(once);
       tables = tables | openEffect; copy(row, open); unlock(committed) }
  :: d_step { lock != FREE -> unlock(rolledBack) }
  :: d_step { restores < RESTORES -> copy(backup, row); backupTables = tables }
  :: d_step { restores < RESTORES && lock == FREE -> restores++; copy(row, backup); tables = backupTables; clear(backup); backupTables = 0 }
  :: d_step { row.state != tables -> agree = 0; assert(agree) }
  od
}
