// Damages one file of a disk image at random, in a way that a store can notice.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DAMAGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DAMAGE_H_

#include <paxsim/sim_disk_file.h>
#include <paxsim/sim_random.h>

#include <cstdint>
#include <optional>
#include <string>

#include "sim/store/library.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "sim/store/shards/attested.h"

namespace paxosstore::sim {

struct ImageDamage {
  enum class Kind : uint8_t {
    kFlippedBit,
    // A byte range of the file reverts to its earlier content, or to zeros.
    kLostWrite,
    // A byte range of the file is overwritten with bytes from another offset or a similar file.
    kMisdirectedWrite,
    kTruncation,
    kLostFile,
    kOldFile,
    kForeignFile,  // A file of the log is replaced by that of another replica.
  };
  Kind kind;
  std::string file;
  // The file offset of the first changed byte. It is 0 for the kinds that affect a whole file.
  uint64_t offset = 0;
};

// Returns whether the file belongs to a storage engine.
bool IsEngineFile(std::string_view name);

// Returns a description such as "a flipped bit in log-000002 at offset 17".
std::string ToString(const ImageDamage& damage);

// The files from which injected damage takes its wrong bytes. They must outlive the damaged image.
struct DamageSources {
  // The files of the same disk at an earlier time.
  const SimDirectory::Names& earlier;
  // The files of another replica's disk.
  const SimDirectory::Names& foreign;
};

// Returns a disk image with the durable content of `files`, which must outlive it.
DiskImage ImageOfPlatters(const SimDirectory::Names& files);

// Applies random damage to one storage engine file of `*image`, and returns what was done. Returns
// nullopt if the drawn damage is not possible or changes nothing.
std::optional<ImageDamage> DamageEngineFile(const DamageSources& sources, RandomStream& random,
                                            DiskImage* image);
// Applies random damage to a log segment file, a hint file or the file `memory` of `*image`. Within
// a segment it changes only the ranges in `attested`, because other damage looks like a torn tail.
// Returns what was done, or nullopt if the drawn damage is not possible or changes nothing.
std::optional<ImageDamage> DamageLogFile(const DamageSources& sources, const Attested& attested,
                                         RandomStream& random, DiskImage* image);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_IMAGE_DAMAGE_H_
