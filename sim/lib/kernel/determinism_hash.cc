#include <isa-l/crc.h>
#include <paxsim/determinism_hash.h>

#include "core/base/check.h"

namespace paxsim {
namespace {

struct Item {
  Instant at;
  EventKind kind = EventKind::kWorld;
  ActorId actor;
  uint64_t value = 0;
  friend bool operator==(const Item&, const Item&) = default;
};

// Only draws and notes carry a value.
bool HasValue(EventKind kind) { return kind == EventKind::kDraw || kind == EventKind::kNote; }

// Appends `value` in groups of seven bits, the lowest first. The high bit of a byte means that more
// follow.
void AppendNumber(std::string& log, uint64_t value) {
  for (; value >= 0x80; value >>= 7) log.push_back(static_cast<char>(value | 0x80));
  log.push_back(static_cast<char>(value));
}

// Reads the items of a log one by one.
class LogReader {
 public:
  explicit LogReader(std::string_view log) : rest_(log) {}

  // Returns the next item, or nullopt at the end of the log or if the rest is damaged.
  std::optional<Item> Next() {
    if (rest_.empty()) return std::nullopt;
    at_ = at_ + Nanoseconds(static_cast<int64_t>(TakeNumber()));
    const uint64_t kind = TakeNumber();
    const uint64_t actor = TakeNumber();
    Item item{at_, static_cast<EventKind>(kind), ActorId(static_cast<uint32_t>(actor)), 0};
    if (HasValue(item.kind)) item.value = TakeNumber();
    if (damaged_) return std::nullopt;
    return item;
  }
  bool damaged() const { return damaged_; }

 private:
  uint64_t TakeNumber() {
    uint64_t value = 0;
    for (int shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
      const auto byte = static_cast<uint8_t>(rest_.front());
      rest_.remove_prefix(1);
      value |= uint64_t{byte & 0x7Fu} << shift;
      if (byte < 0x80) return value;
    }
    damaged_ = true;
    return 0;
  }

  std::string_view rest_;
  bool damaged_ = false;
  Instant at_;
};

using NameOf = absl::FunctionRef<std::string(ActorId)>;

std::string Describe(const std::optional<Item>& item, bool damaged, NameOf name_of) {
  if (damaged) return "damaged log";
  if (!item) return "the end of the run";
  std::string text = std::to_string(item->at.ns) + "ns " + std::string(ToString(item->kind)) +
                     " of " + name_of(item->actor);
  if (HasValue(item->kind)) text += " = " + std::to_string(item->value);
  return text;
}

}  // namespace

std::string_view ToString(EventKind kind) {
  constexpr std::string_view kNames[] = {"post",  "timer", "frame", "sync", "client",
                                         "fault", "world", "draw",  "note"};
  static_assert(std::size(kNames) == static_cast<size_t>(EventKind::kNote) + 1);
  const auto index = static_cast<size_t>(kind);
  return index < std::size(kNames) ? kNames[index] : "unknown kind";
}

void DeterminismHash::MixContents(ActorId actor, std::string_view bytes, uint64_t offset) {
  if (!covers_contents_) return;
  // ISA-L only reads the bytes.
  auto* const data = reinterpret_cast<unsigned char*>(const_cast<char*>(bytes.data()));
  MixNote(actor, offset << 32 | ~crc32_iscsi(data, static_cast<int>(bytes.size()), UINT32_MAX));
}

void DeterminismHash::StartRecording() {
  CHECK_EQ(items_, 0u);
  recording_ = true;
}

void DeterminismHash::Record(EventKind kind, ActorId actor, uint64_t value) {
  AppendNumber(log_, static_cast<uint64_t>((now_ - recorded_at_).ns));
  recorded_at_ = now_;
  AppendNumber(log_, static_cast<uint64_t>(kind));
  AppendNumber(log_, actor.value());
  if (HasValue(kind)) AppendNumber(log_, value);
}

std::optional<std::string> FirstDifference(std::string_view log_a, std::string_view log_b,
                                           NameOf name_of) {
  LogReader a(log_a);
  LogReader b(log_b);
  std::optional<Item> before;
  for (uint64_t index = 0;; ++index) {
    const std::optional<Item> item_a = a.Next();
    const std::optional<Item> item_b = b.Next();
    const bool damaged = a.damaged() || b.damaged();
    if (item_a == item_b && !damaged) {
      if (!item_a) return std::nullopt;
      before = item_a;
      continue;
    }
    std::string text = "item " + std::to_string(index) +
                       " differs: " + Describe(item_a, a.damaged(), name_of) + " against " +
                       Describe(item_b, b.damaged(), name_of);
    if (before) text += "; the item before, equal in both: " + Describe(before, false, name_of);
    return text;
  }
}

}  // namespace paxsim
