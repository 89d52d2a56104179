#include "storage/lsm/block.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/codec.h"

namespace paxosstore::storage::lsm {
namespace {

size_t SharedPrefix(std::string_view a, std::string_view b) {
  return static_cast<size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

struct StoredRecord {
  size_t shared;
  std::string_view key_rest;
  std::string_view value;
  size_t end;  // offset behind it
};

// The common case first: three lengths below 128, one byte each.
bool ReadRecord(std::string_view records, size_t offset, StoredRecord& record) {
  const std::string_view bytes = records.substr(offset);
  uint64_t shared = 0;
  uint64_t rest = 0;
  uint64_t value = 0;
  size_t head = 3;
  if (bytes.size() >= 3 && ((bytes[0] | bytes[1] | bytes[2]) & 0x80) == 0) {
    shared = static_cast<uint8_t>(bytes[0]);
    rest = static_cast<uint8_t>(bytes[1]);
    value = static_cast<uint8_t>(bytes[2]);
  } else {
    Decoder in(bytes);
    shared = in.Varint();
    rest = in.Varint();
    value = in.Varint();
    if (!in.ok()) return false;
    head = bytes.size() - in.rest().size();
  }
  const size_t left = bytes.size() - head;
  if (rest > left || value > left - rest) return false;
  record = {shared, bytes.substr(head, rest), bytes.substr(head + rest, value),
            offset + head + rest + value};
  return true;
}

}  // namespace

void BlockBuilder::Add(std::string_view key, std::string_view value) {
  CHECK(records_ == 0 || std::string_view(last_key_) < key);
  size_t shared = 0;
  if (records_ % restart_interval_ == 0) {
    restarts_.push_back(static_cast<uint32_t>(bytes_.size()));
  } else {
    shared = SharedPrefix(last_key_, key);
  }
  PutVarint(bytes_, shared);
  PutVarint(bytes_, key.size() - shared);
  PutVarint(bytes_, value.size());
  bytes_.append(key.substr(shared));
  bytes_.append(value);
  last_key_ = key;
  ++records_;
}

std::string BlockBuilder::Finish() {
  for (const uint32_t restart : restarts_) PutFixed32(bytes_, restart);
  PutFixed32(bytes_, static_cast<uint32_t>(restarts_.size()));
  restarts_.clear();
  records_ = 0;
  return std::exchange(bytes_, std::string());
}

bool Block::Parse(std::string bytes) {
  bytes_ = std::move(bytes);
  if (bytes_.size() < 8) return false;
  restarts_ = Decoder(std::string_view(bytes_).substr(bytes_.size() - 4)).Fixed32();
  if (restarts_ == 0 || restarts_ > (bytes_.size() - 4) / 4) return false;
  records_end_ = bytes_.size() - 4 - 4 * size_t{restarts_};
  uint32_t before = 0;
  for (uint32_t i = 0; i < restarts_; ++i) {
    const uint32_t offset = RestartOffset(i);
    if (offset >= records_end_ || (i == 0 ? offset != 0 : offset <= before)) return false;
    before = offset;
  }
  return true;
}

uint32_t Block::RestartOffset(uint32_t i) const {
  return Decoder(std::string_view(bytes_).substr(records_end_ + 4 * size_t{i}, 4)).Fixed32();
}

void BlockCursor::Malformed() {
  valid_ = false;
  malformed_ = true;
}

void BlockCursor::ReadAt(size_t offset) {
  at_ = offset;
  valid_ = false;
  if (malformed_ || offset >= block_->records_end_) return;
  StoredRecord record;
  if (!ReadRecord(block_->records(), offset, record) || record.shared > key_.size()) {
    return Malformed();
  }
  key_.resize(record.shared);
  key_.append(record.key_rest);
  value_ = record.value;
  next_ = record.end;
  valid_ = true;
}

void BlockCursor::SeekToRestart(uint32_t i) {
  restart_ = i;
  key_.clear();
  ReadAt(block_->RestartOffset(i));
}

void BlockCursor::Next() {
  ReadAt(next_);
  while (valid_ && restart_ + 1 < block_->restarts_ && block_->RestartOffset(restart_ + 1) <= at_) {
    ++restart_;
  }
}

void BlockCursor::Previous() {
  const size_t behind = at_;
  uint32_t restart = restart_;
  if (block_->RestartOffset(restart) >= behind) {
    if (restart == 0) {
      valid_ = false;
      return;
    }
    --restart;
  }
  SeekToRestart(restart);
  while (valid_ && next_ < behind) ReadAt(next_);
}

void BlockCursor::SeekToLast() {
  SeekToRestart(block_->restarts_ - 1);
  while (valid_ && next_ < block_->records_end_) ReadAt(next_);
}

std::string_view BlockCursor::KeyAtRestart(uint32_t i) {
  StoredRecord record;
  if (!ReadRecord(block_->records(), block_->RestartOffset(i), record) || record.shared != 0) {
    Malformed();
    return {};
  }
  return record.key_rest;
}

void BlockCursor::Seek(std::string_view key) {
  // The last restart whose key is below `key`.
  uint32_t low = 0;
  uint32_t high = block_->restarts_ - 1;
  while (low < high && !malformed_) {
    const uint32_t middle = low + (high - low + 1) / 2;
    if (KeyAtRestart(middle) < key) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  SeekToRestart(low);
  while (valid_ && std::string_view(key_) < key) Next();
}

void BlockCursor::SeekBack(std::string_view key) {
  Seek(key);
  if (malformed_) return;
  if (!valid_) {
    SeekToLast();
  } else if (key_ != key) {
    Previous();
  }
}

}  // namespace paxosstore::storage::lsm
