#include "sim/lib/check/chain_monitor.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "absl/container/flat_hash_map.h"

namespace paxsim {
namespace {

constexpr uint32_t kNobody = 0xffffffff;

// The cluster of the initial value has number 0. The cluster of operation i has number i + 1.
using Cluster = uint32_t;
constexpr Cluster kInitial = 0;

// The earliest end and the latest start in a block, and the operations that they belong to.
struct Zone {
  uint64_t end = Span::kNever;
  uint64_t start = 0;
  uint32_t first_to_end = kNobody;
  uint32_t last_to_start = kNobody;

  bool forward() const { return end < start; }
};

class Monitor {
 public:
  Monitor(const std::vector<RegisterOperation>& operations, const Values& values)
      : all_(operations),
        values_(values),
        writer_of_(values.size(), kNobody),
        before_(operations.size() + 1, kNobody),
        after_(operations.size() + 1, kNobody),
        last_reader_(operations.size() + 1, kNobody),
        reader_before_(operations.size(), kNobody),
        walked_(operations.size() + 1),
        glued_by_(operations.size() + 1, kNobody),
        seen_(operations.size(), kInitial) {}

  MonitorVerdict Run();

 private:
  bool Writes(uint32_t i) const { return all_[i].verb != RegisterVerb::kRead && !all_[i].refused; }
  // Returns the span of operation `i`. It counts as unanswered if it ends after the checked prefix.
  Span SpanOf(uint32_t i) const {
    const Span& span = all_[i].span;
    return {span.start, span.end < verdict_.until ? span.end : Span::kNever};
  }
  void TakeUniquePart();
  bool ReadClusters();
  void AddReader(uint32_t reader, Cluster cluster) {
    reader_before_[reader] = std::exchange(last_reader_[cluster], reader);
    seen_[reader] = cluster;
  }
  bool Observe(uint32_t reader);
  bool ObserveText(uint32_t reader, std::string_view text);
  bool Glue(uint32_t observer, Cluster first, Cluster second);
  bool CheckBlocks();
  bool IsSeen(Cluster cluster) const {
    return last_reader_[cluster] != kNobody || after_[cluster] != kNobody;
  }
  bool WalkBlock(Cluster first, Zone* zone);
  bool Include(uint32_t i, uint64_t least_end, uint32_t cause, Zone* zone);
  bool CompareBlocks(const Zone& initial, std::vector<Zone> zones);
  bool Fail(std::set<uint32_t> guilty, std::string why);

