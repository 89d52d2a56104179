#include <string>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {
namespace {

// Returns an id that a young stream may have.
std::string DrawEntryId(RandomStream& random) { return "1-" + std::to_string(random.Below(30)); }

// The id `1-*` leaves only the sequence number to the store, and `*` also the time.
template <bool kByClock>
void AddNewEntry(const Occurrence& at, RandomStream& random, Words& words) {
  if (random.Below(2) == 0) {
    words.insert(words.end(), {"MAXLEN", std::to_string(at.sizes.elements * 5 / 8)});
  }
  words.insert(words.end(),
               {kByClock ? "*" : "1-*", ElementName(at, 'f', 0), DrawValue(at, random)});
}

void AddWhole(const Occurrence&, RandomStream& random, Words& words) {
  words.insert(words.end(), {"-", "+"});
  if (random.Below(2) == 0) words.insert(words.end(), {"COUNT", "3"});
}

void AddBackwards(const Occurrence&, RandomStream& random, Words& words) {
  words.insert(words.end(), {random.Below(2) == 0 ? "+" : DrawEntryId(random), "-", "COUNT", "3"});
}

void AddTrimming(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(),
               {"MAXLEN", std::to_string(random.Below(at.sizes.elements * 5 / 8 + 1))});
}

void AddEntryIds(const Occurrence&, RandomStream& random, Words& words) {
  for (int i = 0; i < 3; ++i) words.push_back(DrawEntryId(random));
}

void AddReadAfter(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {"COUNT", "2"});
  if (random.Below(3) == 0) words.insert(words.end(), {"BLOCK", "30"});
  words.insert(words.end(), {"STREAMS", at.key, DrawEntryId(random)});
}

// Two consumers share one group.
std::string DrawConsumer(RandomStream& random) { return random.Below(2) == 0 ? "ann" : "bob"; }

void AddNewGroup(const Occurrence& at, RandomStream&, Words& words) {
  words.insert(words.end(), {"CREATE", at.key, "g", "0", "MKSTREAM"});
}

void AddDelivery(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {"GROUP", "g", DrawConsumer(random), "COUNT", "2"});
  if (random.Below(3) == 0) words.insert(words.end(), {"BLOCK", "30"});
  words.insert(words.end(), {"STREAMS", at.key, ">"});
}

// Reads the entries that were delivered to a consumer and not acknowledged.
void AddReview(const Occurrence& at, RandomStream& random, Words& words) {
  words.insert(words.end(), {"GROUP", "g", DrawConsumer(random), "STREAMS", at.key, "0"});
}

void AddReceipt(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back("g");
  AddEntryIds(at, random, words);
}

void AddGroup(const Occurrence&, RandomStream&, Words& words) { words.push_back("g"); }

}  // namespace

TypeForms StreamForms() {
  static constexpr CommandForm kForms[] = {
      {"xadd", 40, AddNewEntry<false>},
      {"xlen", 10},
      {"xrange", 25, AddWhole},
      {"xtrim", 5, AddTrimming},
      {"del", 2},
      {"xadd", 0, AddNewEntry<true>, "clock"},
      {"xrevrange", 0, AddBackwards},
      {"xdel", 0, AddEntryIds},
      {"xread", 0, AddReadAfter, "", /*places_key=*/true},
      {"xgroup", 0, AddNewGroup, "", /*places_key=*/true},
      {"xreadgroup", 0, AddDelivery, "", /*places_key=*/true},
      {"xreadgroup", 0, AddReview, "again", /*places_key=*/true},
      {"xack", 0, AddReceipt},
      {"xpending", 0, AddGroup},
  };
  return {model::KeyType::kStream,
          [](const std::string& key) {
            return Words{"xrange", key, "-", "+"};
          },
          kForms};
}

}  // namespace paxosstore::sim
