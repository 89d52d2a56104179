// The part of the load phase in which an expensive request competes with cheap ones.
#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/run/load/load_clients.h"
#include "sim/store/run/load/load_phase.h"

namespace paxosstore::sim {
namespace {

// All requests use one sorted set. The members of the expensive request have positive scores. A
// rival at another node keeps lowering the score of one further member.
class ExpensiveRequest {
 public:
  ExpensiveRequest(World& world, const LoadSpec& spec) : world_(world), spec_(spec) {}

  void Run() {
    if (spec_.expensive == Kind::kRemoval || spec_.expensive == Kind::kRead) {
      for (uint32_t first = 0; first < spec_.elements; first += kMembersEach) {
        AddMembers(first);
        expensive_.Drain();
      }
    }
    for (int i = 0; i < kRoundsAround; ++i) RunRound();
    const Instant began = world_.now();
    SendExpensive();
    while (expensive_.open() > 0) RunRound();
    const Duration took = world_.now() - began;
    // The other replicas apply the entry after its answer.
    for (int i = 0; i < kRoundsAround; ++i) RunRound();
    cheap_.Drain();
    world_.Remark(NodeId(), "the expensive request has taken " + ToString(took) +
                                "; the longest wait for a thread was " + ToString(longest_wait_));
    CheckEffects();
    world_.judge().tally(kShortWaitsName).Judged();
    if (longest_wait_ > kWaitAllowed * spec_.slowness) {
      world_.Abort(kShortWaitsName,
                   absl::StrCat(longest_waiter_, " has waited ", ToString(longest_wait_),
                                " at a slowness of ", spec_.slowness));
    }
  }

 private:
  using Kind = LoadSpec::Expensive;
  static constexpr char kSet[] = "load:set";
  static constexpr uint32_t kMembersEach = 100;
  static constexpr int kRoundsAround = 10, kProbesInRound = 4;
  static constexpr Duration kRoundLength = Milliseconds(20), kWaitAllowed = Milliseconds(50);

  void AddMembers(uint32_t first) {
    LoadClients::Words words = {"ZADD", kSet};
    for (uint32_t i = first + 1; i <= std::min(first + kMembersEach, spec_.elements); ++i)
      words.insert(words.end(), {std::to_string(i), absl::StrCat("m", i)});
    expensive_.Send(asked_, kSet, std::move(words));
  }

  void SendExpensive() {
    const auto send_script = [this](const char* script) {
      Expect(spec_.elements, {"EVAL", script, "1", kSet, std::to_string(spec_.elements)});
    };
    switch (spec_.expensive) {
      case Kind::kNone:
        return;
      case Kind::kRemoval:
        return Expect(spec_.elements, {"ZREMRANGEBYSCORE", kSet, "1", "+inf"});
      case Kind::kRead:
        return Expect(spec_.elements, {"ZRANGEBYSCORE", kSet, "1", "+inf"});
      case Kind::kScript:
        return send_script(
            "local n = 0 for i = 1, ARGV[1] do "
            "n = n + redis.call('ZADD', KEYS[1], i, 'm' .. i) end return n");
      case Kind::kLoop:
        return send_script(
            "for i = 1, ARGV[1] * 1000 do end "
            "return redis.call('ZADD', KEYS[1], 1, 'm1') * ARGV[1]");
      case Kind::kBatch:
        for (uint32_t first = 0; first < spec_.elements; first += kMembersEach) AddMembers(first);
    }
  }

  // Lets the rival write once, while all nodes read another object.
  void RunRound() {
    cheap_.Send(rival_, kSet, {"ZINCRBY", kSet, "-1", "rival"});
    ++rival_writes_;
    for (int i = 0; i < kProbesInRound; ++i) {
      cheap_.Send(NodeAt(probes_++), "load:other", {"GET", "load:other"});
      world_.RunUntil([this] { return NoteWait(), false; }, kRoundLength / kProbesInRound);
    }
  }

  void NoteWait() {
    const EventQueue& queue = world_.queue();
    if (queue.waited() <= longest_wait_) return;
    longest_wait_ = queue.waited();
    longest_waiter_ =
        absl::StrCat("event ", queue.dispatched(), " of ", queue.NameOf(queue.running()));
  }

  void CheckEffects() {
    const std::string score = std::to_string(-rival_writes_);
    Expect(1, {"ZCOUNT", kSet, score, score});
    const uint32_t members = spec_.expensive == Kind::kLoop ? 1 : spec_.elements;
    Expect(spec_.expensive == Kind::kRemoval ? 1 : 1 + members, {"ZCARD", kSet});
    expensive_.Drain();
  }

  // Sends a command whose reply must be the integer `count`, or have so many items.
  void Expect(int64_t count, const LoadClients::Words& words) {
    expensive_.Send(asked_, kSet, words, [this, count, name = words[0]](const model::Reply& reply) {
      const int64_t seen = reply.items.empty() ? reply.integer : std::ssize(reply.items);
      if (seen == count) return;
      world_.judge().Fail("exactly once", absl::StrCat(name, " of ", kSet, " counts ", seen,
                                                       " members instead of ", count));
    });
  }

  NodeId NodeAt(uint64_t index) const { return world_.nodes()[index % world_.nodes().size()]; }

  World& world_;
  const LoadSpec& spec_;
  LoadClients expensive_{world_}, cheap_{world_};
  RandomStream random_{SubSeed(world_.seed(), "expensive request"), nullptr};
  const NodeId asked_ = NodeAt(random_.Next());
  const NodeId rival_ = NodeAt(asked_.value() + random_.Below(world_.nodes().size() - 1));
  int64_t rival_writes_ = 0;
  uint64_t probes_ = 0;
  Duration longest_wait_;
  std::string longest_waiter_;
};

}  // namespace

void RunExpensiveRequest(World& world, const LoadSpec& spec) {
  ExpensiveRequest(world, spec).Run();
}

}  // namespace paxosstore::sim
