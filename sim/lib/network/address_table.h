// The IP addresses of simulated machines, and the name service. Simulation::addresses() owns it.
#ifndef PAXOSSTORE_SIM_LIB_NETWORK_ADDRESS_TABLE_H_
#define PAXOSSTORE_SIM_LIB_NETWORK_ADDRESS_TABLE_H_

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/runtime/time.h"

namespace paxosstore::sim {

// Returns the address that a machine has until it is given another: 10.0.0.N for machine N < 256.
std::string DefaultAddress(NodeId machine);

class AddressTable {
 public:
  // Gives `address` to `machine` in place of its previous one. Another machine that had the address
  // has none afterwards. Existing connections of both machines are not affected.
  void Assign(NodeId machine, const std::string& address);
  // Returns the address of `machine`, or an empty string if it has none.
  std::string AddressOf(NodeId machine) const;
  // Returns the machine that has `address`, or nullopt.
  std::optional<NodeId> MachineAt(const std::string& address) const;

  // Makes `name` resolve to `addresses`. With no addresses, look-ups of the name fail.
  void SetName(const std::string& name, std::vector<std::string> addresses);
  // Returns the addresses of `name`, or none. "localhost" is always 127.0.0.1.
  std::vector<std::string> Resolve(const std::string& name) const;
  // The longest time that a look-up takes. Each look-up draws its own time.
  Duration look_up_max = Milliseconds(5);

 private:
  std::map<NodeId, std::string> addresses_;
  std::map<std::string, std::vector<std::string>> names_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_NETWORK_ADDRESS_TABLE_H_
