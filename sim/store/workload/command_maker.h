// Draws the commands of simulated clients. Keys have types. There are two kinds of strings:
// counters have numbers, and texts get unique values, so that wrong answers show. Objects with a
// tag have several keys.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_COMMAND_MAKER_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_COMMAND_MAKER_H_

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/object_state.h"
#include "sim/kernel/sim_random.h"
#include "sim/store/workload/commands/forms.h"
#include "sim/store/workload/workload_spec.h"

namespace paxosstore::sim {

// Returns the names of the spec's objects: "k0", "t1" ... ("t1" holds the keys "{t1}a" and
// "{t1}b").
std::vector<std::string> ObjectNames(const WorkloadSpec& spec);

class CommandMaker {
 public:
  // `spec` must outlive the maker.
  explicit CommandMaker(const WorkloadSpec* spec);

  uint32_t DrawObject(RandomStream& random) const;
  // Draws the commands of one request on object number `object`. `unique` must differ for each
  // request.
  std::vector<model::Command> Draw(uint32_t object, uint64_t unique, RandomStream& random) const;
  // Returns commands that read the object.
  std::vector<model::Command> MakeRead(uint32_t object) const;
  // Returns the types that the keys are meant to hold.
  std::set<model::KeyType> TypesOfKeys() const;

 private:
  struct Key {
    std::string name;
    model::KeyType type = model::KeyType::kString;
  };

  model::Command DrawOne(uint32_t object, const std::string& unique, RandomStream& random) const;
  std::vector<Key> KeysOf(uint32_t object, const std::string& name) const;

  const WorkloadSpec* const spec_;
  std::vector<std::vector<Key>> keys_;  // the keys of each object
  // Element i is the sum of the Zipf weights of objects 0..i. Empty if objects are drawn uniformly.
  std::vector<uint64_t> zipf_sums_;
  // For each key type, the weights of its commands in AllForms.
  std::array<std::vector<uint32_t>, model::kKeyTypes> weights_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_COMMAND_MAKER_H_
