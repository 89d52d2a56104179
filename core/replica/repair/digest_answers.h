// Answers the digests of anti-entropy (anti_entropy.h). For each object whose versions differ, it
// sends the newer entry or asks for it, in a message of the general protocol.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_DIGEST_ANSWERS_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_DIGEST_ANSWERS_H_

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/threshold.h"
#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

// One step of repair reads this many objects for a digest, or for its answer.
inline constexpr auto kDigestObjectsAtOnce = THRESHOLD(kDigestObjects, size_t{32});

// Returns the number of objects that a step of anti-entropy covers if it starts ahead of the
// regular interval.
inline size_t ObjectsOfHurriedStep(const ShardOptions& options) {
  return size_t{options.anti_entropy_objects} * 2;
}

class DigestAnswers {
 public:
  DigestAnswers(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  void Receive(NodeId from, const VersionDigest& digest);

 private:
  // The objects in the range of a digest that have been read so far.
  struct Page {
    // The objects that the digest's sender holds too.
    std::vector<VersionDigest::Item> items;
    // The number of all objects that were read, and the name of the last one.
    size_t seen = 0;
    std::string upto;
  };
  struct Difference {
    std::string object;
    // The object's newest chosen entry at the peer and at this replica.
    EntryId theirs, ours;
  };
  // The messages that remain to be sent in response to another replica's list of object versions.
  // `reply` is sent last.
  struct Answers {
    NodeId to;
    VersionDigestReply reply;
    std::deque<Difference> left;
    Instant begun;
    // The name of the last differing object that was handled; empty before the first.
    std::string last = {};
  };

  void CompareListed(NodeId from, const VersionDigest& digest);
  void Compare(NodeId from, VersionDigest digest, Page page);
  bool ReadShared(NodeId other, std::string_view upto, size_t objects, Page& page) const;
  void Answer(Answers answers);
  bool Answer(NodeId to, const Difference& difference);

  ShardCore* const core_;
  Members* const members_;
  Objects* const objects_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_DIGEST_ANSWERS_H_
