// The interface through which the general path of a shard reaches the requests that are served as
// rows. rows/row_requests.h implements it.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_PATH_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_PATH_H_

#include <string_view>

#include "core/messages/request.h"
#include "core/paxos/group.h"
#include "core/paxos/value.h"
#include "core/paxoslog/row.h"

namespace paxosstore {

struct Object;
struct Row;

class RowPath {
 public:
  // Takes `request` and `done` and returns true, unless the request needs an Object. `group` holds
  // the request's object.
  virtual bool Admit(const Group& group, Request& request, ResultFn& done) = 0;
  // Proposes the value `skip` (Value::skip_to) for a row whose chosen value is `chosen`. Returns
  // false if that needs an Object. The caller must call SendSkips before it loads any Object.
  // REQUIRES: the row is not active, and RowTable::TryRead has just returned `chosen`.
  virtual bool ProposeSkip(const Row& row, const ValueView& chosen, const ValueView& skip) = 0;
  virtual void SendSkips() = 0;
  // Returns whether the object is a row that has unanswered requests or proposes a skip value.
  virtual bool IsActive(std::string_view name) const = 0;
  // Returns whether no row is active.
  virtual bool idle() const = 0;

  // The undecided proposal of a row.
  struct Proposal {
    std::string_view value;     // The encoded value; empty if the row has no such proposal.
    Ballot previous_chosen_at;  // A ballot at which the entry before was chosen, or none.
    bool durable = false;       // Whether this replica's latest record is durable.
  };
  virtual Proposal ProposalOf(std::string_view name) const = 0;
  // Returns the encoded value for which the row has voted in a bundle, of this replica or of
  // another. The result is empty if that bundle is not at hand; the store has the value too.
  virtual std::string_view VoteOf(std::string_view name, const StoredRow& row) const = 0;

  // `object` has just taken the place of its row. Hands it the row's requests, and the answers that
  // other replicas have given to them.
  virtual void HandOver(Object& object) = 0;
  // Turns all rows with an undecided proposal or read into Objects.
  virtual void PromoteBundled() = 0;
  // Turns all rows with requests or undecided votes into Objects, and forgets all bundles. Call it
  // before the members change.
  virtual void PromoteAll() = 0;

 protected:
  ~RowPath() = default;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_PATH_H_
