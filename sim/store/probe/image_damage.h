// Damages one file of a disk image at random, in a way that a store can notice.
#ifndef PAXOSSTORE_SIM_STORE_PROBE_IMAGE_DAMAGE_H_
#define PAXOSSTORE_SIM_STORE_PROBE_IMAGE_DAMAGE_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/disk/sim_disk_directory.h"
#include "sim/kernel/sim_random.h"
#include "sim/store/probe/image_disk.h"
#include "sim/store/world/attested.h"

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
  // The offset of the first changed byte. Only the first three kinds have one.
  uint64_t offset = 0;
};

// Returns a description such as "a flipped bit in log-000002 at offset 17".
std::string ToString(const ImageDamage& damage);

// The sources of the wrong bytes. They must outlive the damaged image.
struct DamageSources {
  const SimDirectory::Names& earlier;  // an earlier state of the same disk
  const SimDirectory::Names& foreign;  // the disk of another replica
};

// Returns an image of the platters of these files, which must outlive it.
DiskImage ImageOfPlatters(const SimDirectory::Names& files);

// Damages a file of an engine. This function and DamageLogFile return nullopt if the damage that
// they have drawn is not possible, or changes nothing.
std::optional<ImageDamage> DamageEngineFile(const DamageSources& sources, RandomStream& random,
                                            DiskImage* image);
// Damages a slot, a hint or the file `memory`. In a slot, it changes only ranges that are
// attested, because other damage looks like a torn tail.
std::optional<ImageDamage> DamageLogFile(const DamageSources& sources, const Attested& attested,
                                         RandomStream& random, DiskImage* image);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_PROBE_IMAGE_DAMAGE_H_
