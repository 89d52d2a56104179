// Builds the replies of the reference model, some of which stand for several right replies, and
// compares them with what a client has seen.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REPLIES_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REPLIES_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/model/reply.h"

namespace paxosstore::sim::reference {

using model::Reply;

// How a reply has reached the client.
enum class Transport : uint8_t {
  kDirect,
  // The reply was encoded as RESP3 and parsed by net/resp/reply_parser.h, which distinguishes fewer
  // kinds of replies than the model does.
  kResp3,
  // A script has returned the result of redis.call. It has the shape of RESP2, and its integers
  // were rounded to Lua's numbers.
  kScript,
};

// Returns true if the client's reply `seen` is one that the model's reply `expected` stands for.
// The order of a set and the position in a script that an error names do not matter. Neither do
// the order of a map and the digits of a score, except with kDirect.
bool Matches(const Reply& expected, const Reply& seen, Transport transport);

// Returns a reply that stands for every error.
inline Reply AnyError() { return Reply::Error("(any error, because the command is malformed)"); }
// Returns a reply that stands for every integer from `min` to `max`.
inline Reply Between(int64_t min, int64_t max) {
  return {Reply::Kind::kInteger, min, {}, {Reply::Integer(max)}};
}

inline Reply Count(uint64_t count) { return Reply::Integer(static_cast<int64_t>(count)); }
inline Reply BulkOrNull(const std::string* text) {
  return text == nullptr ? Reply::Null() : Reply::Bulk(*text);
}
template <typename Texts>
std::vector<Reply> AsBulks(const Texts& texts) {
  std::vector<Reply> items;
  for (const std::string& text : texts) items.push_back(Reply::Bulk(text));
  return items;
}
Reply ScoreReply(double score);
// Returns `map` with one more entry for each of `fields`.
Reply MapOf(std::vector<std::pair<const char*, Reply>> fields, Reply map = Reply::Map({}));
// Returns `name` as an error quotes it: on one line, up to its first zero byte, and shortened.
std::string Quoted(const std::string& name);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REPLIES_H_
