#include "sim/store/oracles/probe/image_damage.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "storage/log/format.h"

namespace paxosstore::sim {
namespace {

using DamageKind = ImageDamage::Kind;

bool IsSlotFile(std::string_view name) { return storage::ParseSlotName(name).has_value(); }

bool IsLogFile(std::string_view name) {
  return IsSlotFile(name) || name.starts_with("hint-") || name == "memory";
}

std::string_view NameWithoutNumber(std::string_view name) {
  return name.substr(0, name.find_last_not_of("0123456789") + 1);
}

// Draws a kind of file first, so that the kinds with few files get their share. Returns an empty
// name if no file is eligible.
std::string DrawFile(const DiskImage& image, absl::FunctionRef<bool(std::string_view)> eligible,
                     RandomStream& random) {
  std::map<std::string_view, std::vector<std::string>> kinds;
  for (const auto& [name, file] : image) {
    if (file->size() > 0 && eligible(name)) kinds[NameWithoutNumber(name)].push_back(name);
  }
  if (kinds.empty()) return {};
  const std::vector<std::string>& names =
      std::next(kinds.begin(), static_cast<ptrdiff_t>(random.Below(kinds.size())))->second;
  return names[random.Below(names.size())];
}

// Returns the bytes that replace `right`, which are at `offset` of the file.
std::string DrawWrongBytes(const ImageDamage& damage, std::string right, const DiskImage& image,
                           const DamageSources& sources, RandomStream& random) {
  std::string wrong;
  if (damage.kind == DamageKind::kFlippedBit) {
    right[0] = static_cast<char>(right[0] ^ 1 << random.Below(8));
    return right;
  } else if (damage.kind == DamageKind::kLostWrite) {
    const auto earlier = sources.earlier.find(damage.file);
    if (earlier != sources.earlier.end()) {
      earlier->second->ReadPlatter(damage.offset, right.size(), &wrong);
    }
  } else {
    // Bytes from the same offset of a similar file are the hardest to distinguish from correct
    // ones.
    const auto is_similar = [&damage](std::string_view name) {
      return NameWithoutNumber(name) == NameWithoutNumber(damage.file);
    };
    const ImageFile& source = *image.at(DrawFile(image, is_similar, random));
    source.Read(random.Below(2) == 0 ? damage.offset : random.Below(source.size()), right.size(),
                &wrong);
  }
  wrong.resize(right.size());
  return wrong;
}

// Damages a part of `range`. Headers are small, so in one case of four the damage begins at the
// start of the range.
bool DamageRange(const DiskPlace& range, const DamageSources& sources, RandomStream& random,
                 ImageDamage* damage, DiskImage* image) {
  const uint64_t skipped = random.Below(4) == 0 ? 0 : random.Below(range.length);
  const uint64_t length = std::min(range.length - skipped, uint64_t{64} << random.Below(5));
  damage->offset = range.offset + skipped;
  ImageFile& file = *image->at(range.file);
  if (damage->kind == DamageKind::kTruncation) {
    file.SetSize(damage->offset);
    return true;
  }
  std::string right;
  file.Read(damage->offset, length, &right);
  const std::string wrong = DrawWrongBytes(*damage, right, *image, sources, random);
  if (wrong == right) return false;
  file.Write(damage->offset, wrong);
  damage->offset += static_cast<uint64_t>(std::ranges::mismatch(right, wrong).in1 - right.begin());
  return true;
}

bool DamageWholeFile(const ImageDamage& damage, const DamageSources& sources, DiskImage* image) {
  if (damage.kind == DamageKind::kLostFile) return image->erase(damage.file) > 0;
  const auto& source = damage.kind == DamageKind::kOldFile ? sources.earlier : sources.foreign;
  const auto other = source.find(damage.file);
  if (other == source.end()) return false;
  (*image)[damage.file] =
      std::make_shared<ImageFile>(&other->second->platter(), other->second->platter_size());
  return true;
}

}  // namespace

bool IsEngineFile(std::string_view name) {
  return name.starts_with("bitcask-") || name.starts_with("lsm-") || name.starts_with("md-");
}

std::string ToString(const ImageDamage& damage) {
  constexpr const char* kWords[] = {
      "a flipped bit in ", "a lost write in ", "a misdirected write in ", "the truncation of ",
      "the loss of ",      "an old copy of ",  "another replica's "};
  const std::string text = kWords[static_cast<size_t>(damage.kind)] + damage.file;
  if (damage.kind >= DamageKind::kLostFile) return text;
  return text + " at offset " + std::to_string(damage.offset);
}

DiskImage ImageOfPlatters(const SimDirectory::Names& files) {
  DiskImage image;
  for (const auto& [name, file] : files) {
    image[name] = std::make_shared<ImageFile>(&file->platter(), file->platter_size());
  }
  return image;
}

std::optional<ImageDamage> DamageEngineFile(const DamageSources& sources, RandomStream& random,
                                            DiskImage* image) {
  constexpr DamageKind kKinds[] = {DamageKind::kFlippedBit,       DamageKind::kFlippedBit,
                                   DamageKind::kFlippedBit,       DamageKind::kLostWrite,
                                   DamageKind::kMisdirectedWrite, DamageKind::kMisdirectedWrite,
                                   DamageKind::kLostFile,         DamageKind::kOldFile};
  ImageDamage damage{kKinds[random.Below(std::size(kKinds))],
                     DrawFile(*image, IsEngineFile, random)};
  if (damage.file.empty()) return std::nullopt;
  const DiskPlace all{damage.file, 0, image->at(damage.file)->size()};
  const bool damaged = damage.kind >= DamageKind::kLostFile
                           ? DamageWholeFile(damage, sources, image)
                           : DamageRange(all, sources, random, &damage, image);
  return damaged ? std::optional(damage) : std::nullopt;
}

std::optional<ImageDamage> DamageLogFile(const DamageSources& sources, const Attested& attested,
                                         RandomStream& random, DiskImage* image) {
  // Damage in the last file is the most likely to be taken for the end of the log.
  ImageDamage damage{
      static_cast<DamageKind>(random.Below(7)),
      random.Below(2) == 0 ? attested.last_file() : DrawFile(*image, IsLogFile, random)};
  if (damage.file.empty()) return std::nullopt;
  if (damage.kind == DamageKind::kForeignFile) {
    // A log that consists of foreign files only is another replica's data directory, not damage.
    const auto slots =
        std::ranges::count_if(*image, [](const auto& file) { return IsSlotFile(file.first); });
    if (!IsSlotFile(damage.file) || slots < 2) return std::nullopt;
  }
  if (damage.kind >= DamageKind::kLostFile) {
    return DamageWholeFile(damage, sources, image) ? std::optional(damage) : std::nullopt;
  }
  DiskPlace range{damage.file, 0, image->at(damage.file)->size()};
  if (IsSlotFile(damage.file)) {
    const std::vector<DiskPlace> runs = attested.Runs();
    const auto run = std::ranges::find(runs, damage.file, &DiskPlace::file);
    if (run == runs.end()) return std::nullopt;
    // The headers are attested together with the first group.
    range = run->offset == storage::kFirstGroupAt
                ? DiskPlace{damage.file, 0, run->offset + run->length}
                : *run;
  }
  return DamageRange(range, sources, random, &damage, image) ? std::optional(damage) : std::nullopt;
}

}  // namespace paxosstore::sim
