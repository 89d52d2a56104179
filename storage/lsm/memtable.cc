#include "storage/lsm/memtable.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/check.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr uint64_t kNodeBytes = 56;  // of the tree

}  // namespace

MemTable::MemTable() {
  std::pmr::polymorphic_allocator<> allocator(&arena_);
  for (Map*& map : maps_) map = allocator.new_object<Map>();
}

std::string_view MemTable::Keep(std::string_view bytes) {
  if (bytes.empty()) return {};
  auto* const kept = static_cast<char*>(arena_.allocate(bytes.size(), 1));
  std::copy(bytes.begin(), bytes.end(), kept);
  return {kept, bytes.size()};
}

void MemTable::Add(Family family, std::string_view key, const RecordView& record) {
  CHECK(last_ <= record.seq);
  last_ = record.seq;
  Map& map = *maps_[static_cast<size_t>(family)];
  auto it = map.lower_bound(key);
  if (it == map.end() || it->first != key) {
    it = map.emplace_hint(it, Keep(key), nullptr);
    bytes_ += kNodeBytes + key.size();
  }
  auto* const version = std::pmr::polymorphic_allocator<>(&arena_).new_object<Version>();
  version->record = record;
  version->record.value = Keep(record.value);
  version->older = std::exchange(it->second, version);
  if (record.seq == BatchSeq()) unnumbered_.push_back(version);
  bytes_ += sizeof(Version) + record.value.size();
  if (family == Family::kElements) data_bytes_ += key.size() + record.value.size();
}

void MemTable::Number(BatchSeq seq) {
  for (Version* version : std::exchange(unnumbered_, {})) version->record.seq = seq;
}

const MemTable::Version* MemTable::Find(const Version* newest, BatchSeq upto) {
  while (newest != nullptr && newest->record.seq > upto) newest = newest->older;
  return newest;
}

bool MemTable::Get(Family family, std::string_view key, BatchSeq upto, RecordView& record) const {
  const auto it = map(family).find(key);
  const Version* version = it == map(family).end() ? nullptr : Find(it->second, upto);
  if (version != nullptr) record = version->record;
  return version != nullptr;
}

class MemTable::Cursor : public RecordCursor {
 public:
  Cursor(const Map* map, BatchSeq upto) : map_(map), upto_(upto), at_(map->end()) {}

  void SeekToFirst() override { Forward(map_->begin()); }
  void SeekToLast() override { Backward(map_->end()); }
  void Seek(std::string_view key) override { Forward(map_->lower_bound(key)); }
  void SeekBack(std::string_view key) override { Backward(map_->upper_bound(key)); }
  void Next() override { Forward(std::next(at_)); }
  void Previous() override { Backward(at_); }
  bool Valid() const override { return version_ != nullptr; }
  std::string_view key() const override { return at_->first; }
  const RecordView& record() const override { return version_->record; }
  absl::Status status() const override { return absl::OkStatus(); }

 private:
  void Forward(Map::const_iterator from) {
    version_ = nullptr;
    for (at_ = from; at_ != map_->end(); ++at_) {
      version_ = Find(at_->second, upto_);
      if (version_ != nullptr) return;
    }
  }
  void Backward(Map::const_iterator behind) {
    version_ = nullptr;
    for (at_ = behind; at_ != map_->begin();) {
      --at_;
      version_ = Find(at_->second, upto_);
      if (version_ != nullptr) return;
    }
  }

  const Map* const map_;
  const BatchSeq upto_;
  Map::const_iterator at_;
  const Version* version_ = nullptr;
};

std::unique_ptr<RecordCursor> MemTable::NewCursor(Family family, BatchSeq upto) const {
  return std::make_unique<Cursor>(&map(family), upto);
}

}  // namespace paxosstore::storage::lsm
