// Replies in JSON: null, or an object with the kind as its only name: {"simple": "OK"}, {"error":
// "ERR ..."}, {"integer": 3}, {"bulk": "x"}, {"array": [...]}, {"map": [key, value, ...]}.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_FILE_REPLY_JSON_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_FILE_REPLY_JSON_H_

#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "core/model/reply.h"

namespace paxosstore::sim {

nlohmann::ordered_json ReplyToJson(const model::Reply& reply);
// Returns nullopt if the JSON is not a reply.
std::optional<model::Reply> ReplyFromJson(const nlohmann::json& json);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_FILE_REPLY_JSON_H_
