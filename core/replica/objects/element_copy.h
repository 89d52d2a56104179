// How a replica copies the elements of an object (its hash fields, table rows and so on) from other
// replicas, one piece (a message with a range of elements) at a time. The class does no I/O: it
// takes replies, and returns the next query and the operations on the engine.
//
// A donor (the replica that is asked) reads each piece at its current version (last applied log
// entry). So the pieces of one pass over the elements may be inconsistent: they have elements of
// versions between the lowest (`base`) and the highest (`top`) seen. The next pass asks for the
// changes after `base`, from a donor that is at `top` or later. That pass corrects the
// inconsistencies, and is smaller. A pass of only one piece is consistent by itself and ends the
// copy. Usually the replica has learned the entries after `base` itself. Those entries then take
// the place of the next pass, however many there are. As a result, donors store nothing for a copy,
// each piece may come from another donor, and a copy continues after a crash of either side.
//
// The elements that the replica already has are never given up for a copy. Pieces are gathered in
// memory, or imported beside them (core/elements/double_buffered_engine.h).
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ELEMENT_COPY_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ELEMENT_COPY_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/base/threshold.h"
#include "core/elements/element_batch.h"
#include "core/messages/message.h"

namespace paxosstore {

class ElementCopy {
 public:
  static constexpr auto kGatheredMax = THRESHOLD(kGatheredBytes, uint64_t{8} << 20);

  // Starts or resumes copying one object's data from other replicas. `applied` is the object's last
  // log entry in the storage engine, and `progress` is the engine's resume point of an unfinished
  // import, or empty. The copy buffers at most `gathered_max` bytes; with more it starts over as an
  // import, which writes each reply to the engine.
  ElementCopy(EntryId applied, std::string_view progress, uint64_t gathered_max = kGatheredMax);
  // Returns whether the storage engine's last applied entry and import resume point for the object
  // are still those that this copy expects. The engine may have dropped a damaged object in the
  // meantime: then start a new copy.
  bool RestsOn(EntryId applied, std::string_view progress) const {
    return applied == applied_ && progress == progress_;
  }

  // Returns true if one pass over the object's data has ended, and the next, which fetches what
  // changed meanwhile, has not begun.
  bool between_passes() const { return top_ != EntryId() && base_ == EntryId(); }

  // Returns the next query to a replica that has the data. The caller fills in the object's name,
  // the query number (`round`) and this replica's newest chosen entry.
  ElementsQuery Query() const;
  // Returns a query for the log entries that follow the engine's complete state, or nullopt if
  // Query asks for those already. Send it to a replica that could not answer Query: the only
  // replica that could may have lost its disk, and the others then have to pool their entries.
  std::optional<ElementsQuery> FallbackQuery() const;

  struct Step {
    enum class Kind : uint8_t {
      // The reply did not advance the copy: ask another replica.
      kNothing,
      // Nothing has to be written to the storage engine yet: send the next query.
      kMore,
      // Write the partial data to the storage engine by passing `batch` and `progress` to
      // StorageEngine::Import, and then send the next query.
      kImport,
      // Pass `batch` to the engine's Apply: it brings the object's data up to log entry `entry`.
      kApply,
      // Like kApply, but `batch` is the last part of the import.
      kFinishImport,
    };
    Kind kind = Kind::kNothing;
    ElementBatch batch;
    std::string progress;
    EntryId entry;
  };
  // Consumes a reply and returns what the caller has to do next. REQUIRES: the reply reflects no
  // log entry beyond this replica's newest chosen one.
  Step Receive(const ElementsReply& reply);

  // Checks that the oldest log entry reflected by the replies is not after the newest one, and that
  // the data buffered in memory is within its limit.
  void CheckInvariants() const;

 private:
  Step ReceiveEntries(const ElementsReply& reply);
  Step ReceivePiece(const ElementsReply& reply);
  Step Keep(ElementBatch batch, bool last, EntryId entry);
  Step BeginImage();
  std::string Progress() const;
  void RestartAsImport();
  Step::Kind LastStep() const;

  uint64_t gathered_max_;
  // True if each reply is written to the storage engine, and false if replies are buffered.
  bool importing_ = false;
  // The object's last log entry that the storage engine has applied.
  EntryId applied_;
  // The resume point of an unfinished import, as stored in the engine; empty if there is none.
  std::string progress_;
  // Queries ask for the changes after this log entry; 0 asks for all of the object's data.
  EntryId since_;
  // The oldest log entry that a reply reflected in the current pass over the object's data; 0
  // before the first reply of the pass.
  EntryId base_;
  // The newest log entry of the object as of which any received data was read; 0 before the first
  // reply.
  EntryId top_;
  // The name of the last element (such as a hash field) received. The next query resumes after it.
  std::string after_;
  ElementBatch gathered_;
  uint64_t gathered_bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ELEMENT_COPY_H_
