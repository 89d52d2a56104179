// A position in one part of a view: in the main part or in a layer of the delta. It moves in both
// directions.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_SOURCE_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_SOURCE_H_

#include <memory>
#include <string_view>

#include "absl/status/status.h"
#include "storage/main_delta/delta_layer.h"
#include "storage/main_delta/main_part.h"

namespace paxosstore::storage::main_delta {

class Source {
 public:
  virtual ~Source() = default;
  // SeekForward goes to the first element at or after `name`. SeekBefore goes to the last element
  // before `name`, or to the last of all if `name` is empty.
  virtual void SeekForward(std::string_view name) = 0;
  virtual void SeekBefore(std::string_view name) = 0;
  // REQUIRES: Valid().
  virtual void Next() = 0;
  virtual void Previous() = 0;
  // Goes beyond the end.
  virtual void Exhaust() = 0;
  virtual bool Valid() const = 0;
  // REQUIRES: Valid(). The results are valid until the source moves.
  virtual std::string_view name() const = 0;
  virtual bool deleted() const = 0;
  virtual std::string_view value() const = 0;
  // The error that made the source invalid. OK at the end.
  virtual absl::Status status() const = 0;
};

// A source must not outlive its argument. With `skips_damage`, it passes over damaged runs and
// blocks when it moves forward.
std::unique_ptr<Source> NewMainSource(const MainPart* main, bool skips_damage = false);
std::unique_ptr<Source> NewLayerSource(const DeltaLayer* layer);

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_SOURCE_H_
