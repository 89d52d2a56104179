// SLOWLOG: the last commands whose answers took long, for those who look for the cause.
#ifndef PAXOSSTORE_NET_SERVER_SLOW_LOG_H_
#define PAXOSSTORE_NET_SERVER_SLOW_LOG_H_

#include <cstddef>
#include <cstdint>
#include <list>
#include <string>
#include <vector>

#include "core/runtime/time.h"

namespace paxosstore::net {

struct SlowCommand {
  uint64_t id = 0;
  int64_t unix_s = 0;
  Duration took;  // from its arrival to its answer: also what consensus and the disk take
  std::vector<std::string> words;  // its name and first key
  std::string client;              // address
  std::string client_name;
};

class SlowLog {
 public:
  size_t size_max = 128;

  // A new first one, to be filled in except for its id; null if none are kept. Under overload all
  // commands are slow, so it has the memory of the one that has to go.
  SlowCommand* Add();
  void Clear() { commands_.clear(); }
  // The newest first.
  const std::list<SlowCommand>& commands() const { return commands_; }

 private:
  std::list<SlowCommand> commands_;
  uint64_t next_id_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SLOW_LOG_H_
