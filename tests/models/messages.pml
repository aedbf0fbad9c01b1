/*
 * Two senders commit two messages each to one receiver (docs/design/transactions.md). An id is drawn before its commit, so ids appear out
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
