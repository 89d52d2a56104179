// Compares every answer of an engine's snapshot, and of its cursors, with a map of the elements.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_VIEW_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_VIEW_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/elements/element_view.h"
#include "sim/store/oracles/shadow/engine_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"

namespace paxosstore::sim {

// The elements that a storage engine should hold for one object, with functions that check the
// results of reads against them.
struct ExpectedElements {
  const ShadowContext* context;
  std::string object;
  std::shared_ptr<const ElementMap> elements;

  void Fail(const std::string& what) const;
  // Reports the read error `error` as a failure, unless the disk has lost, damaged or misread data
  // (ShadowContext::harmed).
  void CheckError(const absl::Status& error) const;
  // Checks that `value`, which a read has returned for the element `name`, is the expected one.
  // Null means that the read found no such element.
  void CheckElement(std::string_view name, const std::string* value) const;
  void CheckGet(std::string_view name, const absl::StatusOr<bool>& found,
                const std::string& value) const;
};

// Returns a view that forwards all calls to `view`, and checks the answers against `expected`.
// `expected.context` must outlive the result.
std::unique_ptr<ElementView> NewCheckedView(std::unique_ptr<ElementView> view,
                                            ExpectedElements expected);

// Returns the beginning of a name or value in quotes, with escapes, for a failure message.
std::string QuoteBytes(std::string_view bytes);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_VIEW_H_
