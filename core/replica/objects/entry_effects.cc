#include "core/replica/objects/entry_effects.h"

#include <iterator>
#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore {

absl::Status AppendEffects(const Value& value, ElementBatch* batch) {
  ASSIGN_OR_RETURN(ElementBatch effects, DecodeElementBatch(value.effects));
  // An entry that does not depend on earlier elements supersedes the effects gathered so far.
  if (value.elements != Value::Elements::kChanged || effects.clear)
    *batch = {.clear = true, .ops = {}};
  if (batch->ops.empty()) batch->ops.swap(effects.ops);
  std::move(effects.ops.begin(), effects.ops.end(), std::back_inserter(batch->ops));
  return absl::OkStatus();
}

}  // namespace paxosstore
