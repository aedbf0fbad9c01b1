#!/bin/bash
# Checks the models in this folder. Needs spin and gcc. Fails when a result is not the expected one.
set -eu
models=$(realpath "$(dirname "$0")")
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
wrong=0

check() {
  local expected=$1 result=incomplete build=-DSAFETY search=()
  shift
  if grep -q '^never' model.pml; then # a model of progress: look for a fair run that never makes it
    build=-DNFAIR=3 search=(-a -f)
  fi
  spin -o2 "${@/#/-D}" -a model.pml
  gcc -O0 -w "$build" -DNOREDUCE -DMEMLIM=3000 -o pan pan.c
  ./pan "${search[@]}" -m300000 -w23 -n > out || true
  if grep -qE 'assertion violated|acceptance cycle [(]' out; then
    result=fails
  elif grep -q 'errors: 0' out && ! grep -qE 'too small|not completed' out; then
    result=holds
  fi
  echo "$result: $* ($(awk '/states, stored/ {print $1}' out) states) $(grep -o 'violated [^ ]*' out || true)"
  [ "$result" = "$expected" ] || wrong=1
}

cp "$models/early-takeover.pml" model.pml
check holds N=2
check holds N=3 SILENCE=1
check fails N=2 NO_REST               # a standby does not add the rest of the tolerance
check fails N=2 NO_REMAINDER          # a later change does not pass on what is left of the wait
check fails SILENCE=1 STANDBY_FORGETS # only the next standby does not

cp "$models/durable-children.pml" model.pml
check holds STEPS=3
check holds ASLEEP
check holds NO_LEASE
check holds JOB
check holds EMPTY STEPS=2

check fails RELEASE_BEFORE_STOP       # a fenced host releases a child that still runs
check fails BLIND_TAKE                # a take does not demand the revision that it has read
check fails NO_TERM                   # nor the term in which the old host was gone
check fails LATE_RESULT               # a child starts although the lease has lapsed during its take
check fails NO_LEAP                   # a take adds only one to the revision
check fails OLD_ORDER STEPS=4         # a higher incarnation wins, whatever its revision
check fails REVISION_ONLY STEPS=4     # a higher revision wins, whatever its incarnation
check fails NEWER_IS_SAVED            # a save that finds a later row counts as confirmed
check fails SAVE_INSERTS              # a save creates a missing row
check fails TRUST_MAP                 # a take uses an entry that is older than the row
check fails MAP_WITHOUT_ROW           # or one that has no row
check fails EVICT_UNSAVED             # an entry leaves the map before the row has it
check fails JOB RUN_UNSAVED           # a run begins before the row announces it

cp "$models/transactions.pml" model.pml
check holds TAKES=3
check holds RESTORES=1
check holds DURABLE RESTORES=1
check fails DURABLE RESTORES=1 WRITE_BACK # a durable child brings back a state whose request keys are lost
check fails NO_FENCE                  # a transaction commits whoever owns the row
check fails BLIND_TAKE                # a take does not demand the version that it has read
check fails KEEP_MEMORY               # the instance keeps its fields after a rollback
check fails SAVE_MEMORY               # a stop saves the state of an unfinished method
check fails SAVE_BEFORE_COMMIT        # the new record also enters the queue of saves
check fails SAVE_DURING_COMMIT        # the host changes the record between the fence and the end of the commit
check fails GO_ON_AFTER_UNKNOWN       # the host treats a commit without an answer as a rollback
check fails READ_AFTER_UNKNOWN        # or believes a read of the row
check fails RESTORES=1 COVERING_FENCE # the fence accepts an older row, as the save of another child does
check fails RESTORES=1 WRITE_BACK     # the saves of a transactional child do
check fails RESTORES=1 FIXED_LEAP     # a take after a restore repeats the revisions of a lost one
check fails ENTRY_CONTENT             # a take continues from the entry of a child that was let go, whatever change the row has
check fails LET_GO=1                  # that entry has the revision of a late commit
check fails READ_FROM_MEMORY          # a child that may be taken at once answers a read without its row

cp "$models/short-lease.pml" model.pml
check holds TAKES=3 CHANGES=2
check holds RESTORES=1
check fails NO_CHECK                   # a turn begins although the lease has lapsed
check fails CHECK_FIRST                # the host checks the lease before it takes the call
check fails LEASE_FROM_ANSWER          # the lease counts from after the statement
check fails NO_STANDING_STILL          # a row is deleted without a wait
check fails STILL_FROM_QUESTION        # the wait counts from before the read that showed the counter
check fails ANY_COUNTER                # the deletion does not demand the same counter
check fails COUNTS_ON                  # the watcher does not count anew after a crash of the database
check fails WITHDRAWS_FIRST            # a process deletes its own row while turns still begin
check fails SAME_ID                    # it inserts an id again
check fails KEEPS_ENTITIES             # its entities go on under the next id
check fails EARLIER_READ               # a lease counts as ended by a read that began before its id was seen
check fails CLAIM_WITHOUT_LEASE        # a claim names an id that has no row yet
check fails EARLIER_ID                 # a claim under an earlier id starts the entity
check fails START_WITHOUT_LEASE        # or one whose lease has lapsed
check fails NO_FENCE                   # a commit does not demand the revision
check fails BLIND_TAKE                 # nor does a take
check fails RESTORES=1 IGNORES_RESTORE # a process keeps its id when the database has gone back

