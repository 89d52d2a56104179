#include "storage/lsm/sstable.h"

#include <utility>

#include "core/base/sometimes.h"
#include "core/base/status_macros.h"

namespace paxosstore::storage::lsm {

absl::StatusOr<std::shared_ptr<TableReader>> TableCache::Open(const SSTable& table) {
  const FileNumber number = table.info().number;
  std::shared_ptr<TableReader> reader = readers_.Find(number);
  if (reader != nullptr) return reader;
  ASSIGN_OR_RETURN(reader, TableReader::Open(disk_, table.info(), counters_));
  readers_.Insert(number, reader, 1);
  return reader;
}

absl::StatusOr<std::shared_ptr<const Block>> TableCache::ReadBlock(const TableReader& reader,
                                                                   size_t i) {
  // A gap is a damaged range that may span several blocks. The cache may still hold the first of
  // them, and returning that block would hide the loss of the others.
  if (reader.block(i).gap) {
    SOMETIMES_IF(blocks_.Contains({reader.info().number, reader.block(i).offset}),
                 kGapBeganWithCachedBlock);
    return reader.ReadBlock(i);
  }
  const std::pair<FileNumber, uint64_t> key(reader.info().number, reader.block(i).offset);
  std::shared_ptr<const Block> block = blocks_.Find(key);
  if (block != nullptr) return block;
  ASSIGN_OR_RETURN(block, reader.ReadBlock(i));
  // A small constant stands for what the entry itself takes.
  blocks_.Insert(key, block, block->size() + 128);
  return block;
}

}  // namespace paxosstore::storage::lsm
