// The history of one run in a form that outlives the run: objects have names, and it names its
// scenario and seed.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_RECORDED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_RECORDED_HISTORY_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/history/history.h"

namespace paxosstore::sim {

struct ObjectHistory {
  std::string object;
  std::vector<Operation> operations;  // in order of starts; not empty
};

struct RecordedHistory {
  std::string scenario;
  uint64_t seed = 0;
  std::vector<ObjectHistory> objects;  // in order of their first operation

  size_t operations() const;
};

// `objects` are the names, by number. Leaves out objects without operations.
RecordedHistory Record(const History& history, const std::vector<std::string>& objects);

// One operation and the name of its object.
struct NamedOperation {
  const std::string* object;
  const Operation* operation;
};
// The operations of all objects, in the order of starts. The pointers point into `history`.
std::vector<NamedOperation> InOrderOfStarts(const RecordedHistory& history);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_RECORDED_HISTORY_H_