cp "$models/wishes.pml" model.pml
check holds FAULTS=1
check fails FAULTS=0 NO_LIMIT          # the holder goes on while it has calls
check fails FAULTS=0 TIME_ALONE        # it gives the entity away before one call has run
check fails FAULTS=0 NO_NOTE           # it does not note the asker in the row
check fails FAULTS=0 IDLE_WITHOUT_NOTE # or not when the entity is idle
check fails FAULTS=0 FIXED_ORDER       # the highest id always comes first
check fails FAULTS=0 WISH_FOR_HOLDER   # a wish counts only for the holder that it names
check fails NOTE_STAYS                 # a note counts although its wish has ended
check fails NEEDS_INSTANCE             # a holder without an instance does not release the row

cp "$models/calls-under-way.pml" model.pml
check holds SESSIONS=4 CLAIMS=4
check fails REPEATS_PLAIN # a plain call is repeated at the new host
check fails PASSES_PLAIN  # a later message does not wait behind it
check fails ANY_CLAIM     # a later claim accepts an envelope that was sent to an earlier one
check fails RETURNS_ONE   # a lapse returns one call, and those behind it run
check fails SESSION_STAYS # or those that are still on their way

cp "$models/listeners.pml" model.pml
check holds PLAIN
check fails NO_INTERRUPT   # methods run on without a renewal
check fails NODE_LEASE     # heartbeats and agreements prolong their time
check fails BEFORE_THE_END # the taker waits, but the lease has not ended
check fails NO_WAIT        # it takes as soon as the lease has ended
check fails FROM_COUNTER   # it waits from the last counter that it has seen

cp "$models/old-nodes.pml" model.pml
check holds PLAIN
check fails COUNTS_BESIDE_OLD    # the renewal of an unlisted process counts although the list has an old node
check fails COUNTS_WHEN_EMPTY    # or no node
check fails NO_WAIT_FOR_OLD      # the first old node is added without a wait
check fails NO_WAIT_WHEN_EMPTY   # the list is left empty without one
check fails ONLY_IF_KNOWN        # a node writes these waits only if it knows of another process
check fails NO_REMAINDER         # it does not pass them on
check fails NEW_NODES_WAIT       # new nodes obey the wait of an empty list, which delays each restart
check fails GOES_ON              # entities go on after a lapse outside the list, whatever lists came between
check fails LEAVES_WITH_LEASE    # a node keeps its lease when it leaves the list
check fails LISTED_WHILE_LEAVING # or gets a new one while the list still names it

cp "$models/messages.pml" model.pml
check holds PLAIN
check fails CURSOR                    # the receiver reads only ids above its last one
check fails HINT_CARRIES_MESSAGE      # a message is delivered without reading the table
check fails PASS_FAILED               # later messages pass one that has failed
check fails DELETE_LATER              # the message is deleted after the commit
check holds LISTENER
check holds LISTENER TRANSACTION
check holds LISTENER ORDERLY
check fails LISTENER TRANSACTION NO_DELETION_CHECK # a method commits although its event is gone
check fails LISTENER DELETES_BATCH                 # events are deleted when they are read
check fails LISTENER ORDERLY READS_FINISHED        # a read does not leave out what waits for its deletion
check fails LISTENER ORDERLY STOP_FORGETS          # a stop does not delete what has finished
check holds KEYED
check holds KEYED TRANSACTION
check fails KEYED CURSOR                           # a key is read only above its last id
check fails KEYED PASS_FAILED                      # the first due event runs although an earlier one is put off
check fails KEYED HOLDER_READ_LATER                # a second statement looks for that earlier one
check fails KEYED NEXT_BEFORE_DELETION             # the next event begins before the last one is deleted

cp "$models/names.pml" model.pml
check holds SENDERS=2
check holds CANCEL
check holds SENDERS=3 CANCEL FAILURES=0
check fails ONLY_LOOKS                               # an attempt begins while its marker is still there
check fails BEGUN_OUTDATES                           # a row outdates a lower one that commits during its attempt
check fails MARKERS_FIRST                            # the markers are deleted before the rows are withdrawn
check fails DELETES_DUE                              # a row is deleted during its attempt
check fails FAILURE_STAYS                            # an attempt does not look again after its failure
check fails DELETES_ONCE                             # or it fails just before its row loses the name
exit $wrong
