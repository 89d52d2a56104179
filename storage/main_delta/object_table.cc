#include "storage/main_delta/object_table.h"

#include <algorithm>
#include <utility>

#include "core/base/planted_bug.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr uint64_t kRecordBytes = 64;  // beside names, places and values, with some room
// A layer with more elements is not combined with another one, because that would hold the thread.
constexpr size_t kAbsorbedMax = 16 << 10;

}  // namespace

DeltaLayers ObjectTable::Layers() const {
  DeltaLayers shared;
  shared.reserve(layers.size());
  for (const Layer& layer : layers) shared.push_back(layer.delta);
  return shared;
}

uint64_t ObjectTable::delta_bytes() const {
  uint64_t bytes = 0;
  for (const Layer& layer : layers) bytes += layer.delta->bytes();
  return bytes;
}

uint64_t ObjectTable::unmerged_bytes() const {
  uint64_t bytes = 0;
  for (size_t i = frozen; i < layers.size(); ++i) bytes += layers[i].delta->bytes();
  return bytes;
}

uint64_t ObjectTable::unmerged_elements() const {
  uint64_t elements = 0;
  for (size_t i = frozen; i < layers.size(); ++i) elements += layers[i].delta->points().size();
  return elements;
}

ObjectTable::Layer& ObjectTable::Writable() {
  const bool mine = layers.size() > frozen &&
                    (layers.back().delta.use_count() == 1 || PLANTED_BUG(kSnapshotLayerWritten));
  return mine ? layers.back() : AddLayer({});
}

ObjectTable::Layer& ObjectTable::AddLayer(DeltaLayer delta) {
  Tier();
  layers.push_back({std::make_shared<DeltaLayer>(std::move(delta)), 0});
  return layers.back();
}

// Each snapshot may leave a layer behind. So that they stay few, layers of like size become one:
// an element is copied once for each doubling.
void ObjectTable::Tier() {
  while (layers.size() >= frozen + 2) {
    Layer& upper = layers[layers.size() - 1];
    Layer& lower = layers[layers.size() - 2];
    if (upper.delta->bytes() * 2 < lower.delta->bytes()) return;
    if (upper.delta->points().size() > kAbsorbedMax) return;
    if (lower.delta.use_count() > 1) lower.delta = std::make_shared<DeltaLayer>(*lower.delta);
    lower.delta->Absorb(*upper.delta);
    layers.pop_back();
  }
}

bool ObjectTable::Cleared() const {
  for (size_t i = frozen; i < layers.size(); ++i) {
    const DeltaLayer::Ranges& ranges = layers[i].delta->ranges();
    if (!ranges.empty() && ranges.begin()->first.empty() && ranges.begin()->second.to.empty()) {
      return true;
    }
  }
  return false;
}

ObjectTable::Weight ObjectTable::Weigh() const {
  Weight weight;
  if (!layers.empty()) weight.delta_file = layers.front().log_file;
  weight.log_file = base_file == 0 ? weight.delta_file : base_file;
  if (weight.delta_file != 0) weight.log_file = std::min(weight.log_file, weight.delta_file);
  weight.delta_bytes = delta_bytes();
  weight.log_bytes = kRecordBytes + name.size() + progress.size() + weight.delta_bytes;
  if (main != nullptr) weight.log_bytes += main->place_bytes;
  return weight;
}

}  // namespace paxosstore::storage::main_delta
