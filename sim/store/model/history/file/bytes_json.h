// Encodes arbitrary bytes in JSON. Valid UTF-8 becomes a string; other bytes become an object with
// hexadecimal digits, {"hex": "00ff"}. Each value has one encoding, so equal bytes give equal JSON.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_BYTES_JSON_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_BYTES_JSON_H_

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::sim {

bool IsUtf8(std::string_view bytes);

nlohmann::ordered_json BytesToJson(const std::string& bytes);
// Decodes the result of BytesToJson. Returns nullopt unless `json` is a string, or a {"hex": ...}
// object whose bytes are not valid UTF-8.
std::optional<std::string> BytesFromJson(const nlohmann::json& json);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_BYTES_JSON_H_
