// The answer to a command, before it is encoded as RESP2 or RESP3.
#ifndef PAXOSSTORE_CORE_MODEL_REPLY_H_
#define PAXOSSTORE_CORE_MODEL_REPLY_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::model {

struct Reply {
  enum class Kind : uint8_t {
    kNull,
    kSimple,
    kError,
    kInteger,
    kBulk,
    kArray,
    kMap,
    kNullArray,
    kSet,
    kDouble,
    kPairs,
    kKeyed
  };
  Kind kind = Kind::kNull;
  int64_t integer = 0;
  // The content of a simple or bulk string, or the text of an error with its code ("WRONGTYPE
  // Operation ...").
  std::string text;
  // The items of an array or set. For a map or pairs: key, value, key, value ... (RESP2 sends a
  // flat array).
  std::vector<Reply> items;

  static Reply Null() { return {}; }
  // The null reply of a command that otherwise returns an array. RESP2 encodes it differently from
  // Null.
  static Reply NullArray() { return {Kind::kNullArray, 0, {}, {}}; }
  static Reply Ok() { return Simple("OK"); }
  static Reply Simple(std::string text) { return {Kind::kSimple, 0, std::move(text), {}}; }
  static Reply Error(std::string text) { return {Kind::kError, 0, std::move(text), {}}; }
  static Reply Integer(int64_t value) { return {Kind::kInteger, value, {}, {}}; }
  static Reply Bulk(std::string bytes) { return {Kind::kBulk, 0, std::move(bytes), {}}; }
  static Reply Array(std::vector<Reply> items) { return {Kind::kArray, 0, {}, std::move(items)}; }
  // Returns a set reply. RESP2 has no set type, so it is sent there as an array.
  static Reply Set(std::vector<Reply> items) { return {Kind::kSet, 0, {}, std::move(items)}; }
  // Returns a floating-point reply from its formatted `text`. RESP2 sends it as a string.
  static Reply Double(std::string text) { return {Kind::kDouble, 0, std::move(text), {}}; }
  // Returns a reply of alternating members and scores. RESP3 sends it as an array of pairs, RESP2
  // as a flat array.
  static Reply Pairs(std::vector<Reply> items) { return {Kind::kPairs, 0, {}, std::move(items)}; }
  // Returns a reply of keys, each followed by its result. RESP3 sends it as a map, RESP2 as an
  // array of pairs.
  static Reply Keyed(std::vector<Reply> items) { return {Kind::kKeyed, 0, {}, std::move(items)}; }
  static Reply Map(std::vector<Reply> items) { return {Kind::kMap, 0, {}, std::move(items)}; }

  friend bool operator==(const Reply&, const Reply&) = default;
};

// Returns the approximate memory usage of `reply`, in bytes.
uint64_t BytesOf(const Reply& reply);

// Converts each text to a bulk string reply.
std::vector<Reply> Bulks(std::vector<std::string> texts);
// Returns the first text as a bulk string, or a null reply if `texts` is empty, which happens if
// the elements could not be read.
Reply FirstBulk(std::vector<std::string> texts);

// Formats `reply` as one line in the style of redis-cli, for logs, stories and test failures:
// (integer) 3, "abc", (nil), (error) ERR ... The items of a set are sorted, as their order means
// nothing.
std::string ToString(const Reply& reply);

// Encodes replies as bytes. An object stores the replies to its recent requests in this form, so
// that a retried request gets the original answer.
std::string EncodeReplies(const std::vector<Reply>& replies);
// Parses the output of EncodeReplies. Returns InvalidArgument if `bytes` is not exactly one encoded
// list of replies.
absl::StatusOr<std::vector<Reply>> DecodeReplies(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REPLY_H_
