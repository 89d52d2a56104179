// An event loop that its owner runs and stops, with the connections that it serves. Part of the
// seam.
//
// A process may have several loops, each on its own thread. Any thread may call Post and Stop. Work
// that one thread posts to a loop runs in the order of posting, but nothing orders the work of
// different threads. A loop must not block on work that it has posted. Call all other functions
// only on the loop, or while it is not running.
#ifndef PAXOSSTORE_CORE_RUNTIME_EVENT_LOOP_H_
#define PAXOSSTORE_CORE_RUNTIME_EVENT_LOOP_H_

#include "core/runtime/executor.h"
#include "core/runtime/stream.h"

namespace paxosstore {

class EventLoop : public Executor {
 public:
  // Runs the loop on the calling thread until Stop. It may be called again afterwards. No work,
  // timer or completion of the loop runs outside this call. REQUIRES: the caller is not running in
  // a loop.
  virtual void Run() = 0;
  // Makes Run return when the current callback ends. If the loop is not running, the next Run
  // returns at once. Queued work is kept for a later Run.
  virtual void Stop() = 0;
  // Returns the connections of this loop. Destroy all streams and listeners before the loop.
  virtual Streams& streams() = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_EVENT_LOOP_H_
