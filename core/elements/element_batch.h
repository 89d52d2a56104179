// An ElementBatch holds the changes that one entry of an object's log makes to its elements (such
// as hash fields or table rows). The proposer computes the batch, so applying it gives the same
// result on every replica.
//
// An element has a name and a value; both are bytes, and the name is not empty. Elements are
// ordered by the bytes of their names (unsigned; a shorter name comes first).
#ifndef PAXOSSTORE_CORE_ELEMENTS_ELEMENT_BATCH_H_
#define PAXOSSTORE_CORE_ELEMENTS_ELEMENT_BATCH_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore {

struct ElementOp {
  enum class Kind : uint8_t {
    kPut = 0,
    kDelete = 1,  // deletes the element, if it exists
    // Deletes all elements from `name` (inclusive) to `value` (exclusive). An empty `value` means
    // no upper bound.
    kDeleteRange = 2,
  };
  Kind kind = Kind::kPut;
  std::string name;
  std::string value;  // kPut: the value of the element; kDeleteRange: the end of the range
  friend bool operator==(const ElementOp&, const ElementOp&) = default;
};

// The result of StorageEngine::Stage. Only the engine that has made it knows its content.
struct StagedBatch {
  virtual ~StagedBatch() = default;
};

struct ElementBatch {
  bool clear = false;          // whether to delete all elements of the object before `ops`
  std::vector<ElementOp> ops;  // the operations, which are applied in order
  // If this is set, the batch must not change any more. It is not encoded.
  std::shared_ptr<StagedBatch> staged = {};
  bool empty() const { return !clear && ops.empty(); }
  friend bool operator==(const ElementBatch&, const ElementBatch&) = default;
};

// Returns the total size of the names and values in `batch`.
uint64_t BytesOf(const ElementBatch& batch);

// Declares the cost of copying an operation with `bytes` bytes. A SlicedTask may pause in this
// call, and so in the encoding and decoding of a batch.
void SpendOnCopy(size_t bytes);
// Returns the number of operations in an encoded batch, without decoding them.
uint64_t CountOps(std::string_view encoded);

// Serializes `batch`. An empty batch is encoded as the empty string.
std::string Encode(const ElementBatch& batch);
// Parses the output of Encode. Returns InvalidArgument if `bytes` is not exactly one encoded batch.
absl::StatusOr<ElementBatch> DecodeElementBatch(std::string_view bytes);
// Returns how many bytes of the output of Encode describe deletions of elements and of ranges.
uint64_t BytesOfDeletions(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_ELEMENT_BATCH_H_
