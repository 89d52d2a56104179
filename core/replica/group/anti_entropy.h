// Anti-entropy: each step sends another replica the versions of the next few objects, in the order
// of their names. A replica that is behind gets one message for each such object. This finds what
// no access touches: missed entries, and pending ones whose proposer is gone. A step is small, so
// that repair never starves clients. If this replica holds several groups, each of them has a
// replica among those that get a digest.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_ANTI_ENTROPY_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_ANTI_ENTROPY_H_

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/replica/elements/object_elements.h"
#include "core/replica/group/damaged_files.h"
#include "core/replica/group/inventory.h"
#include "core/replica/group/members.h"
#include "core/replica/group/recovery.h"
#include "core/replica/group/scrubber.h"
#include "core/replica/objects.h"

namespace paxosstore {

class AntiEntropy {
 public:
  AntiEntropy(ShardCore* core, Members* members, Objects* objects, ObjectElements* elements,
              Recovery* recovery, Inventory* inventory, DamagedFiles* damaged)
      : core_(core),
        members_(members),
        objects_(objects),
        elements_(elements),
        recovery_(recovery),
        inventory_(inventory),
        damaged_(damaged),
        scrubber_(core, members) {}

  // Starts the repeated steps.
  void Start();
  void Receive(NodeId from, const VersionDigest& digest);
  void Receive(const VersionDigestReply& reply);
  // The last comparison of all objects found almost no differences.
  bool found_little() const { return round_.found_little; }

 private:
  // Some consecutive objects, as the store knows them.
  struct Page {
    std::vector<VersionDigest::Item> items;  // without what was given away
    size_t seen = 0;                         // with it
    std::string upto;
    std::vector<std::string> pending;
    std::vector<std::string> behind;      // objects whose elements are behind
    std::vector<std::string> recovering;  // objects with votes that this replica may have forgotten
    bool last = false;
  };

  struct Difference {
    std::string object;
    EntryId theirs, ours;  // versions
  };
  // What another replica still gets for its digest; at last the reply.
  struct Answers {
    NodeId to;
    VersionDigestReply reply;
    std::deque<Difference> left;
    Instant begun;
    std::string last = {};  // that it has got
  };

  void SettleAlone();
  void NextStep();
  void BeginRound();
  // Does the next piece, after a rest in proportion to the one that began then.
  template <typename F>
  void GoOn(Instant begun, F next);
  void Read(VersionDigest digest, size_t left);
  Page ReadPage(std::string_view after, size_t objects);
  void Tell(VersionDigest digest, bool last);
  NodeId ChoosePeer(const Group& group);
  void Mend(const Page& page);
  bool MarkOrNote(const std::string& name);
  uint32_t Settle();
  void HurryOn(bool repairs);
  void Compare(NodeId from, VersionDigest digest, Page ours);
  bool ReadShared(NodeId other, std::string_view upto, size_t objects, Page& page) const;
  void UseMemory(std::vector<VersionDigest::Item>& items) const;
  void Answer(Answers answers);
  bool Answer(NodeId to, const Difference& difference);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  ObjectElements* elements_;
  Recovery* recovery_;
  Inventory* inventory_;
  DamagedFiles* damaged_;
  Scrubber scrubber_;

  std::string cursor_;  // the last object that was sent; empty: the next round over all objects
                        // starts
  struct {
    Instant begun;
    uint64_t number = 0;
    std::vector<std::string> unsettled;  // unsettled objects found in it
    uint32_t awaited = 0;                // replies
    uint32_t differing = 0;              // objects, by the replies so far
    bool hurried = false;                // the step started early, because there was much to repair
    bool reading = false;                // its digest is not complete yet
  } step_;                               // the last one
  struct {
    uint64_t differing = 0;  // differing objects since the start of the round
    int64_t expected = 0;    // objects at its start, less those that it has seen
    bool found_little = false;
    bool has_gaps = true;  // a step had no answer, so it cannot show that little differs
  } round_;                // the round over all objects
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_ANTI_ENTROPY_H_
