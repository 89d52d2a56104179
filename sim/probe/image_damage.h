// Damages one file of a disk image at random, in a way that a store can notice.
#ifndef PAXOSSTORE_SIM_PROBE_IMAGE_DAMAGE_H_
#define PAXOSSTORE_SIM_PROBE_IMAGE_DAMAGE_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/probe/image_disk.h"
#include "sim/sim_disk_directory.h"
#include "sim/sim_random.h"
#include "sim/world/attested.h"

namespace paxosstore::sim {

struct ImageDamage {
  enum class Kind : uint8_t {
    kFlippedBit,
    kLostWrite,         // A range has its earlier content, or zeros.
    kMisdirectedWrite,  // A range has the content of another place.
    kLostFile,
    kOldFile,
    kForeignFile,  // A file of the log is replaced by that of another replica.
  };
  Kind kind;
  std::string file;
  uint64_t offset = 0;  // of the first changed byte, for the first three kinds
};

// "a flipped bit in log-000002 at offset 17"
std::string ToString(const ImageDamage& damage);

// Where the wrong bytes come from. They must outlive the damaged image.
struct DamageSources {
  const SimDirectory::Names& earlier;  // an earlier state of the same disk
  const SimDirectory::Names& foreign;  // the disk of another replica
};

// Returns an image of the platters of these files, which must outlive it.
DiskImage ImageOfPlatters(const SimDirectory::Names& files);

// Both return nothing if the damage that they have drawn is not possible, or changes nothing.
std::optional<ImageDamage> DamageEngineFile(const DamageSources& sources, RandomStream& random,
                                            DiskImage* image);
// This one damages a slot, a hint or the file `memory`. In a slot, it changes only ranges that are
// attested, because other damage looks like a torn tail.
std::optional<ImageDamage> DamageLogFile(const DamageSources& sources, const Attested& attested,
                                         RandomStream& random, DiskImage* image);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_PROBE_IMAGE_DAMAGE_H_
