// The keys of one conversation in one database. Nobody else uses them, so the commands take effect
// in the order in which they are judged, as the reference model says. The exception is a write
// whose outcome is unknown: it may take effect once at any later time.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_DATABASE_MODEL_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_DATABASE_MODEL_H_

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/store/clients/resp/replies.h"
#include "sim/store/model/reference/state.h"

namespace paxosstore::sim::resp {

// The exception that ends a conversation whose further replies cannot be judged.
struct Undecided {
  const char* reason;
};

// All functions that change the model throw Undecided if too many states are possible.
class DatabaseModel {
 public:
  using Commands = std::vector<Words>;  // one atomic step; the commands' names are in lower case
  using Replies = std::vector<model::Reply>;

  // Executes `commands`. Returns false, and changes nothing, if they cannot have got the replies
  // `seen` in version `protocol` of RESP. If `seen` is null, any replies fit.
  bool Apply(const Commands& commands, const Replies* seen, int protocol);
  void AddUnknown(Commands commands);
  // Returns one right list of replies to `commands` for each possible state.
  std::vector<Replies> Predict(const Commands& commands) const;

  // Begins to watch `key`, and returns the number of the watch.
  size_t Watch(const std::string& key);
  // Rules out the states in which the watched key was written. Returns false if none would remain.
  bool AssumeUnchanged(size_t watch);

  bool has_unknown_writes() const { return !unknown_.empty(); }
  // These return true if their claim holds in all possible states.
  bool Has(const std::string& key) const;
  bool IsEmpty() const;

 private:
  struct Possibility {
    reference::State keys;
    std::set<size_t> applied;                 // the unknown writes that have taken effect
    std::map<size_t, std::string> unchanged;  // Maps a watch to its key until that is written.
    friend bool operator==(const Possibility&, const Possibility&) = default;
  };

  static void AddSuccessors(const Possibility& from, const Commands& commands, const Replies* seen,
                            std::vector<Possibility>& to);
  void TryUnknownWrites();

  std::vector<Possibility> possible_{1};
  std::vector<Commands> unknown_;
  size_t watches_ = 0;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_DATABASE_MODEL_H_
