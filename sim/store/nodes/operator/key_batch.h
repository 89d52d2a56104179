// Keys that the operator writes before a procedure, to see afterwards whether they have survived.
// Their names begin with "op:", which no client uses. They have all types, some have an expiry
// time, and they are spread over the slots. All functions that take the desk block.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_BATCH_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_BATCH_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

class KeyBatch {
 public:
  // Writes `count` new keys, and tries each node at most once. The batch holds the acknowledged
  // ones. Their names begin with `prefix`.
  static KeyBatch Write(OperatorDesk& desk, uint32_t count = 14, const std::string& prefix = "op:");
  // Returns true if all writes were acknowledged.
  bool complete() const { return complete_; }
  // Returns the beginning of the names of all keys that Write has tried.
  const std::string& prefix() const { return prefix_; }
  // Returns the name of the key with this number, counted from 0.
  std::string NameOf(uint32_t key) const;

  // Reads all keys, at the node `only` if it is set, and retries as Insist does. If a value or an
  // expiry time is wrong, fails `oracle` with a text that begins with `occasion`.
  void Verify(OperatorDesk& desk, const char* oracle, const std::string& occasion,
              std::optional<NodeId> only = std::nullopt) const;
  // Deletes half of the keys and overwrites the others, and retries as Insist does.
  void Destroy(OperatorDesk& desk) const;
  // Returns the name of a key whose value does not appear in `text`, or nullopt.
  std::optional<std::string> FindMissingFrom(const std::string& text) const;

 private:
  using Replies = std::vector<model::Reply>;
  using CommandsOf = absl::FunctionRef<std::vector<CommandWords>(uint32_t key)>;
  // Gets the replies to the commands of one key, and returns false if they must be repeated.
  using Accept = absl::FunctionRef<bool(uint32_t key, const Replies&)>;

  std::string ValueOf(uint32_t key) const;
  std::vector<CommandWords> WritesOf(uint32_t key) const;
  std::vector<CommandWords> ReadsOf(uint32_t key) const;
  // Sends the commands of the keys in `pending` to one node after the other, or to `only`, and
  // removes the keys whose replies are accepted. If a node refuses pipelined commands as
  // OVERLOADED, it gets those of a limited number of keys again, one at a time.
  static void Offer(OperatorDesk& desk, std::optional<NodeId> only, CommandsOf commands_of,
                    Accept accept, std::vector<uint32_t>* pending);
  // Repeats Offer for all keys of the batch as Insist does.
  void Complete(OperatorDesk& desk, const std::string& goal, std::optional<NodeId> only,
                CommandsOf commands_of, Accept accept) const;

  std::string prefix_;
  std::vector<uint32_t> keys_;  // the numbers of the acknowledged keys
  bool complete_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_KEY_BATCH_H_
