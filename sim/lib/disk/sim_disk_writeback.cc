#include <paxsim/sim_disk_writeback.h>

#include <algorithm>

namespace paxsim {
namespace {

using Unsynced = SimDiskFile::Unsynced;

// Calls `fn(fate, start of the page, from, to)` for each of `pages` that `op` touches, in [from,
// to) of the page.
template <typename Pages, typename Fn>
void ForEachPageOf(const Unsynced& op, Pages& pages, Fn fn) {
  if (op.length == 0) return;
  const uint64_t end = op.offset + op.length;
  for (auto it = pages.lower_bound(op.offset / kPageBytes);
       it != pages.end() && it->first * kPageBytes < end; ++it) {
    const uint64_t start = it->first * kPageBytes;
    fn(it->second, start, std::max(op.offset, start) - start, std::min(end - start, kPageBytes));
  }
}

Unsynced Part(const Unsynced& op, uint64_t from, uint64_t to) {
  const bool zeros = op.kind == Unsynced::Kind::kZero;
  return {op.kind, from, to - from,
          zeros ? op.bytes : op.bytes.substr(from - op.offset, to - from)};
}

}  // namespace

Writeback::Writeback(const SimDiskFile& file, uint64_t count)
    : growth_{{file.platter_size(), file.platter_size()}} {
  file.ForEachUnsynced([&](const Unsynced& op) {
    if (operations_.size() < count) operations_.push_back(op);
  });
  for (const Unsynced& op : operations_) {
    const bool truncated = op.kind == Unsynced::Kind::kTruncate;
    growth_.push_back(
        {truncated ? op.offset : growth_.back().from, op.SizeAfter(growth_.back().to)});
    if (op.kind == Unsynced::Kind::kWrite) {
      ForEachPagePiece(op.offset, op.length,
                       [this](uint64_t page, auto...) { pages_.try_emplace(page); });
    } else if (!truncated && op.length > 0) {
      // Writing zeros to an absent page changes nothing.
      file.platter().ForEachPresent(
          op.offset / kPageBytes, (op.offset + op.length - 1) / kPageBytes,
          [this](uint64_t page, const PageBytes&) { pages_.try_emplace(page); });
    }
  }
  for (const Unsynced& op : operations_) {
    ForEachPageOf(op, pages_, [](PageFate& fate, uint64_t, uint64_t from, uint64_t to) {
      ++fate.writes;
      fate.low = std::min(fate.low, from);
      fate.high = std::max(fate.high, to);
    });
  }
}

void Writeback::OrderData(uint64_t journal, uint64_t allocated) {
  std::map<uint64_t, uint32_t> seen;  // the number of writes so far, per page
  uint64_t freed_from = ~uint64_t{0};
  for (uint64_t i = 0; i < count(); ++i) {
    const Unsynced& op = operations_[i];
    if (op.kind == Unsynced::Kind::kTruncate && i >= journal) {
      freed_from = std::min(freed_from, op.offset);
    }
    ForEachPageOf(op, pages_, [&](PageFate& fate, uint64_t start, uint64_t, uint64_t to) {
      const uint32_t earlier = seen[start]++;
      const bool survives = (i < journal && start + to > growth_[i].to) ||
                            (i < allocated && start >= growth_[i].from);
      for (PageFate::Span& span : fate.spans) {
        if (survives) span.writes = std::max(span.writes, earlier + 1);
        if (start >= freed_from) span.writes = std::min(span.writes, earlier);
      }
    });
  }
}

void Writeback::Replay(uint64_t journal, uint64_t size, ApplyFn apply) const {
  std::map<uint64_t, uint32_t> replayed;  // the number of writes replayed so far, per page
  for (uint64_t i = 0; i < count(); ++i) {
    const Unsynced& op = operations_[i];
    if (op.kind == Unsynced::Kind::kTruncate && i < journal) apply(op);
    ForEachPageOf(op, pages_,
                  [&](const PageFate& fate, uint64_t start, uint64_t from, uint64_t to) {
                    const uint32_t earlier = replayed[start]++;
                    for (const PageFate::Span& span : fate.spans) {
                      const uint64_t end = std::min(span.until, to);
                      if (from >= end) continue;
                      if (earlier < span.writes) apply(Part(op, start + from, start + end));
                      from = end;
                    }
                  });
  }
  apply({Unsynced::Kind::kTruncate, size, 0, {}});
}

}  // namespace paxsim
