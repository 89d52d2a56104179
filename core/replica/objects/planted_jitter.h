// Deliberate bugs, in test builds only, that make the simulator nondeterministic: they add jitter
// to a backoff that differs between runs of the same seed.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_PLANTED_JITTER_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_PLANTED_JITTER_H_

#include "core/replica/objects/object.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Returns a nondeterministic extra backoff if a test has enabled one of the deliberate bugs that
// break determinism, and zero otherwise.
Duration PlantedJitter(const Object& object);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_PLANTED_JITTER_H_
