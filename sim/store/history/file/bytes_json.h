// Bytes in JSON, which has only text. Valid UTF-8 is a string; other bytes are an object with
// hexadecimal digits, {"hex": "00ff"}. Each value has one form, so equal bytes are equal JSON.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_FILE_BYTES_JSON_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_FILE_BYTES_JSON_H_

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::sim {

bool IsUtf8(std::string_view bytes);

nlohmann::ordered_json BytesToJson(const std::string& bytes);
// Returns nullopt if the JSON has neither form, or is the hexadecimal form of valid UTF-8.
std::optional<std::string> BytesFromJson(const nlohmann::json& json);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_FILE_BYTES_JSON_H_
