// A swarm draws how many clients there are and how they behave.

#include <set>
#include <string>
#include <string_view>

#include "core/model/limits.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

// Returns a chance of zero for all but one in `seeds` seeds. Otherwise returns `most`, or a half or
// a quarter of it.
Ratio DrawOptionalChance(RandomStream& random, uint64_t seeds, Ratio most) {
  if (random.Below(seeds) != 0) return {};
  return {most.numerator, most.denominator << random.Below(3)};
}

void DrawObjects(RandomStream& random, WorkloadSpec* workload) {
  const bool has_many = random.Below(8) == 0;
  workload->objects =
      static_cast<uint32_t>(has_many ? 16 + random.Below(48) : 1 + random.Below(12));
  workload->hot = {random.Below(has_many ? 2 : 4), 4};
  workload->tagged_of_ten = static_cast<uint32_t>(random.Below(6));
  // The lengths lie around the size of a machine word, the limit of a short string, and the largest
  // length that fits in one byte.
  if (random.Below(4) == 0) {
    workload->name_prefix = static_cast<uint32_t>((8 << random.Below(6)) - random.Below(4));
  }
  // Many objects come and go if they are flushed now and then.
  workload->use.listings = DrawOptionalChance(random, has_many ? 1 : 3, {1, 16});
  workload->use.flushes = DrawOptionalChance(random, 2, {1, 2});
}

}  // namespace

void DrawClients(RandomStream& random, Scenario* scenario) {
  WorkloadSpec* workload = &scenario->workload;
  workload->clients = static_cast<uint32_t>(1 + random.Below(8));
  workload->sticky = {random.Below(5), 4};
  workload->think = Milliseconds(int64_t{2} << random.Below(6));
  DrawObjects(random, workload);

  workload->once = random.Below(2) == 0;
  workload->nameless = DrawOptionalChance(random, 2, {9, 10});
  workload->patient = random.Below(4) == 0;
  workload->use.transactions = DrawOptionalChance(random, 3, {1, 1});
  workload->use.pipelines = DrawOptionalChance(random, 3, {1, 2});
  workload->use.long_waits = DrawOptionalChance(random, 2, {1, 2});
  workload->use.future_tokens = DrawOptionalChance(random, 6, {1, 16});

  if (random.Below(3) == 0) workload->loss = {random.Below(10), 100};
  workload->links.bad = DrawOptionalChance(random, 3, {1, 4});
  workload->links.duplicate = DrawOptionalChance(random, 3, {1, 2});
}

// A swarm draws the data types of the keys, the mix of commands, and the sizes of what they store.

namespace {

// One seed in five has only strings. The others have few types, so that each type gets enough
// commands to reach its rarer states.
void DrawTypes(RandomStream& random, WorkloadSpec* workload) {
  workload->of_ten = {};
  if (random.Below(5) == 0) return;
  const uint64_t types = 1 + random.Below(3);
  const uint64_t keys = random.Below(2) == 0 ? 10 : 6;
  for (uint64_t i = 0; i < types; ++i) {
    workload->of_ten[1 + random.Below(model::kKeyTypes - 1)] +=
        static_cast<uint32_t>((keys + i) / types);
  }
  workload->wrong_type = {random.Below(2) == 0 ? 0 : 1 + random.Below(4), 100};
}

class MixDraws {
 public:
  MixDraws(RandomStream* random, std::vector<CommandWeight>* mix)
      : random_(random), mix_(mix), share_{1 + random->Below(3), 4} {}

  // Adds the command form `name` to the mix, or replaces its weight.
  void Add(const std::string& name, uint32_t weight) {
    Remove(name);
    mix_->push_back({name, weight});
  }
  void Remove(const std::string& name) {
    std::erase_if(*mix_, [&](const CommandWeight& one) { return one.command == name; });
  }
  void RemoveAll(std::string_view section) {
    for (const CommandForm& form : FormsOf(section)) Remove(form.name);
  }
  // Adds the main reads and writes, and some of the other forms. Those that a scenario sends only
  // on request get `rare_weight`.
  void AddSome(std::string_view section, uint32_t rare_weight) {
    constexpr uint32_t kMainWeight = 15;
    for (const CommandForm& form : FormsOf(section)) {
      if (form.weight < kMainWeight && !random_->Chance(share_)) continue;
      Add(form.name, form.weight == 0 ? rare_weight : form.weight);
    }
  }

