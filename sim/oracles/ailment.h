// What faults do to a node, in families, and how long clients of the other nodes wait meanwhile.
#ifndef PAXOSSTORE_SIM_ORACLES_AILMENT_H_
#define PAXOSSTORE_SIM_ORACLES_AILMENT_H_

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "core/runtime/time.h"

namespace paxosstore::sim {

enum class Ailment : uint8_t {
  kNone,
  kDown,
  kPaused,
  kCutOff,
  kBadLinks,
  kWrongClock,
  kSlowDisk,
  kFullDisk,
  kDamagedDisk,
  kSeveral,
};
inline constexpr std::array<std::string_view, 10> kAilmentNames = {
    "no fault",    "down",      "paused",    "cut off",      "bad links",
    "wrong clock", "slow disk", "full disk", "damaged disk", "several at once"};

// From the arrival of requests at a node to their answers.
struct Latencies {
  uint64_t answers = 0;
  Duration sum = {};
  Duration slowest = {};
  Duration longest_gap = {};  // without any answer, while somebody waited

  Duration mean() const { return answers == 0 ? Duration() : sum / static_cast<int64_t>(answers); }
  void Add(const Latencies& more) {
    answers += more.answers;
    sum = sum + more.sum;
    slowest = std::max(slowest, more.slowest);
    longest_gap = std::max(longest_gap, more.longest_gap);
  }
  friend bool operator==(const Latencies&, const Latencies&) = default;
};
// At nodes that were well, by what ailed the others.
using LatenciesByAilment = std::array<Latencies, kAilmentNames.size()>;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_AILMENT_H_
