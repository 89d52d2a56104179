#include <string>

#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim {
namespace {

void AddText(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(at.counter ? std::to_string(random.Below(100)) : DrawValue(at, random));
}

void AddAmount(const Occurrence&, RandomStream& random, Words& words) {
  words.push_back(std::to_string(1 + random.Below(9)));
}

void AddTail(const Occurrence& at, RandomStream& random, Words& words) {
  // Few appended values are large, because the string keeps all of them.
  words.push_back(random.Below(4) == 0 ? DrawValue(at, random) : at.unique);
}

void AddConditionalText(const Occurrence& at, RandomStream& random, Words& words) {
  AddText(at, random, words);
  if (random.Below(3) != 0) words.push_back(random.Below(2) == 0 ? "NX" : "XX");
  if (random.Below(2) == 0) words.push_back("GET");
}

void AddTwoTexts(const Occurrence& at, RandomStream& random, Words& words) {
  AddText(at, random, words);
  words.push_back(at.other_key);
  AddText(at, random, words);
}

void AddPatch(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {std::to_string(random.Below(12)), at.unique});
}

void AddOffsets(const Occurrence&, RandomStream& random, Words& words) {
  words.insert(words.end(), {std::to_string(random.Below(6)), std::to_string(random.Below(20))});
}

template <const std::string_view& kScript>
void AddScript(const Occurrence& at, RandomStream&, Words& words) {
  words.insert(words.end(), {std::string(kScript), "1", at.key, at.unique});
}

void AddBitOffset(const Occurrence&, RandomStream& random, Words& words) {
  words.push_back(std::to_string(random.Below(100)));
}

void AddBit(const Occurrence& at, RandomStream& random, Words& words) {
  AddBitOffset(at, random, words);
  words.push_back(std::to_string(random.Below(2)));
}

}  // namespace

TypeForms StringForms() {
  static constexpr CommandForm kForms[] = {
      {"get", 30},
      {"set", 15, AddText},
      {"setnx", 5, AddText},
      {"getset", 5, AddText},
      {"getdel", 5},
      {"del", 5},
      {"exists", 5},
      {"incrby", 15, AddAmount},
      {"append", 10, AddTail},
      {"strlen", 5},
      {"set", 0, AddConditionalText, "if"},
      {"mget", 0, AddOtherKey},
      {"mset", 0, AddTwoTexts},
      {"msetnx", 0, AddTwoTexts},
      {"incr"},
      {"decrby", 0, AddAmount},
      {"setrange", 0, AddPatch},
      {"getrange", 0, AddOffsets},
      {"eval", 0, AddScript<reference::kAppendScript>, "", /*places_key=*/true},
      {"eval", 0, AddScript<reference::kSetAndFailScript>, "fails", /*places_key=*/true},
      {"getbit", 0, AddBitOffset},
      {"setbit", 0, AddBit},
      {"bitcount"},
  };
  return {model::KeyType::kString,
          [](const std::string& key) {
            return Words{"get", key};
          },
          kForms};
}

}  // namespace paxosstore::sim
