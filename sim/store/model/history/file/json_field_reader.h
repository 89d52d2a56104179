// Reads the fields of one JSON object by name, and remembers the first error. After an error every
// value is empty, so the caller needs to check only once, at the end.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_FIELD_READER_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_FIELD_READER_H_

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
  // Creates a reader for the JSON object `line`, which must outlive it. `place` is the "FILE:LINE"
  // prefix for error messages.
  JsonFieldReader(const nlohmann::json& line, std::string place);

  // Returns the field `name` and marks it as read. If the field is missing, records an error and
  // returns a JSON null.
  const nlohmann::json& Take(const std::string& name);
  // Returns true if the object has the field `name`. Use it for optional fields.
  bool Has(const std::string& name) const;
  uint64_t Number(const std::string& name);
  std::optional<uint64_t> NumberOrNull(const std::string& name);
  std::string Bytes(const std::string& name);

  // Records the error "FILE:LINE: NAME: WHAT" for the field `name`, unless there is an earlier
  // error.
  void Fail(std::string_view name, std::string_view what);
  bool failed() const { return !status_.ok(); }
  // Returns the first recorded error. If there is none, returns an error for a field that was never
  // read, or else OK.
  absl::Status Finish();

 private:
  const nlohmann::json& line_;
  const std::string place_;
  std::set<std::string> taken_;
  absl::Status status_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_FIELD_READER_H_
