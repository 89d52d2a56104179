// Helpers with which a command reaches the clients and counters of the server's other event loops,
// by posting work to them. `here` is the core of the calling loop. Work for `here` runs inside the
// call, so a server with one loop posts nothing.
#ifndef PAXOSSTORE_NET_SERVER_LOOPS_H_
#define PAXOSSTORE_NET_SERVER_LOOPS_H_

#include <memory>
#include <utility>
#include <vector>

#include "net/server/core.h"

namespace paxosstore::net {

// Runs `work(there)` on the loop of `there`, and delays the next reply to `client` until it has
// run. So the work is done when the client gets the reply, and no client can create work faster
// than the other loop executes it.
template <typename Work>
void NotifyLoop(ServerCore& here, ServerClient& client, ServerCore& there, Work work) {
  if (&here == &there) return work(there);
  there.executor->Post([&here, &there, work = std::move(work), go_on = client.Hold()]() mutable {
    work(there);
    here.executor->Post(std::move(go_on));
  });
}

// Runs `ask(there)` on the loop of `there`, and then `done` with the result on the calling loop.
template <typename Ask, typename Done>
void AskLoop(ServerCore& here, ServerCore& there, Ask ask, Done done) {
  if (&here == &there) return std::move(done)(ask(there));
  there.executor->Post([&here, &there, ask = std::move(ask), done = std::move(done)]() mutable {
    here.executor->Post([done = std::move(done), answer = ask(there)]() mutable {
      std::move(done)(std::move(answer));
    });
  });
}

// Like AskLoop, but for all loops. `done` gets a vector of the results, in the order of the loops.
template <typename Ask, typename Done>
void AskAllLoops(ServerCore& here, Ask ask, Done done) {
  using Part = decltype(ask(here));
  struct Join {
    Done done;
    size_t waiting;
    std::vector<Part> parts;
  };
  const size_t loops = here.shared->cores.size();
  auto join = std::make_shared<Join>(Join{std::move(done), loops, std::vector<Part>(loops)});
  for (ServerCore& there : here.shared->cores) {
    AskLoop(here, there, ask, [join, i = there.thread](Part part) {
      join->parts[i] = std::move(part);
      if (--join->waiting == 0) std::move(join->done)(std::move(join->parts));
    });
  }
}

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LOOPS_H_
