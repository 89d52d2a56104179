// A forwarder whose replicas the test plays.
#ifndef PAXOSSTORE_TESTS_CORE_FORWARD_FORWARDER_FIXTURE_H_
#define PAXOSSTORE_TESTS_CORE_FORWARD_FORWARDER_FIXTURE_H_

#include <gtest/gtest.h>
#include <paxsim/decisions.h>
#include <paxsim/determinism_hash.h>
#include <paxsim/event_queue.h>
#include <paxsim/sim_executor.h>
#include <paxsim/sim_random.h>

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "core/forward/forwarder.h"
#include "core/model/command_table.h"
#include "sim/store/library.h"

namespace paxosstore {

class PlayedNetwork : public Network {
 public:
  void Send(NodeId to, Frame frame) override {
    const auto& message = static_cast<const Message&>(*frame);
    if (const auto* query = std::get_if<ForwardQuery>(&message.body)) {
      const bool is_for_session = query->fetch.has_value() && query->ticket.has_value();
      (is_for_session                ? greeted
       : query->round == kProbeRound ? probed
                                     : asked)
          .push_back({to, *query});
    }
    if (const auto* query = std::get_if<ListQuery>(&message.body)) listed.push_back({to, *query});
  }
  bool Connected(NodeId to) const override { return !unconnected.contains(to); }
  uint64_t Underway(NodeId) const override { return underway; }
  void SetHandler(Handler handler) override { handler_ = std::move(handler); }
  void SetBreakHandler(BreakHandler handler) override { on_break_ = std::move(handler); }
  void Break(NodeId node) {
    unconnected.insert(node);
    on_break_(node);
  }
  void Answer(const std::pair<NodeId, ForwardQuery>& question, Result result, bool at_work = false,
              std::optional<ForwardReply::Piece> piece = {}) {
    handler_(question.first,
             std::make_shared<const Message>(ForwardReply{question.second.round, std::move(result),
                                                          at_work, std::move(piece)}));
  }

  // The replica has another session than the question names.
  void Issue(const std::pair<NodeId, ForwardQuery>& question, Outcome outcome,
             ForwardQuery::Ticket ticket) {
    ForwardReply reply{question.second.round, {outcome, {}, {}, "new"}};
    reply.ticket = ticket;
    handler_(question.first, std::make_shared<const Message>(std::move(reply)));
  }

  void Answer(NodeId from, const ListReply& reply) {
    handler_(from, std::make_shared<const Message>(reply));
  }

  std::deque<std::pair<NodeId, ForwardQuery>> asked, probed, greeted;
  std::deque<std::pair<NodeId, ListQuery>> listed;
  std::set<NodeId> unconnected;
  uint64_t underway = 0;

 private:
  Handler handler_;
  BreakHandler on_break_;
};

// At node 5, which does not hold "k". It lies in the zone of the second replica.
class ForwarderTest : public testing::Test {
 protected:
  using Question = std::pair<NodeId, ForwardQuery>;

  ForwarderTest() {
    for (const uint32_t id : {1, 2, 3, 5})
      route_.zones[NodeId(id)] = std::to_string(id % Placement::kZones);
    Start();
  }

  // Also again, as after a crash.
  void Start() {
    forwarder_.emplace(Forwarder::Context{&route_, &clock_, &executor_, &network_, &random_},
                       Seconds(3));
  }

  static model::Command Parsed(std::vector<std::string> argv) {
    return std::get<model::Command>(model::ParseCommand(std::move(argv)));
  }
  void Ask(std::vector<std::string> argv, RequestId id = {}, uint64_t waiter = 0) {
    answer_.reset();
    forwarder_->Submit({"k", {Parsed(std::move(argv))}, id, waiter},
                       [this](Result result) { answer_ = std::move(result); });
  }
  // What has been asked since the last call.
  Question Next() {
    EXPECT_FALSE(network_.asked.empty());
    Question question = std::move(network_.asked.front());
    network_.asked.pop_front();
    return question;
  }
  void Run(Duration time) { queue_.RunUntil(queue_.now() + time); }

  static Result Done(uint64_t version) {
    return {Outcome::kOk, {model::Reply::Ok()}, EntryId(version), {}};
  }
  static Result Refused() { return {Outcome::kRefused, {}, {}, "busy"}; }

  sim::DeterminismHash hash_;
  sim::EventQueue queue_{&hash_};
  sim::Decisions decisions_{1, &hash_};
  const sim::ActorId actor_ = queue_.AddActor("forwarder");
  sim::SimClock clock_{&queue_};
  sim::SimExecutor executor_{&queue_, actor_, &clock_};
  sim::SimRandom random_{&decisions_, &queue_, actor_};
  PlayedNetwork network_;
  const Placement placement_{Placement::Nodes{NodeId(1), NodeId(2), NodeId(3)}, /*shards=*/1};
  Route route_{NodeId(5), placement_.ShardOfObject("k"), &placement_};
  std::optional<Forwarder> forwarder_;
  std::optional<Result> answer_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_FORWARD_FORWARDER_FIXTURE_H_
