// Node 1 with the parts that serve clients. Nodes 2 and 3 are only the protocol of their objects:
// they hear and answer when the test says so.
#ifndef PAXOSSTORE_TESTS_CORE_REPLICA_REQUESTS_SERVING_REPLICA_H_
#define PAXOSSTORE_TESTS_CORE_REPLICA_REQUESTS_SERVING_REPLICA_H_

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/elements/object_elements.h"
#include "core/replica/requests/requests.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {

// Another replica, whose disk needs no time.
class OtherReplica {
 public:
  using Sent = std::vector<std::pair<NodeId, Message>>;

  OtherReplica(NodeId self, const Placement* placement);
  // What it sends because of the message.
  Sent Receive(NodeId from, const Message& message);

 private:
  ObjectProtocol& Of(const std::string& object);
  void CarryOut(const std::string& object, ProtocolStep step, Sent* sent);

  const Placement* placement_;
  Group group_;
  const ObjectProtocol::Pace pace_{Seconds(1), Seconds(1)};
  std::map<std::string, ObjectProtocol> objects_;
};

class ServingReplica : public LoneReplica {
 public:
  explicit ServingReplica(const ShardOptions& options = {});

  // Submits a command like "SET k v". The result is its answer, which is empty until it comes:
  // "OK", or "refused".
  const std::string& Ask(const std::string& command, RequestId id = {});
  // Delivers all messages, also those that follow from them. Without it the others are silent.
  void Exchange();
  // Only what it has sent so far, and the answers. False if that is nothing.
  bool DeliverSent();
  const std::string& AskAndExchange(const std::string& command, RequestId id = {});
  // Another replica got this value of the key chosen, at this entry. `before`: the newest entry of
  // this replica before that.
  void ChooseElsewhere(const std::string& key, uint64_t entry, const std::string& value,
                       ProposalId before = {});

  void OnTurnEnd() override {
    objects.EndTurn();
    requests.queue.HandOutResults();
  }
  void OnFailure() override { requests.RefuseAll("the store has failed"); }

  ObjectElements elements{&core, &members, &objects};
  Requests requests{&core, &members, &objects, &elements.copier, /*recover=*/[](Object&) {}};

 private:
  void Deliver(NodeId from, NodeId to, const Message& message);

  std::map<NodeId, OtherReplica> others_;
  std::deque<std::string> answers_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_REPLICA_REQUESTS_SERVING_REPLICA_H_
