// Draws the commands of simulated clients. Each key has an intended data type. A string key is
// either a counter, which holds numbers, or a text, which gets unique values so that wrong answers
// are detectable. An object with a {tag} has several keys.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMAND_MAKER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMAND_MAKER_H_

#include <paxsim/sim_random.h>

#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/object_state.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// Returns the names of the spec's objects: "k0", "t1" ... ("t1" holds the keys "{t1}a" and
// "{t1}b").
std::vector<std::string> ObjectNames(const WorkloadSpec& spec);

class CommandMaker {
 public:
  // Creates a generator of commands for the workload `spec`, which must outlive it.
  explicit CommandMaker(const WorkloadSpec* spec);

  // Draws the index of the object that the next operation uses.
  uint32_t DrawObject(RandomStream& random) const;
  // Draws the commands of one request on object number `object`. `unique` goes into the written
  // values, and must differ for each request.
  std::vector<model::Command> Draw(uint32_t object, uint64_t unique, RandomStream& random) const;
  // Returns one read command for each key of object number `object`.
  std::vector<model::Command> MakeRead(uint32_t object) const;
  // Returns the set of the intended data types of all keys in the workload.
  std::set<model::KeyType> TypesOfKeys() const;

 private:
  struct Key {
    std::string name;
    model::KeyType type = model::KeyType::kString;
  };

  Occurrence DrawOccurrence(uint32_t object, uint64_t unique, RandomStream& random) const;
  const CommandForm& DrawFromMix(model::KeyType type, RandomStream& random) const;
  Words DrawLine(const CommandForm& form, const Occurrence& at, RandomStream& random) const;
  std::vector<model::Command> DrawLongTransaction(uint32_t object, uint64_t unique,
                                                  RandomStream& random) const;
  std::vector<Key> KeysOf(uint32_t object, const std::string& name) const;

  const WorkloadSpec* const spec_;
  std::vector<std::vector<Key>> keys_;  // the keys of each object
  // The types for which a command may be meant by mistake; empty if all keys are strings.
  std::vector<model::KeyType> wrong_types_;
  // Element i is the sum of the Zipf weights of objects 0..i. Empty if objects are drawn uniformly.
  std::vector<uint64_t> zipf_sums_;
  // For each key type, the relative probability of each of its commands, in the order of
  // FormsFor.
  std::array<std::vector<uint32_t>, model::kKeyTypes> weights_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMAND_MAKER_H_
