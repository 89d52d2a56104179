#include "tests/core/replica/protocol/small_world_script.h"

#include <deque>
#include <map>
#include <stdexcept>
#include <vector>

#include "sim/store/explore/small_replica.h"
#include "tests/core/paxoslog/golden_script.h"
#include "tests/core/paxoslog/show.h"

namespace paxosstore {
namespace {

using sim::SmallReplica;
using Words = std::vector<std::string>;

std::string InWords(const Message& message) {
  const auto* paxos = std::get_if<PaxosMessage>(&message.body);
  return paxos == nullptr ? ToString(message) : Show(*paxos);
}

std::string InWords(const sim::Report& report) {
  if (const auto* sent = std::get_if<sim::SendReport>(&report)) {
    return ToString(sent->from) + " -> " + ToString(sent->to) + "  " + InWords(sent->message);
  }
  if (const auto* state = std::get_if<sim::StateReport>(&report)) {
    return ToString(state->node) + " writes entry " + ToString(state->entry) + ": " +
           Show(state->state);
  }
  if (const auto* durable = std::get_if<sim::DurableReport>(&report)) {
    return ToString(durable->node) + " synced " + Show(durable->record);
  }
  if (const auto* chosen = std::get_if<sim::ChosenReport>(&report)) {
    return ToString(chosen->node) + " knows entry " + ToString(chosen->entry) + " is chosen";
  }
  if (const auto* answer = std::get_if<sim::AnswerReport>(&report)) {
    return ToString(answer->node) + " answers its client: version " + ToString(answer->version);
  }
  const auto& recovered = std::get<sim::RecoveredReport>(report);
  return ToString(recovered.node) + " starts, its disk holds version " +
         ToString(recovered.state.chosen) + ", " + Show(recovered.state.pending) +
         (recovered.state.recovering ? ", and may have forgotten votes" : "");
}

class World {
 public:
  Words Run(const Words& words) {
    output_.clear();
    try {
      Dispatch(words);
    } catch (const std::exception& error) {
      output_.push_back(std::string("error: ") + error.what());
    }
    return output_;
  }

 private:
  void Dispatch(const Words& words) {
    const std::string& verb = words.at(0);
    if (verb == "world") return Begin(words);
    if (replicas_.empty()) throw std::runtime_error("begin with: world");
    if (verb == "settle") return Settle();
    const std::string& who = words.at(1);
    if (verb == "hear") return Hear(who, words.size() > 2);
    const size_t at = Number(who) - 1;
    SmallReplica& replica = replicas_.at(at);
    const size_t extra = words.size() > 2 ? Number(words[2]) : 0;
    SmallReplica::Output out;
    if (verb == "ask") {
      replica.Ask(&out);
    } else if (verb == "sync") {
      Require(replica.unsynced() > 0, "nothing is to be synced");
      replica.Sync(&out);
    } else if (verb == "alarm") {
      Require(replica.MayTimeOut(), "it waits for nothing");
      replica.TimeOut(&out);
    } else if (verb == "crash") {
      replica.Crash(extra, &out);
    } else if (verb == "lose") {
      replica.LoseDisk(&out);
    } else if (verb == "aside") {
      replica.PutAside(extra - 1, replicas_.at(extra - 1).generation());
    } else if (verb == "recover") {
      replica.Recover(&out);
    } else {
      throw std::runtime_error("unknown command: " + verb);
    }
    Take(std::move(out));
  }

  static size_t Number(const std::string& word) { return std::stoul(word); }
  static void Require(bool good, const char* what) {
    if (!good) throw std::runtime_error(what);
  }

  void Begin(const Words& words) {
    limits_ = {.writers = 0, .writes = 9, .entries = 9};
    for (size_t i = 1; i + 1 < words.size(); i += 2) {
      (words[i] == "writers" ? limits_.writers : limits_.readers) =
          static_cast<uint32_t>(Number(words[i + 1]));
    }
    replicas_.clear();
    for (ReplicaIndex i = 0; i < limits_.replicas; ++i) replicas_.emplace_back(&limits_, i);
  }

  void Take(SmallReplica::Output out) {
    for (const SmallReplica::Told& told : out.told) {
      const auto* report = std::get_if<sim::Report>(&told);
      output_.push_back(report == nullptr ? "nobody believes any more what it said before"
                                          : InWords(*report));
    }
    for (sim::SentMessage& sent : out.sent) under_way_.push_back(std::move(sent));
  }

  void Deliver(const sim::SentMessage& sent) {
    if (sent.generation != replicas_[sent.to].heard_as(sent.from)) {
      return output_.push_back(std::to_string(sent.to + 1) + " does not listen to what " +
                               std::to_string(sent.from + 1) + " was before it lost its disk");
    }
    output_.push_back(std::to_string(sent.to + 1) + " hears " + std::to_string(sent.from + 1));
    SmallReplica::Output out;
    replicas_[sent.to].Receive(sent, &out);
    Take(std::move(out));
  }

  void Hear(const std::string& link, bool again) {
    const size_t from = Number(link) - 1, to = Number(link.substr(link.find("->") + 2)) - 1;
    if (again) return Deliver(heard_.at({from, to}));
    for (auto sent = under_way_.begin(); sent != under_way_.end(); ++sent) {
      if (sent->from != from || sent->to != to) continue;
      const sim::SentMessage message = std::move(*sent);
      under_way_.erase(sent);
      heard_.insert_or_assign({from, to}, message);
      return Deliver(message);
    }
    throw std::runtime_error("nothing is under way there");
  }

  void Settle() {
    for (bool more = true; more;) {
      more = false;
      for (SmallReplica& replica : replicas_) {
        for (; replica.unsynced() > 0; more = true) {
          SmallReplica::Output out;
          replica.Sync(&out);
          Take(std::move(out));
        }
      }
      if (under_way_.empty()) continue;
      const sim::SentMessage next = std::move(under_way_.front());
      under_way_.pop_front();
      Deliver(next);
      more = true;
    }
  }

  sim::SmallWorldLimits limits_;
  std::vector<SmallReplica> replicas_;
  std::deque<sim::SentMessage> under_way_;
  std::map<std::pair<size_t, size_t>, sim::SentMessage> heard_;
  Words output_;
};

}  // namespace

std::string RunSmallWorldScript(const std::string& script) {
  World world;
  return RunGoldenScript(script, [&](const Words& words) { return world.Run(words); });
}

}  // namespace paxosstore
