/*
 * A listener on a host, a watcher that ends the host's short lease, and a node that then takes the listener
 * (docs/design/short-lease.md). The methods of a listener may run for longer than the short lease, so the taker waits for the rest.
 *
 * Checked: no method of the host runs when the listener has been taken.
 *
 * No step is forced, so renewals may hang while heartbeats succeed, and the taker may miss any of them.
 * Simplified: all clocks run at one speed; an interrupt ends a method at once; a renewal gives its time when it commits, which is the
 * worst case. short-lease.pml has the late statements.
 */
#define STILL 1 /* for how long a counter stands still before its row is deleted */
#define HOLD 3  /* for how long methods may run after a renewal */
#define DOWN(x) x = x - (x > 0)
#define UP(x) x = x + (x < HOLD)

bit hasRow = 1;
byte sinceRenewal;

/* the host */
byte left = HOLD;
bit running;

/* the taker */
bit ended, moved, taken;
byte sinceEnded, sinceSeen;

hidden byte alone;

#if defined(NO_WAIT)
#define mayTake ended
#elif defined(FROM_COUNTER)
#define mayTake (ended && sinceSeen >= HOLD)
#elif defined(BEFORE_THE_END)
#define mayTake (sinceRenewal >= HOLD)
#else
#define mayTake (ended && sinceEnded >= HOLD - STILL)
#endif

active proctype all() {
end:
  do
  :: d_step { hasRow -> left = HOLD; sinceRenewal = 0; moved = 1 }
#ifdef NODE_LEASE
  :: d_step { left = HOLD }
#endif
  :: d_step { left -> running = 1 }

  :: d_step { sinceRenewal >= STILL -> hasRow = 0 }

  :: d_step { hasRow && moved -> moved = 0; sinceSeen = 0 }
  :: d_step { !hasRow -> ended = 1 }
  :: d_step { mayTake -> taken = 1 }
  :: d_step { taken -> alone = !running; assert(alone) }

  :: d_step { DOWN(left); UP(sinceRenewal); UP(sinceSeen);
#ifndef NO_INTERRUPT
       running = running && left;
#endif
       if :: ended -> UP(sinceEnded) :: else fi }
  od
}
