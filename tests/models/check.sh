#!/bin/bash
# Checks the models in this folder. Needs spin and gcc. Fails when a result is not the expected one.
set -eu
models=$(realpath "$(dirname "$0")")
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
wrong=0

check() {
  local expected=$1 result=incomplete
  shift
  spin -o2 "${@/#/-D}" -a model.pml
  gcc -O0 -w -DSAFETY -DNOREDUCE -DMEMLIM=3000 -o pan pan.c
  ./pan -m300000 -w23 -n > out || true
  if grep -q 'assertion violated' out; then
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
check holds N=2 ENTITIES
check fails N=2 ENTITIES SHORT_TOLERANCE=5 # entities stop one lease later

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

cp "$models/fast-failover.pml" model.pml
check holds PLAIN
check fails READ_FROM_MEMORY          # a turn that changes nothing is answered without a save
check fails EARLIER_SAVE              # or with a save that has begun before it
check fails MAP_CONFIRMS              # or, in an outage, without the row
check fails PROMISE_STAYS             # a host whose class lacks fastFailover keeps the promise of an earlier one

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
