// The values that keys, or the fields of a hash, may have had at each moment. It judges reads and
// scans of names that only one client at a time writes. An empty value means that a name is absent.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_KEY_LEDGER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_KEY_LEDGER_H_

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim::resp {

class KeyLedger {
 public:
  // Records that a write of `value` is about to be sent. REQUIRES: no write of `name` is open.
  void BeginWrite(const std::string& name, std::string value);
  // Records the outcome of the open write of `name`. With kUnknown it may take effect at any time.
  void EndWrite(const std::string& name, Fate fate);
  // Returns the present moment. The functions below judge a read that began at the moment `since`
  // and has just ended.
  uint64_t Mark() { return ++moment_; }

  bool MayHold(const std::string& name, const std::string& value, uint64_t since) const;
  bool MayExist(const std::string& name, uint64_t since) const;
  // Lists the values that MayHold allows, for the message of a failure.
  std::string LegalValues(const std::string& name, uint64_t since) const;
  // Returns true if a write of `value` to `name` was answered with "not done".
  bool WasRefused(const std::string& name, const std::string& value) const;
  // Describes what is wrong with `found`, the names that a whole scan has returned, or returns
  // nullopt. A name that existed throughout must occur once, and one that never did must not occur.
  std::optional<std::string> FindWrongScan(const std::vector<std::string>& found,
                                           uint64_t since) const;
  // Returns all names that have been written, in ascending order.
  std::vector<std::string> Names() const;

 private:
  static constexpr uint64_t kForever = std::numeric_limits<uint64_t>::max();
  struct Write {
    std::string value;
    Fate fate = Fate::kUnknown;
    uint64_t until = kForever;  // the last moment at which the name may have had the value
  };

  std::map<std::string, std::vector<Write>> writes_;
  uint64_t moment_ = 0;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_KEY_LEDGER_H_
