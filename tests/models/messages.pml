/*
 * Two senders commit two messages each to one receiver (see the package outbox). An id is drawn before its commit, so ids appear out
 * of order. The receiver reads a batch, and can fail or be replaced at any moment. transactions.pml shows that the commits of
 * its instances form one line. Not modelled: delays, operators, waking.
 */
#define bitOf(id) (1 << (id))
byte drawn, table, applied, batch, cursor, senders = 2;
byte committed, earlier[4]; /* the messages that were committed before this one was inserted */
hidden byte once, inOrder, complete, head;

active [2] proctype sender() {
  byte id, count;
  do
  :: count < 2 ->
     d_step { id = drawn; drawn++; earlier[id] = committed; count++ }
     if
     :: d_step { table = table | bitOf(id); committed = committed | bitOf(id) }
     :: skip /* a rollback */
     fi
  :: else -> break
  od;
  senders--
}

#define findHead head = 0; do :: batch & bitOf(head) -> break :: else -> head++ od
#ifdef CURSOR
#define waiting (table & ~(bitOf(cursor) - 1))
#else
#define waiting table
#endif

#if defined(KEYED)
/*
 * The events have one key. A failed event is put off, so that it is not due, and holds back those with higher ids. An instance takes the
 * first due event, and reads again when the change of its row has committed. With TRANSACTION, two instances overlap. Otherwise an event
 * may run again after a kill, but not after one that follows it.
 */
#ifdef TRANSACTION
#define INSTANCES 2
#else
#define INSTANCES 1
#endif
byte putOff, failed;
hidden byte later, other;
#define due (waiting & ~putOff)
#define findFirst(set) head = 0; do :: (set) & bitOf(head) -> break :: else -> head++ od

inline takeEffect(event) {
  findFirst(event);
  inOrder = !(earlier[head] & ~applied); assert(inOrder);
  later = 0;
  for (other : 0 .. 3) { later = later | (earlier[other] & event -> bitOf(other) : 0) }
  inOrder = !(later & applied); assert(inOrder);
  applied = applied | event
}

active [INSTANCES] proctype listener() {
  byte first, ready, finished;
end:
  do
#if defined(HOLDER_READ_LATER)
  :: d_step { !first && !ready && !finished && due -> findFirst(due); first = bitOf(head) }
  :: d_step { first -> ready = (failed & (first - 1) -> 0 : first); first = 0 }
#elif defined(NEXT_BEFORE_DELETION)
  :: d_step { !ready && due & ~finished -> findFirst(due & ~finished); ready = (failed & (bitOf(head) - 1) -> 0 : bitOf(head)) }
#elif defined(PASS_FAILED)
  :: d_step { !ready && !finished && due -> findFirst(due); ready = bitOf(head) }
#else
  :: d_step { !ready && !finished && due -> findFirst(due); ready = (failed & (bitOf(head) - 1) -> 0 : bitOf(head)) }
#endif
  :: d_step { ready ->
#ifdef TRANSACTION
       if
       :: table & ~putOff & ready ->
          once = !(applied & ready); assert(once); takeEffect(ready); table = table & ~ready; failed = failed & ~ready
       :: else -> skip
       fi;
#else
       takeEffect(ready); finished = finished | ready;
#endif
#ifdef CURSOR
       findFirst(ready); cursor = head + 1;
#endif
       ready = 0
     }
  :: d_step { ready -> putOff = putOff | (ready & table); failed = failed | (ready & table); ready = 0 }
  :: d_step { finished -> table = table & ~finished; failed = failed & ~finished; finished = 0 }
  :: putOff = 0 /* the time of the retry has come */
  :: d_step { putOff = 0; failed = 0 } /* an operator repeats it */
  :: d_step { first = 0; ready = 0; finished = 0 } /* a new instance */
  :: d_step { !senders && !waiting -> complete = (applied == committed); assert(complete) }
  od
}
#elif defined(LISTENER)
/*
 * The events of a listener without a key have no order. Two instances may overlap, because one that was replaced can still commit. With TRANSACTION, a
 * method commits with the deletion of its event. Otherwise its effect comes first, and a later statement deletes all that have finished.
 * ORDERLY has one instance at a time, which stops only in order.
 */
#ifdef ORDERLY
#define INSTANCES 1
#else
#define INSTANCES 2
#endif
#define run1(id) :: d_step { ready & bitOf(id) -> handle(bitOf(id)) }

inline handle(event) {
  ready = ready & ~event;
#ifdef TRANSACTION
  if
#ifndef NO_DELETION_CHECK
  :: !(table & event) -> skip
#endif
  :: else -> once = !(applied & event); assert(once); applied = applied | event; table = table & ~event
  fi
#else
#ifdef ORDERLY
  once = !(applied & event); assert(once);
#endif
  applied = applied | event; finished = finished | event
#endif
}

active [INSTANCES] proctype listener() {
  byte ready, finished;
end:
  do
#ifdef READS_FINISHED
  :: ready = ready | table
#else
  :: ready = ready | (table & ~finished)
#endif
  run1(0) run1(1) run1(2) run1(3)
#ifdef DELETES_BATCH
  :: d_step { table = table & ~(finished | ready); finished = 0 }
#else
  :: d_step { table = table & ~finished; finished = 0 }
#endif
#if defined(ORDERLY) && !defined(STOP_FORGETS)
  :: d_step { table = table & ~finished; finished = 0; ready = 0 }
#else
  :: d_step { finished = 0; ready = 0 }
#endif
  :: d_step { !senders && !table -> complete = (applied == committed); assert(complete) }
  od
}
#else
active proctype receiver() {
end:
  do
  :: batch = waiting
#ifdef HINT_CARRIES_MESSAGE
  :: d_step { drawn && table & bitOf(drawn - 1) -> batch = bitOf(drawn - 1) }
#endif
  :: d_step { batch -> findHead;
       once = !(applied & bitOf(head)); assert(once);
       inOrder = !(earlier[head] & ~applied); assert(inOrder);
       applied = applied | bitOf(head); batch = batch & ~bitOf(head);
#ifdef CURSOR
       cursor = head + 1;
#endif
#ifndef DELETE_LATER
       table = table & ~bitOf(head)
#endif
     }
#ifdef DELETE_LATER
  :: table = table & ~applied
#endif
#ifdef PASS_FAILED
  :: d_step { batch -> findHead; batch = batch & ~bitOf(head) }
#endif
  :: batch = 0 /* a failure, or a new instance */
  :: d_step { !senders && !waiting -> complete = (applied == committed); assert(complete) }
  od
}
#endif
