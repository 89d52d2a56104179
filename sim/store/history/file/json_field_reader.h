// Reads the fields of one line by name. It remembers the first error. After that every value is
// empty, so the caller needs to check only once, at the end.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_FILE_JSON_FIELD_READER_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_FILE_JSON_FIELD_READER_H_

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "absl/status/status.h"

namespace paxosstore::sim {

class JsonFieldReader {
 public:
  // `place` is "FILE:LINE", the beginning of an error. `line` must outlive this.
  JsonFieldReader(const nlohmann::json& line, std::string place);

  // The value of the field; null if it is missing, which is an error.
  const nlohmann::json& Take(const std::string& name);
  // Returns true if the line has the field, which is optional.
  bool Has(const std::string& name) const;
  uint64_t Number(const std::string& name);
  std::optional<uint64_t> NumberOrNull(const std::string& name);
  std::string Bytes(const std::string& name);

  // Records the error "FILE:LINE: NAME: WHAT".
  void Fail(std::string_view name, std::string_view what);
  bool failed() const { return !status_.ok(); }
  // Returns the first error. If there was none, a field that was never read is an error.
  absl::Status Finish();

 private:
  const nlohmann::json& line_;
  const std::string place_;
  std::set<std::string> taken_;
  absl::Status status_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_FILE_JSON_FIELD_READER_H_
