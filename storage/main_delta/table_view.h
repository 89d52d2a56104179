// Combines the main part and the delta of one object for readers. It holds everything that it
// shows, so later changes of the object do not affect it.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_TABLE_VIEW_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_TABLE_VIEW_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/elements/element_view.h"
#include "storage/main_delta/delta_layer.h"
#include "storage/main_delta/main_part.h"

namespace paxosstore::storage::main_delta {

// The oldest range over `name` in the layers above number `below` (0: the main part, 1: layers[0],
// ...). Any range hides what is below it. Null if there is none.
const DeltaLayer::Ranges::value_type* HiddenBy(const DeltaLayers& layers, size_t below,
                                               std::string_view name);

class TableView : public ElementView {
 public:
  TableView(MainPartPtr main, DeltaLayers layers, bool skips_damage = false)
      : main_(std::move(main)), layers_(std::move(layers)), skips_damage_(skips_damage) {}

  [[nodiscard]] absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override;
  std::unique_ptr<ElementCursor> NewCursor() const override;
  std::unique_ptr<ElementCursor> NewRawCursor() const override;

  const MainPartPtr& main() const { return main_; }
  const DeltaLayers& layers() const { return layers_; }
  bool skips_damage() const { return skips_damage_; }

 private:
  const MainPartPtr main_;
  const DeltaLayers layers_;
  const bool skips_damage_;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_TABLE_VIEW_H_
