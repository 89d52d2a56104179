// Encodes Redis replies in JSON, as null or as an object whose only name is the kind of the reply.
// Examples are {"simple": "OK"}, {"error": "ERR ..."}, {"integer": 3}, {"bulk": "x"}, {"array":
// [...]} and {"map": [key, value, ...]}.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_REPLY_JSON_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_REPLY_JSON_H_

#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "core/model/reply.h"

namespace paxosstore::sim {

nlohmann::ordered_json ReplyToJson(const model::Reply& reply);
// Decodes the result of ReplyToJson. Returns nullopt if `json` does not encode a reply.
std::optional<model::Reply> ReplyFromJson(const nlohmann::json& json);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_REPLY_JSON_H_
