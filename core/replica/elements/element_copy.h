// How a replica copies the elements of an object from others, piece by piece. Pure: replies go in;
// the next question and the operations on the engine come out.
//
// A donor reads each piece at its current version. So the pieces of one pass do not fit together:
// they have elements of versions between the lowest (`base`) and the highest (`top`) seen. The next
// pass asks for the changes after `base`, from a donor that is at `top` or later. It corrects what
// did not fit, and is smaller. A pass of only one piece is consistent by itself and ends the copy.
// The replica has mostly learnt the entries after `base` itself. Then they do the same, however
// many they are.
// So donors store nothing for a copy, each piece may come from another donor, and a copy continues
// after a crash of either side.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_COPY_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_COPY_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/elements/element_batch.h"
#include "core/replica/message.h"

namespace paxosstore {

class ElementCopy {
 public:
  static constexpr uint64_t kGatheredMax = 8 << 20;

  // `applied` and `progress` are the engine's values for the object. The copy gathers at most
  // `gathered_max` bytes in memory; with more it imports the object piece by piece.
  ElementCopy(EntryId applied, std::string_view progress, uint64_t gathered_max = kGatheredMax);
  // Whether the engine still holds the state that this copy is based on. The engine may have
  // dropped a damaged object in the meantime: then start a new copy.
  bool RestsOn(EntryId applied, std::string_view progress) const {
    return applied == applied_ && progress == progress_;
  }

  // A pass has ended, and the next one has not begun.
  bool between_passes() const { return top_ != EntryId() && base_ == EntryId(); }

  // The host fills in the object, the round and the own version.
  ElementsQuery Query() const;

  struct Step {
    enum class Kind : uint8_t {
      kNothing,  // the reply was useless: ask another replica
      kMore,     // ask for more; `batch` is kept here until it can be applied
      kImport,   // pass `batch` and `progress` to the engine's Import, and ask for more
      kApply,    // pass `batch` to Apply: these are the elements of `entry`
      kDrop,     // too many changes for the memory: Drop the object and ask for more
    };
    Kind kind = Kind::kNothing;
    ElementBatch batch;
    std::string progress;
    EntryId entry;
  };
  // REQUIRES: the reply's version is at most the own one, or 0.
  Step Receive(const ElementsReply& reply);

 private:
  Step ReceiveEntries(const ElementsReply& reply);
  Step ReceivePiece(const ElementsReply& reply);
  Step Keep(ElementBatch batch, bool last, EntryId entry);
  Step BeginImage();
  std::string Progress() const;
  void Restart();

  uint64_t gathered_max_;
  // False: the engine holds an old state, which must stay complete until the new one is complete.
  // Then changes or an image are gathered in memory. True: the engine holds nothing or a part of an
  // import, and each piece goes there.
  bool importing_ = false;
  EntryId applied_;       // what the engine has
  std::string progress_;  // of an import, as stored in the engine
  EntryId since_;         // this pass asks for the changes after this entry; 0: for everything
  EntryId base_;          // lowest version of the pieces in this pass; 0: none yet
  EntryId top_;           // highest version of all pieces
  std::string after_;     // the pass continues after this element
  ElementBatch gathered_;
  uint64_t gathered_bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_COPY_H_