 private:
  RandomStream* const random_;
  std::vector<CommandWeight>* const mix_;
  const Ratio share_;
};

// Half of the seeds have keys that expire. In some of them the strings are locks.
void DrawExpiry(RandomStream& random, bool has_strings, MixDraws& mix, Sizes* sizes) {
  if (random.Below(2) != 0) return;
  sizes->time_to_live = Milliseconds(int64_t{16} << random.Below(9));
  mix.AddSome("any type: expiry", 2);
  mix.Add("pexpire", 4);
  if (!has_strings) return;
  if (random.Below(3) != 0) return mix.AddSome("strings: expiry", 10);
  mix.RemoveAll("strings");
  mix.AddSome("strings: locks", 10);
  mix.Add("set/lock", 40);
  mix.Add("get", 20);
}

// If a guest adds a stream entry for a request that has no id and gets no answer, the checker
// cannot know which entry id was derived from the clock.
void DrawStreamMix(RandomStream& random, bool all_named, MixDraws& mix) {
  mix.Remove("xadd/clock");
  if (all_named && random.Below(2) == 0) {
    mix.Remove("xadd");
    mix.Add("xadd/clock", 40);
  }
  if (random.Below(3) == 0) return;
  mix.AddSome("streams: groups", 8);
  for (const char* name : {"xgroup", "xreadgroup", "xack", "xpending"}) mix.Add(name, 12);
}

void DrawEqualScores(MixDraws& mix) {
  mix.RemoveAll("sorted sets");
  mix.AddSome("sorted sets: equal scores", 8);
  mix.Add("zadd/equal", 40);
  for (const char* name : {"zrem", "zpopmin", "zrange", "zrank"}) mix.Add(name, 8);
}

void DrawMix(RandomStream& random, bool has_size_limit, WorkloadSpec* workload) {
  const std::set<model::KeyType> types = CommandMaker(workload).TypesOfKeys();
  workload->mix.clear();
  MixDraws mix(&random, &workload->mix);
  for (const model::KeyType type : types) mix.AddSome(SectionOf(type), 3);
  if (has_size_limit && types.contains(model::KeyType::kString)) mix.Add("append", 60);
  if (types.contains(model::KeyType::kSortedSet) && random.Below(5) == 0) DrawEqualScores(mix);
  if (types.contains(model::KeyType::kStream))
    DrawStreamMix(random, workload->nameless.numerator == 0, mix);
  if (random.Below(2) == 0) mix.AddSome("any type", 2);
  const uint64_t scripts = random.Below(8);
  if (scripts == 0) mix.Add("eval/call", 20);
  if (scripts == 1) {
    for (const CommandForm& form : FormsOf("any type: scripts")) mix.Add(form.name, 4);
  }
  DrawExpiry(random, types.contains(model::KeyType::kString), mix, &workload->sizes);
  // Without DEL, a key would keep a wrong type for the rest of the run.
  mix.Add("del", 1u << random.Below(3));
}

// A seed has large values or large collections, but not both: its objects have to stay small
// enough to be copied soon, also at the lowest rate that the swarm draws.
void DrawSizes(RandomStream& random, Scenario* scenario) {
  Sizes& sizes = scenario->workload.sizes;
  if (random.Below(3) == 0) sizes.keys_per_tag = static_cast<uint32_t>(3 + random.Below(4));
  const uint64_t kind = random.Below(8);
  // The lengths lie around the sizes of a word, of a short string and of a one-byte length.
  if (random.Below(3) == 0) {
    sizes.name_bytes =
        static_cast<uint32_t>((8 << random.Below(kind < 3 ? 3 : 6)) - random.Below(4));
  }
  if (kind < 2) {
    // Sorted sets get a rank index from about 32 members on, and sets pick by position above 128.
    sizes.elements = 24u << random.Below(4);
  } else if (kind == 2) {
    scenario->world.shard->object_bytes_max = 4096;
    sizes.value_bytes = 4500;
  } else if (kind < 5) {
    sizes.value_bytes = 64u << random.Below(8);
  }
}

}  // namespace

void DrawCommands(RandomStream& random, Scenario* scenario) {
  DrawTypes(random, &scenario->workload);
  DrawSizes(random, scenario);
  DrawMix(random, scenario->world.shard->object_bytes_max < model::kObjectBytesMax,
          &scenario->workload);
  scenario->workload.unusual_arguments = DrawOptionalChance(random, 2, {1, 3});
  scenario->workload.final_reads = true;
}

}  // namespace paxosstore::sim