  const std::vector<RegisterOperation>& all_;
  const Values& values_;
  bool weakened_ = false;
  std::vector<uint32_t> used_;  // the indexes of the operations that are checked
  bool appends_ = false;
  std::vector<Cluster> writer_of_;  // the cluster of each value
  // The cluster of each written text. It is filled only if there are appends.
  absl::flat_hash_map<std::string_view, Cluster> writers_;
  std::set<size_t> lengths_;             // the lengths of the appended or written texts
  std::vector<Cluster> before_, after_;  // each cluster's neighbours in its block
  std::vector<uint32_t> last_reader_;    // for each cluster, the read that was added last
  std::vector<uint32_t> reader_before_;  // for each read, the previous read of its cluster
  std::vector<bool> walked_;             // for each cluster, whether WalkBlock has visited it
  // For each cluster, the operation that shows which cluster comes right before it.
  std::vector<uint32_t> glued_by_;
  std::vector<Cluster> seen_;  // for each read, the cluster of the value that it saw
  MonitorVerdict verdict_;
};

bool Monitor::Fail(std::set<uint32_t> guilty, std::string why) {
  verdict_.verdict = Verdict::kViolation;
  verdict_.why = std::move(why);
  guilty.erase(kNobody);
  // Add the writers of the values that the guilty operations saw.
  for (const uint32_t i : std::vector<uint32_t>(guilty.begin(), guilty.end())) {
    if (seen_[i] != kInitial) guilty.insert(seen_[i] - 1);
  }
  for (const uint32_t i : guilty) {
    verdict_.guilty.push_back(all_[i]);
    verdict_.guilty.back().span = SpanOf(i);
  }
  return false;
}

// Selects the prefix of the history up to the first write of a repeated value. A violation in a
// prefix, even with some read-only operations left out, is a violation of the whole history.
void Monitor::TakeUniquePart() {
  for (uint32_t i = 0; i < all_.size(); ++i) {
    if (!Writes(i)) continue;
    const std::string& text = values_.Text(all_[i].argument);
    Cluster& writer = writer_of_[all_[i].argument];
    const bool repeated = all_[i].argument == kAbsent || text.empty() || writer != kNobody;
    if (repeated) {
      verdict_.until = all_[i].span.start;
      weakened_ = true;
      break;
    }
    writer = i + 1;
    lengths_.insert(text.size());
    appends_ = appends_ || all_[i].verb == RegisterVerb::kAppend;
  }
  for (uint32_t i = 0; i < all_.size() && all_[i].span.start < verdict_.until; ++i) {
    const bool open_read = !SpanOf(i).answered() && all_[i].verb == RegisterVerb::kRead;
    if (all_[i].refused) weakened_ = true;
    if (!all_[i].refused && !open_read) used_.push_back(i);
    if (appends_ && Writes(i)) writers_[values_.Text(all_[i].argument)] = i + 1;
  }
}

// Records that `second` took effect right after `first`, as the operation `observer` shows. Returns
// false if this contradicts an earlier observation.
bool Monitor::Glue(uint32_t observer, Cluster first, Cluster second) {
  if (before_[second] == first) return true;
  const auto operation = [](Cluster cluster) { return cluster == 0 ? kNobody : cluster - 1; };
  if (before_[second] != kNobody) {
    return Fail({observer, operation(first), operation(second), operation(before_[second]),
                 glued_by_[second]},
                "two values came right before one");
  }
  if (after_[first] != kNobody) {
    return Fail({observer, operation(first), operation(second), operation(after_[first]),
                 glued_by_[after_[first]]},
                "two values came right after one");
  }
  glued_by_[second] = observer;
  before_[second] = first;
  after_[first] = second;
  return true;
}

bool Monitor::Observe(uint32_t reader) {
  const ValueId seen =
      all_[reader].verb == RegisterVerb::kCas ? all_[reader].expected : all_[reader].seen;
  Cluster cluster = kInitial;
  if (seen != kAbsent) {
    if (appends_) return ObserveText(reader, values_.Text(seen));
    cluster = writer_of_[seen];
    if (cluster == kNobody) return Fail({reader}, "nobody has written what it saw");
  }
  if (all_[reader].verb == RegisterVerb::kCas) return Glue(reader, cluster, reader + 1);
  AddReader(reader, cluster);
  return true;
}

// Splits the `text` that `reader` saw into a written (or empty) value and the appends that followed
// it, and connects their clusters. Returns false on a violation.
bool Monitor::ObserveText(uint32_t reader, std::string_view text) {
  Cluster last = kInitial;
  for (size_t at = 0; at < text.size();) {
    Cluster found = kNobody;
    size_t length = 0;
    for (const size_t candidate : lengths_) {
      const auto writer = writers_.find(text.substr(at, candidate));
      if (candidate > text.size() - at || writer == writers_.end()) continue;
      if (found != kNobody) {  // the text can be split in two ways
        weakened_ = true;
        return true;
      }
      found = writer->second;
      length = candidate;
    }
    if (found == kNobody) return Fail({reader}, "nobody has written a part of what it saw");
    if (all_[found - 1].verb == RegisterVerb::kAppend) {
      if (!Glue(reader, last, found)) return false;
    } else if (at != 0) {
      return Fail({reader, found - 1}, "something stands before what was written");
    }
    last = found;
    at += length;
  }
  AddReader(reader, last);
  return true;
}

bool Monitor::ReadClusters() {
  for (const uint32_t i : used_) {
    const bool looks = SpanOf(i).answered() &&
                       (all_[i].verb == RegisterVerb::kRead || all_[i].verb == RegisterVerb::kCas);
    if (looks && !Observe(i)) return false;
  }
  // An unanswered compare-and-set saw its expected value if its own value was seen, possibly by
  // another unanswered compare-and-set.
  for (bool more = true; more;) {
    more = false;
    for (const uint32_t i : used_) {
      const bool open = !SpanOf(i).answered() && all_[i].verb == RegisterVerb::kCas;
      if (!open || !IsSeen(i + 1) || before_[i + 1] != kNobody) continue;
      if (!Observe(i)) return false;
      more = true;
    }
  }
  return true;
}

// Adds operation `i` as the next one of a block. It must not end before `least_end`, the start of
// the operation `cause` that precedes it in the block.
bool Monitor::Include(uint32_t i, uint64_t least_end, uint32_t cause, Zone* zone) {
  const Span span = SpanOf(i);
  if (span.end < least_end) {
    const Cluster cluster = Writes(i) ? i + 1 : seen_[i];
    return Fail({i, cause, glued_by_[cluster]},
                "what came first, by what was seen, began after the other had ended");
  }
  if (span.end < zone->end) {
    zone->end = span.end;
    zone->first_to_end = i;
  }
  if (span.start > zone->start) {
    zone->start = span.start;
    zone->last_to_start = i;
  }
  return true;
}

bool Monitor::WalkBlock(Cluster first, Zone* zone) {
  for (Cluster cluster = first; cluster != kNobody; cluster = after_[cluster]) {
    walked_[cluster] = true;
    if (cluster != kInitial) {
      if (!Include(cluster - 1, zone->start, zone->last_to_start, zone)) return false;
    }
    // The reads of one cluster may take effect in any order after its write.
    const uint64_t start = zone->start;
    const uint32_t cause = zone->last_to_start;
    for (uint32_t reader = last_reader_[cluster]; reader != kNobody;
         reader = reader_before_[reader]) {
      if (!Include(reader, start, cause, zone)) return false;
    }
  }
  return true;
}

bool Monitor::CompareBlocks(const Zone& initial, std::vector<Zone> zones) {
  const auto conflict = [&](const Zone& a, const Zone& b) {
    return Fail({a.first_to_end, a.last_to_start, b.first_to_end, b.last_to_start},
                "each of two values has to be older than the other");
  };
  for (const Zone& zone : zones) {
    if (zone.end < initial.start) {
      return Fail({zone.first_to_end, initial.last_to_start},
                  "it saw the register as never written, after something was");
    }
  }
  const auto middle = std::stable_partition(zones.begin(), zones.end(),
                                            [](const Zone& zone) { return zone.forward(); });
  std::sort(zones.begin(), middle, [](const Zone& a, const Zone& b) { return a.end < b.end; });
  for (auto zone = zones.begin(); zone != middle; ++zone) {
    if (zone != zones.begin() && zone->end < (zone - 1)->start) return conflict(*(zone - 1), *zone);
  }
  for (auto zone = middle; zone != zones.end(); ++zone) {
    const auto later =
        std::lower_bound(zones.begin(), middle, zone->start,
                         [](const Zone& a, uint64_t start) { return a.end < start; });
    if (later == zones.begin()) continue;
    if (zone->end < (later - 1)->start) return conflict(*(later - 1), *zone);
  }
  return true;
}

bool Monitor::CheckBlocks() {
  Zone initial;
  if (!WalkBlock(kInitial, &initial)) return false;
  std::vector<Zone> zones;
  for (const uint32_t i : used_) {
    const Cluster cluster = i + 1;
    if (!Writes(i) || before_[cluster] != kNobody) continue;
    // An unanswered write whose value no read has seen need not have taken effect.
    if (!SpanOf(i).answered() && !IsSeen(cluster)) continue;
    Zone zone;
    if (!WalkBlock(cluster, &zone)) return false;
    zones.push_back(zone);
  }
  for (const uint32_t i : used_) {
    if (Writes(i) && before_[i + 1] != kNobody && !walked_[i + 1]) {
      return Fail({i, before_[i + 1] - 1}, "each of two values came right after the other");
    }
  }
  return CompareBlocks(initial, std::move(zones));
}

// Returns true if there are both appends and compare-and-sets. The monitor cannot check this mix,
// because it matches an expected value with one written value, not with parts of a text.
bool MixesTextAndCas(const std::vector<RegisterOperation>& operations) {
  bool appends = false, cas = false;
  for (const RegisterOperation& operation : operations) {
    appends = appends || operation.verb == RegisterVerb::kAppend;
    cas = cas || operation.verb == RegisterVerb::kCas;
  }
  return appends && cas;
}

MonitorVerdict Monitor::Run() {
  if (MixesTextAndCas(all_)) return {};
  TakeUniquePart();
  if (ReadClusters() && CheckBlocks()) {
    verdict_.verdict = weakened_ ? Verdict::kUndecided : Verdict::kLinearizable;
  }
  return std::move(verdict_);
}

}  // namespace

MonitorVerdict MonitorChains(const std::vector<RegisterOperation>& operations,
                             const Values& values) {
  return Monitor(operations, values).Run();
}

}  // namespace paxsim
