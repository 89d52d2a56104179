#include <cstdint>
#include <string>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// Appends an optional count and a SEED. A real node adds the SEED to a client's command before it
// submits the command to a shard.
void AddChoice(const Occurrence&, RandomStream& random, Words& words) {
  if (random.Below(3) == 0) words.push_back(std::to_string(random.Below(3)));
  words.insert(words.end(), {"SEED", std::to_string(random.Below(1000))});
}

void AddMove(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(at.other_key);
  AddMember(at, random, words);
}

void AddSources(const Occurrence& at, RandomStream&, Words& words) {
  words.insert(words.end(), {at.key, at.other_key});
}

void AddCursor(const Occurrence&, RandomStream&, Words& words) { words.push_back("0"); }

}  // namespace

TypeForms SetForms() {
  static constexpr CommandForm kForms[] = {
      {"sadd", 30, AddMembers},
      {"srem", 10, AddMembers},
      {"spop", 10, AddChoice},
      {"smove", 5, AddMove},
      {"smembers", 15},
      {"scard", 5},
      {"sismember", 10, AddMember},
      {"smismember", 5, AddMembers},
      {"srandmember", 5, AddChoice},
      {"sscan", 3, AddCursor},
      {"sunionstore", 3, AddSources},
      {"sdiffstore", 2, AddSources},
      {"del", 2},
      {"sinterstore", 0, AddSources},
      {"sunion", 0, AddOtherKey},
      {"sinter", 0, AddOtherKey},
      {"sdiff", 0, AddOtherKey},
  };
  return {model::KeyType::kSet,
          [](const std::string& key) {
            return Words{"smembers", key};
          },
          kForms};
}

}  // namespace paxosstore::sim
