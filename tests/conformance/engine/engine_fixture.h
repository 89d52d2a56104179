// What the engine suite needs to know of an engine: how to open it. Each engine's test binary
// defines FixtureUnderTest() once and takes the suite's objects with it; README.md has the steps.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_FIXTURE_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_FIXTURE_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct EngineFixture {
  std::string name;
  // Opens and starts the engine, with limits so small that a few dozen batches of a hundred bytes
  // take it through everything it does in the background. `knobs` is any number and varies the
  // limits; the same number comes at each opening of one disk.
  std::function<absl::StatusOr<std::unique_ptr<StorageEngine>>(Disk* disk, Executor* executor,
                                                               EngineHooks hooks, uint64_t knobs)>
      open;
};

EngineFixture FixtureUnderTest();

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_ENGINE_FIXTURE_H_
