// Empties a closed segment in which damage was found. It uses the directory to find what is still
// needed there, and moves each element separately. It gives up each object that has an unreadable
// element.
#ifndef PAXOSSTORE_STORAGE_BITCASK_SALVAGER_H_
#define PAXOSSTORE_STORAGE_BITCASK_SALVAGER_H_

#include <cstdint>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/log.h"
#include "storage/bitcask/record_writer.h"
#include "storage/bitcask/value_reader.h"

namespace paxosstore::storage::bitcask {

class Salvager {
 public:
  // `give_up` drops the object.
  Salvager(Directory* directory, GroupWriter* writer, const ValueReader* reader,
           absl::AnyInvocable<void(Object&)> give_up)
      : directory_(directory),
        recorder_(directory, writer),
        reader_(reader),
        give_up_(std::move(give_up)) {}

  void Begin(SegmentNumber segment);
  // Does a step of limited size. False when nothing in the segment is needed any more.
  bool Step();

 private:
  bool MoveElements(Object& object, int64_t* budget);
  bool MoveElement(Object& object, Element* element);

  Directory* const directory_;
  RecordWriter recorder_;
  const ValueReader* const reader_;
  absl::AnyInvocable<void(Object&)> give_up_;
  SegmentNumber segment_;
  // Where the next step continues.
  std::string object_;
  std::string element_;
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_SALVAGER_H_
