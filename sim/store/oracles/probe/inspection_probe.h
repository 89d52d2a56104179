// The part of the oracle "damage is noticed" that judges the code which only examines files:
// `paxosctl log verify` (storage/inspect), and the check of file formats before a start. Each
// function returns what is wrong, or nullopt.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_INSPECTION_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_INSPECTION_PROBE_H_

#include <optional>
#include <string>

#include "sim/store/oracles/probe/image_damage.h"

namespace paxosstore::sim {

// `log verify` must report damage exactly if a start that reads everything finds it. For a flipped
// bit it must also name the place and the objects. `damaged` is `intact` with `damage`.
std::optional<std::string> JudgeVerification(const DiskImage& intact, const Attested& attested,
                                             const ImageDamage& damage, const DiskImage& damaged);

// Raises the format version of a random file. A start must refuse the file if its checksum is
// right, and otherwise leave it to the repair.
std::optional<std::string> JudgeNewerFormat(const DiskImage& image, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_INSPECTION_PROBE_H_
