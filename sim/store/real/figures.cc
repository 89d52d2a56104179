#include "sim/store/real/figures.h"

#include <algorithm>

#include "absl/strings/str_format.h"
#include "core/model/number.h"
#include "core/replica/context/shard_stats.h"

namespace paxosstore::sim::real {
namespace {

constexpr Duration kInfoTakesMax = Seconds(5);

// Adds the counters from lines such as "reads:12" to `sum`. Returns false if a counter is missing,
// as in the INFO of another system.
bool AddCounters(std::string_view info, ShardStats* sum) {
  return std::ranges::all_of(kShardCounters, [&](const ShardCounter& counter) {
    const std::string before = "\n" + std::string(counter.name) + ":";
    const size_t at = info.find(before);
    if (at == std::string_view::npos) return false;
    const std::string_view rest = info.substr(at + before.size());
    const std::optional<int64_t> value = model::ParseInt64(rest.substr(0, rest.find('\r')));
    sum->*counter.value += static_cast<uint64_t>(value.value_or(0));
    return value.has_value();
  });
}

std::string Ratio(uint64_t part, uint64_t whole) {
  if (whole == 0) return "-";
  return absl::StrFormat("%.2f", static_cast<double>(part) / static_cast<double>(whole));
}

std::string Percentile(const std::vector<Duration>& took, size_t percent) {
  if (took.empty()) return "-";
  const Duration at = took[std::min(took.size() - 1, took.size() * percent / 100)];
  return absl::StrFormat("%.2f ms", static_cast<double>(at.ns) / 1e6);
}

}  // namespace

std::optional<ShardStats> AskForCounters(const std::vector<Address>& nodes) {
  ShardStats sum;
  for (const Address& node : nodes) {
    const Answer answer = MakeConnection(node)->Ask({"INFO"}, kInfoTakesMax);
    if (answer.kind != Answer::Kind::kReply || !AddCounters(answer.reply.text, &sum)) {
      return std::nullopt;
    }
  }
  return sum;
}

std::vector<Duration> TimesOf(const sim::RecordedHistory& history) {
  std::vector<Duration> took;
  for (const sim::ObjectHistory& object : history.objects) {
    for (const sim::Operation& operation : object.operations) {
      if (operation.fate == sim::Fate::kOk)
        took.push_back(operation.ended_at - operation.started_at);
    }
  }
  std::ranges::sort(took);
  return took;
}

std::string SideBySide(const Figures& real, const Figures& simulated) {
  std::string text =
      absl::StrFormat("  %-34s %12s %12s\n", "this seed in both worlds", "real", "simulated");
  const auto add = [&](const char* name, auto figure) {
    absl::StrAppendFormat(&text, "    %-32s %12s %12s\n", name, figure(real), figure(simulated));
  };
  const auto per_entry = [&](const char* name, uint64_t ShardStats::*counter) {
    add(name, [counter](const Figures& f) {
      return Ratio(f.shards.*counter, f.shards.entries_proposed);
    });
  };
  add("writes per proposal",
      [](const Figures& f) { return Ratio(f.shards.writes, f.shards.entries_proposed); });
  per_entry("messages per proposal", &ShardStats::messages_sent);
  per_entry("resends per proposal", &ShardStats::resends);
  add("syncs per proposal", [](const Figures& f) {
    return f.syncs == 0 ? "-" : Ratio(f.syncs, f.shards.entries_proposed);
  });
  per_entry("proposals on the fast path", &ShardStats::fast_proposals);
  per_entry("proposals preempted", &ShardStats::preempted);
  add("reads answered at once",
      [](const Figures& f) { return Ratio(f.shards.quick_reads, f.shards.reads); });
  add("latency, median", [](const Figures& f) { return Percentile(f.took, 50); });
  add("latency, 99th percentile", [](const Figures& f) { return Percentile(f.took, 99); });
  add("latency, maximum", [](const Figures& f) { return Percentile(f.took, 100); });
  return text;
}

}  // namespace paxosstore::sim::real
