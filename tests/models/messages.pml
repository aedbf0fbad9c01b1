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

#ifdef LISTENER
/*
 * The events of a listener have no order. Two instances may overlap, because one that was replaced can still commit. With TRANSACTION, a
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
