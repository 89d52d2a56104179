#include "sim/lib/network/address_table.h"

#include <utility>

namespace paxosstore::sim {

std::string DefaultAddress(NodeId machine) {
  return "10.0." + std::to_string(machine.value() / 256) + "." +
         std::to_string(machine.value() % 256);
}

void AddressTable::Assign(NodeId machine, const std::string& address) {
  if (const std::optional<NodeId> owner = MachineAt(address)) addresses_.erase(*owner);
  addresses_[machine] = address;
}

std::string AddressTable::AddressOf(NodeId machine) const {
  const auto found = addresses_.find(machine);
  return found == addresses_.end() ? "" : found->second;
}

std::optional<NodeId> AddressTable::MachineAt(const std::string& address) const {
  if (address.empty()) return std::nullopt;
  for (const auto& [machine, assigned] : addresses_) {
    if (assigned == address) return machine;
  }
  return std::nullopt;
}

void AddressTable::SetName(const std::string& name, std::vector<std::string> addresses) {
  names_[name] = std::move(addresses);
}

std::vector<std::string> AddressTable::Resolve(const std::string& name) const {
  if (name == "localhost") return {"127.0.0.1"};
  const auto found = names_.find(name);
  return found == names_.end() ? std::vector<std::string>() : found->second;
}

}  // namespace paxosstore::sim
