// A self-contained copy of the history of one run, with its scenario, its seed and the names of its
// objects.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_RECORDED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_RECORDED_HISTORY_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

struct ObjectHistory {
  std::string object;
  std::vector<Operation> operations;  // the object's operations, sorted by start; never empty
};

struct RecordedHistory {
  std::string scenario;
  uint64_t seed = 0;
  // one history per object, sorted by the start of its first operation
  std::vector<ObjectHistory> objects;

  size_t operations() const;
};

// Copies `history` into a RecordedHistory, omitting objects without operations. `objects[i]` is the
// name of object number i.
RecordedHistory Record(const History& history, const std::vector<std::string>& objects);

// One operation and the name of its object.
struct NamedOperation {
  const std::string* object;
  const Operation* operation;
};
// Returns the operations of all objects, sorted by start. The pointers point into `history`.
std::vector<NamedOperation> InOrderOfStarts(const RecordedHistory& history);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_RECORDED_HISTORY_H_
