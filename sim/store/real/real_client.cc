#include "sim/store/real/real_client.h"

#include <utility>

#include "sim/store/real/outcome.h"
#include "sim/store/real/words.h"

namespace paxosstore::paxsim::real {
namespace {

using sim::Fate;

}  // namespace

RealClient::RealClient(const ClientContext& context, uint32_t number)
    : context_(context),
      draws_(context.decisions, context.spec, sim::ActorId(context.first_actor + number - 1),
             static_cast<uint32_t>(context.nodes.size())) {
  for (const Address& node : context_.nodes) connections_.push_back(MakeConnection(node));
  TakeNewName();
}

void RealClient::TakeNewName() {
  name_ = context_.history->NewName();
  sequence_ = drawn_ = 0;
}

void RealClient::Run() {
  while (context_.stop->Sleep(draws_.Think(operations_ + 1))) {
    ++operations_;
    sim::RandomStream random = draws_.At(sim::purposes::kCommand, operations_, 0);
    const uint32_t object = context_.commands->DrawObject(random);
    const uint64_t unique = name_.value() * 100'000 + ++drawn_;
    const NodeId node = draws_.FirstNode(operations_, last_good_);
    for (const model::Command& command : context_.commands->Draw(object, unique, random)) {
      Do(object, command, node);
    }
  }
}

Fate RealClient::Try(const model::Command& command, NodeId node, model::Reply* reply) {
  ++counters_.attempts;
  Answer answer =
      connections_[node.value() - 1]->Ask(WordsOf(command), context_.spec->attempt_timeout);
  if (answer.kind == Answer::Kind::kNotSent) return Fate::kNotDone;
  if (answer.kind == Answer::Kind::kLost) return Fate::kUnknown;
  *reply = std::move(answer.reply);
  return FateOf(*reply);
}

void RealClient::Do(uint32_t object, const model::Command& command, NodeId node) {
  const SharedHistory::Handle handle = context_.history->Start(object, name_, ++sequence_, command);
  if (!waiting_) wait_ = {context_.history->clock().now(), {}, node};
  waiting_ = true;
  Fate all = Fate::kNotDone;
  for (uint32_t attempts = 1;; ++attempts) {
    model::Reply reply;
    const Fate fate = Try(command, node, &reply);
    if (fate == Fate::kOk) return OnOk(handle, std::move(reply), node, attempts);
    if (fate == Fate::kUnknown) all = fate;
    if (fate == Fate::kUnknown && (command.MayWrite() || draws_.Abandons(operations_, attempts))) {
      break;
    }
    if (attempts >= context_.spec->attempts_max) break;
    if (!context_.stop->Sleep(draws_.RetryPause(operations_, attempts))) break;
    node = draws_.OtherNode(operations_, attempts, node);
  }
  context_.history->EndWithout(handle, all);
  ++(all == Fate::kUnknown ? counters_.unknown : counters_.not_done);
  // Like the simulated client, take a new id so that the next request is not confused with this
  // one.
  if (all == Fate::kUnknown) TakeNewName();
}

void RealClient::OnOk(SharedHistory::Handle handle, model::Reply reply, NodeId node,
                      uint32_t attempts) {
  context_.history->EndOk(handle, std::move(reply));
  ++counters_.ok;
  if (attempts > 1) ++counters_.retries_answered;
  last_good_ = node;
  wait_.to = context_.history->clock().now();
  waits_.push_back(wait_);
  waiting_ = false;
}

}  // namespace paxosstore::paxsim::real
