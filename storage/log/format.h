// Encodes and decodes the bytes of a segment file: slot header, segment header, commit groups,
// records. storage/FORMAT.md has the byte map and the reasons.
//
// A *slot* is a preallocated file that is used again and again. A *segment* is one use of a slot;
// its number is never used again. A *commit group* is what one write put into a segment. A *record*
// is what a caller appended. Sequence numbers count records from 1.
#ifndef PAXOSSTORE_STORAGE_LOG_FORMAT_H_
#define PAXOSSTORE_STORAGE_LOG_FORMAT_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/ids.h"

namespace paxosstore::storage {

inline constexpr uint32_t kFormatVersion = 3;
inline constexpr uint32_t kHeaderBytes = 64;  // of each of the three kinds of headers
inline constexpr uint32_t kSlotHeaderAt = 0;
inline constexpr uint32_t kSegmentHeaderAt = 64;
inline constexpr uint32_t kFirstGroupAt = 128;
inline constexpr uint32_t kGroupAlignment = 8;
inline constexpr uint32_t kRecordHeaderBytes = 9;

// Counts the records over the whole life of a shard. 0 means "before the first".
using Sequence = Id<struct SequenceTag, uint64_t>;
// Counts uses of slots, from 1. 0 means "none".
using SegmentNumber = Id<struct SegmentTag, uint32_t>;

// Counts the states of the small file `memory`. 0 means that there is no file. The log names the
// newest durable state, so that a start notices an older or missing file.
using MemoryNumber = Id<struct MemoryNumberTag, uint64_t>;

// The place of a record: its header is at `offset`, and `length` includes the header.
struct Location {
  SegmentNumber segment;
  uint32_t offset = 0;
  uint32_t length = 0;
  friend bool operator==(const Location&, const Location&) = default;
};

enum class RecordType : uint8_t {
  kIncarnation = 1,  // the first record after each start, and the seal of an idle log
  // These hold an object's state: storage/log/entry_codec.h.
  kPromise = 2,
  kAccept = 3,
  kChosen = 4,
  kSnapshot = 5,
  // The cleaner's copy of an earlier chosen entry of an object: storage/log/entry_codec.h.
  kKept = 6,
};

constexpr bool HoldsState(RecordType type) {
  return type >= RecordType::kPromise && type <= RecordType::kSnapshot;
}

// Begins each commit group of this log. The log keeps it secret: see StoreOptions::salt.
using LogMark = Id<struct LogMarkTag, uint64_t>;
LogMark MarkFromSalt(uint64_t salt);

// Written once, when the slot is made.
struct SlotHeader {
  LogMark mark;
  uint64_t slot = 0;  // the number in the file's name
};

// Written with the segment's first group, when everything before that group is durable.
struct SegmentHeader {
  SegmentNumber segment;
  SegmentNumber oldest;  // segments below are free
  Sequence first;        // the sequence number of the segment's first record
  Incarnation incarnation;
  MemoryNumber memory = {};
  friend bool operator==(const SegmentHeader&, const SegmentHeader&) = default;
};

struct GroupHeader {
  uint32_t payload_crc = 0;
  uint32_t payload_length = 0;
  uint32_t records = 0;
  Sequence first;  // of the group's first record
  // All records up to this one were durable when the group was written.
  Sequence durable_upto;
  Incarnation incarnation;
  SegmentNumber segment;  // where this header is
  uint32_t offset = 0;
  SegmentNumber oldest;  // segments below are free

  Sequence last() const { return Sequence(first.value() + records - 1); }
  uint64_t end() const { return uint64_t{offset} + kHeaderBytes + payload_length; }
  friend bool operator==(const GroupHeader&, const GroupHeader&) = default;
};

// Each function writes exactly kHeaderBytes at `out`.
void EncodeSlotHeader(const SlotHeader& header, char* out);
void EncodeSegmentHeader(const SegmentHeader& header, LogMark mark, char* out);
void EncodeGroupHeader(const GroupHeader& header, LogMark mark, char* out);

// nullopt unless `bytes` begins with a complete header with the right mark and checksum.
std::optional<SlotHeader> DecodeSlotHeader(std::string_view bytes);
std::optional<SegmentHeader> DecodeSegmentHeader(std::string_view bytes, LogMark mark);
std::optional<GroupHeader> DecodeGroupHeader(std::string_view bytes, LogMark mark);

uint64_t AlignGroup(uint64_t offset);

// "log-000017" is the file of slot 17. It is called "new-000017" until it is complete.
std::string SlotName(uint64_t slot);
std::string UnfinishedSlotName(uint64_t slot);
// "hint-000017" is the hint of the segment in slot 17 (storage/entries/hint_format.h).
std::string HintName(uint64_t slot);
// The slot's number; nullopt if `name` is not of that form.
std::optional<uint64_t> ParseSlotName(std::string_view name);
std::optional<uint64_t> ParseUnfinishedSlotName(std::string_view name);
std::optional<uint64_t> ParseHintName(std::string_view name);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_FORMAT_H_
