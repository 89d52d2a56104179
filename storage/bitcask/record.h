// The records in a commit group. Each record is one change of one object. It consists of a lead,
// operations, and a foot, which describes the object's state after this change.
//
// A checksum covers every byte. Each checksum depends on the place, so that data from another place
// is rejected. An operation can be read by itself.
#ifndef PAXOSSTORE_STORAGE_BITCASK_RECORD_H_
#define PAXOSSTORE_STORAGE_BITCASK_RECORD_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/base/codec.h"
#include "core/base/ids.h"
#include "storage/bitcask/log.h"

namespace paxosstore::storage::bitcask {

inline constexpr uint32_t kRecordLeadBytes = 12;

// Orders the changes of one object. Each batch, piece of an import and drop has a greater version
// than the one before.
using Version = uint64_t;

struct RecordFoot {
  enum class Type : uint8_t { kBatch = 1, kCopy = 2, kDrop = 3 };
  Type type = Type::kBatch;
  std::string_view object;
  EntryId applied;      // 0 for an import
  Version version = 0;  // of the newest change
  Version cleared = 0;  // changes before this one are dead
  EntryId known_since;
  uint64_t digest = 0;     // sum over the live elements
  uint64_t deletions = 0;  // sum over the deletions after known_since; see Object
  SegmentNumber origin;    // kDrop: the segment in which it was first written; 0: this one
  std::string_view progress;
};
void AppendFoot(const RecordFoot& foot, std::string& out);
// False if the bytes are not a valid foot.
bool ReadFoot(Decoder& in, RecordFoot* foot);

struct Op {
  bool put = false;
  Version version = 0;
  std::string_view name;
  std::string_view value;
  SegmentNumber origin;  // of a deletion: the segment in which it was first written; 0: this one
};
struct PlacedOp {
  Op op;
  uint32_t offset = 0;  // in the segment
  uint32_t length = 0;
};

// Appends an operation to `out`. The first byte of `out` will be at `base`.
PlacedOp AppendOp(const Op& op, Place base, std::string& out);
// nullopt unless `bytes` is exactly one operation that belongs to this place.
std::optional<Op> DecodeOp(std::string_view bytes, Place place);

// BeginRecord reserves space for the lead. FinishRecord adds the foot and fills in the lead.
// `begun` is the result of BeginRecord, an index into `out`.
size_t BeginRecord(std::string& out);
void FinishRecord(const RecordFoot& foot, size_t begun, Place base, std::string& out);

struct Record {
  RecordFoot foot;
  Place place;
  std::string_view ops;  // encoded, one after another
  uint64_t bytes = 0;    // size of the whole record
};
// Both call `tell` for everything that is sound, in order. They skip the rest as far as its lengths
// are plausible. False if they had to skip anything.
bool ReadRecords(std::string_view payload, Place place,
                 absl::FunctionRef<void(const Record&)> tell);
bool ReadOps(const Record& record, absl::FunctionRef<void(const PlacedOp&)> tell);

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_RECORD_H_
