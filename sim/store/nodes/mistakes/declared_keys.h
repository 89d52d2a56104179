// A model of the keys and the declarations of a single node that restarts with random values of the
// setting single_objects. A change must be adopted exactly if it moves no key to another object.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_DECLARED_KEYS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_DECLARED_KEYS_H_

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

class DeclaredKeys {
 public:
  // The node at `address` must be empty, and need neither a password nor TLS.
  DeclaredKeys(OperatorDesk* desk, Endpoint address) : desk_(*desk), address_(std::move(address)) {}

  // Returns the setting for the node's next start.
  std::string DrawDeclarations(RandomStream& random);
  // Waits until the node has adopted or refused that setting, and finds exactly the model's keys.
  // Returns what the node has done wrong, or an empty string.
  std::string AwaitDecision();
  // Creates and deletes random keys. Returns false if a write fails, which invalidates the model.
  bool ChangeKeys(RandomStream& random);

 private:
  // Sends inline `commands`, and returns the bytes of their replies.
  std::string Send(const std::string& commands);

  OperatorDesk& desk_;
  const Endpoint address_;
  std::set<std::string> keys_;
  std::vector<std::string> prefixes_;  // The empty prefix stands for the whole of database 0.
  bool is_refused_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_DECLARED_KEYS_H_
