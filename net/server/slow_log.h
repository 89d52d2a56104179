// SLOWLOG: records the most recent slow commands for diagnosis.
#ifndef PAXOSSTORE_NET_SERVER_SLOW_LOG_H_
#define PAXOSSTORE_NET_SERVER_SLOW_LOG_H_

#include <cstddef>
#include <cstdint>
#include <list>
#include <string>
#include <vector>

#include "core/runtime/runtime.h"

namespace paxosstore::net {

struct SlowCommand {
  uint64_t id = 0;
  int64_t unix_s = 0;
  // The time from the command's arrival to its reply, including consensus and disk time.
  Duration took;
  std::vector<std::string> words;  // the command's name and first key
  std::string client;              // the client's address
  std::string client_name;
};

class SlowLog {
 public:
  size_t size_max = 128;

  // Adds an entry at the front and returns it, or returns null if `size_max` is 0. The caller fills
  // in everything but the id. The entry reuses the memory of the evicted one, because under
  // overload all commands are slow.
  SlowCommand* Add();
  void Clear() { commands_.clear(); }
  // Returns the entries, newest first.
  const std::list<SlowCommand>& commands() const { return commands_; }

 private:
  std::list<SlowCommand> commands_;
  uint64_t next_id_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SLOW_LOG_H_
