#include "storage/engine_log/inventory.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "storage/engine_log/careful_read.h"
#include "storage/log/file_format.h"
#include "storage/log/found_file.h"

namespace paxosstore::storage::engine_log {
namespace {

class Taker {
 public:
  Taker(Disk* disk, const Options& options) : disk_(disk), options_(options) {}

  absl::StatusOr<Inventory> Take() {
    ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List());
    for (const std::string& name : names) RETURN_IF_ERROR(Take(name));
    if (!found_.mark.has_value()) found_.mark = mark_in_use_;
    return std::move(found_);
  }

 private:
  absl::Status Take(const std::string& name) {
    if (const auto number = Number(kSegmentKind, name)) return TakeSegment(name, *number);
    if (Number(kNewKind, name).has_value()) {
      found_.rubbish.push_back(name);
    } else if (Number(kFreeKind, name).has_value()) {
      ASSIGN_OR_RETURN(const std::unique_ptr<File> file, OpenFound(disk_, name));
      if (file == nullptr) {
        found_.damaged.push_back(name);
      } else {
        ASSIGN_OR_RETURN(const uint64_t size, file->Size());
        found_.free.push_back({name, size});
      }
    } else {
      found_.others.push_back(name);
    }
    return absl::OkStatus();
  }

  std::optional<SegmentNumber> Number(std::string_view kind, const std::string& name) {
    const std::optional<SegmentNumber> number = ParseFileName(options_.prefix, kind, name);
    if (number.has_value()) found_.next = std::max(found_.next, number->Next());
    return number;
  }

  absl::Status TakeSegment(const std::string& name, SegmentNumber number) {
    ASSIGN_OR_RETURN(std::unique_ptr<File> file, OpenFound(disk_, name));
    if (file == nullptr) {
      found_.damaged.push_back(name);
      return absl::OkStatus();
    }
    const std::string bytes = ReadCarefully(*file, kFirstGroup + kGroupHeaderBytes);
    RETURN_IF_ERROR(CheckFormat(name, bytes));
    if (const auto header = DecodeSegmentHeader(options_.magic, bytes)) {
      found_.mark = header->mark;
    } else if (const auto mark = MarkInUse(bytes, number)) {
      mark_in_use_ = mark;
    }
    ASSIGN_OR_RETURN(const uint64_t size, file->Size());
    Segment& segment = found_.segments[number];
    segment.name = name;
    segment.bytes = std::max<uint64_t>(size, kFirstGroup);
    segment.file = std::move(file);
    return absl::OkStatus();
  }

  // Damage to a segment's header costs nothing: its first group has the mark as well.
  static std::optional<LogMark> MarkInUse(std::string_view bytes, SegmentNumber number) {
    if (bytes.size() < kFirstGroup + kGroupHeaderBytes) return std::nullopt;
    const std::string_view group = bytes.substr(kFirstGroup);
    const LogMark mark(Decoder(group).Fixed64());
    if (!DecodeGroupHeader(group, mark, {number, kFirstGroup}).has_value()) return std::nullopt;
    return mark;
  }

  Disk* const disk_;
  const Options& options_;
  Inventory found_;
  std::optional<LogMark> mark_in_use_;  // for want of a sound header
};

}  // namespace

absl::StatusOr<Inventory> TakeInventory(Disk* disk, const Options& options) {
  return Taker(disk, options).Take();
}

}  // namespace paxosstore::storage::engine_log
