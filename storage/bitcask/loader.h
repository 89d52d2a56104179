// Opens the engine: reads hints and segments into the directory. Changes nothing on the disk.
//
// The records may come in any order, because the versions decide. Damage never stops it. It uses
// what is left, and gives up each object whose elements do not match its newest record. If an
// object's newest records are lost, the object is as of an earlier entry. This is harmless, because
// an engine may be behind.
#ifndef PAXOSSTORE_STORAGE_BITCASK_LOADER_H_
#define PAXOSSTORE_STORAGE_BITCASK_LOADER_H_

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/hint_writer.h"
#include "storage/bitcask/log.h"

namespace paxosstore::storage::bitcask {

struct Loaded {
  std::unique_ptr<Segments> segments;
  engine_log::Tail tail;
  SegmentNumber next;
  Hints hints;
  std::vector<std::string> given_up;  // objects
  // True if damaged objects were kept (BitcaskOptions::keep_damaged).
  bool keeps_damaged = false;
};

absl::StatusOr<Loaded> Load(Disk* disk, const BitcaskOptions& options, Directory* directory);

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_LOADER_H_
