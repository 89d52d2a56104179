#include "storage/engines/engine_kind.h"

#include "core/base/object_of_key.h"
#include "core/elements/double_buffered_engine.h"

namespace paxosstore::storage {

std::string_view ToString(EngineKind kind) {
  switch (kind) {
    case EngineKind::kBitcask:
      return "bitcask";
    case EngineKind::kLsm:
      return "lsm";
    case EngineKind::kMainDelta:
      break;
  }
  return "main_delta";
}

std::optional<EngineKind> EngineKindNamed(std::string_view name) {
  for (EngineKind kind : {EngineKind::kBitcask, EngineKind::kLsm, EngineKind::kMainDelta}) {
    if (ToString(kind) == name) return kind;
  }
  return std::nullopt;
}

EngineKind ChooseEngine(const std::vector<EngineRule>& rules, EngineKind otherwise,
                        std::string_view object) {
  object = ObjectStoredAs(object);
  if (object.starts_with(kPrefixMarker)) object.remove_prefix(kPrefixMarker.size());
  const EngineRule* best = nullptr;
  for (const EngineRule& rule : rules) {
    const bool longer = best == nullptr || rule.prefix.size() > best->prefix.size();
    if (longer && object.substr(0, rule.prefix.size()) == rule.prefix) best = &rule;
  }
  return best == nullptr ? otherwise : best->kind;
}

}  // namespace paxosstore::storage
