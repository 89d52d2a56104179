#include "storage/main_delta/main_part.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr uint64_t kPlaceBytes = 40;  // of a RunPlace beside the name, with some room

}  // namespace

MainPart::MainPart(std::vector<std::shared_ptr<const Run>> sorted) : runs(std::move(sorted)) {
  for (const auto& run : runs) {
    bytes += run->place().bytes();
    elements += run->place().elements;
    place_bytes += kPlaceBytes + run->place().first.size();
  }
}

size_t MainPart::RunOf(std::string_view name) const {
  const auto after =
      std::upper_bound(runs.begin(), runs.end(), name,
                       [](std::string_view n, const auto& run) { return n < run->place().first; });
  return after == runs.begin() ? 0 : static_cast<size_t>(after - runs.begin()) - 1;
}

bool MainPart::IsHidden(size_t run, const DeltaLayers& layers) const {
  return std::ranges::any_of(layers, [&](const auto& layer) {
    const auto* range = layer->RangeOver(runs[run]->place().first);
    if (range == nullptr) return false;
    const std::string& to = range->second.to;
    return to.empty() || (run + 1 < runs.size() && to >= runs[run + 1]->place().first);
  });
}

absl::StatusOr<bool> MainPart::Get(std::string_view name, std::string* value) const {
  const Run& run = *runs[RunOf(name)];
  if (name < run.place().first) return false;
  ASSIGN_OR_RETURN(const RunIndex* index, run.Index());
  const size_t at = BlockOf(*index, name);
  ASSIGN_OR_RETURN(const Block block, run.ReadBlock(at));
  const std::optional<size_t> i = block.LowerBound(name);
  if (!i.has_value()) return run.Malformed(at);
  if (*i == block.size()) return false;
  const std::optional<Block::Element> element = block.At(*i);
  if (!element.has_value()) return run.Malformed(at);
  const size_t length = block.prefix().size() + element->suffix.size();
  if (name.size() != length || !name.starts_with(block.prefix())) return false;
  if (!name.ends_with(element->suffix)) return false;
  value->assign(element->value);
  return true;
}

}  // namespace paxosstore::storage::main_delta
