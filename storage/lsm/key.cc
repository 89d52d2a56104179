#include "storage/lsm/key.h"

#include "core/base/codec.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr char kEscape = '\x00';
constexpr char kEscapedZero = '\xff';
constexpr char kEnd = '\x01';
constexpr char kBehindEnd = '\x02';

}  // namespace

std::string ObjectPrefix(std::string_view object) {
  std::string prefix;
  prefix.reserve(object.size() + 2);
  for (const char c : object) {
    prefix.push_back(c);
    if (c == kEscape) prefix.push_back(kEscapedZero);
  }
  prefix.push_back(kEscape);
  prefix.push_back(kEnd);
  return prefix;
}

std::string PrefixEnd(std::string prefix) {
  prefix.back() = kBehindEnd;
  return prefix;
}

std::string MetaKey(std::string_view object) { return ObjectPrefix(object) + '\x00'; }

std::string RangeKey(std::string_view object, BatchSeq seq, uint32_t index) {
  return ObjectPrefix(object) + '\x01' + ToBigEndian(seq.value()) + ToBigEndian(index).substr(4);
}

std::optional<std::pair<BatchSeq, uint32_t>> ParseRangeKey(std::string_view key) {
  const std::optional<size_t> prefix = PrefixLength(key);
  if (!prefix.has_value() || key.size() != *prefix + 13 || key[*prefix] != '\x01') {
    return std::nullopt;
  }
  return std::pair(BatchSeq(FromBigEndian(key.substr(*prefix + 1))),
                   static_cast<uint32_t>(FromBigEndian(key.substr(*prefix + 9))));
}

std::optional<size_t> PrefixLength(std::string_view key) {
  size_t at = key.find(kEscape);
  while (at != std::string_view::npos && at + 1 < key.size()) {
    if (key[at + 1] == kEnd) return at + 2;
    if (key[at + 1] != kEscapedZero) return std::nullopt;
    at = key.find(kEscape, at + 2);
  }
  return std::nullopt;
}

std::optional<std::string> ObjectOfKey(std::string_view key) {
  const std::optional<size_t> length = PrefixLength(key);
  if (!length.has_value()) return std::nullopt;
  std::string object;
  for (size_t i = 0; i + 2 < *length; ++i) {
    object.push_back(key[i]);
    if (key[i] == kEscape) ++i;
  }
  return object;
}

}  // namespace paxosstore::storage::lsm
