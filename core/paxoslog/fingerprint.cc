#include "core/paxoslog/fingerprint.h"

#include <algorithm>
#include <cstring>

#include "core/base/imports.h"

namespace paxosstore {

[[gnu::flatten]] uint64_t FingerprintOf(std::string_view object, EntryId entry,
                                        const ProposalId& id) {
  uint64_t hash = MixSeed(uint64_t{id.proposer.value()} << 32 | object.size());
  hash = MixSeed(hash ^ id.incarnation.value());
  hash = MixSeed(hash ^ id.number);
  hash = MixSeed(hash ^ entry.value());
  const auto word_at = [bytes = object.data()](size_t offset) {
    uint64_t word;
    std::memcpy(&word, bytes + offset, sizeof(word));
    return word;
  };
  size_t at = 0;
  for (; at + 8 < object.size(); at += 8) hash = MixSeed(hash ^ word_at(at));
  uint64_t last = 0;
  if (object.size() >= 8) {
    last = word_at(object.size() - 8) >> 8 * (at + 8 - object.size());
  } else {
    std::ranges::copy(object, reinterpret_cast<char*>(&last));
  }
  return std::max<uint64_t>(MixSeed(hash ^ last), 1);
}

RangeSummary& RangeSummary::operator+=(const RangeSummary& other) {
  fingerprint += other.fingerprint;
  objects += other.objects;
  votes += other.votes;
  promises += other.promises;
  recovering += other.recovering;
  unknown += other.unknown;
  with_elements += other.with_elements;
  return *this;
}

}  // namespace paxosstore
