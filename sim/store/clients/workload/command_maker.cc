#include "sim/store/clients/workload/command_maker.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <span>
#include <utility>

#include "core/base/check.h"
#include "core/base/object_of_key.h"
#include "core/base/slots.h"
#include "sim/store/clients/workload/commands/edits.h"

namespace paxosstore::sim {
namespace {

// The Zipf weight of the first object. Weights are integers, so that every machine draws the same
// objects.
constexpr uint64_t kZipfOne = 1'000'000'000;
// From this value of Sizes::elements on, a request may repeat a command that adds one element.
constexpr uint32_t kLargeCollection = 256;
// The longest timeout of a blocking command in the grammar.
constexpr int64_t kDrawnWaitMsMax = 100;

bool IsTagged(const WorkloadSpec& spec, uint32_t object) {
  return object % 10 < spec.tagged_of_ten;
}

bool IsCounter(uint32_t object) { return object % 3 == 1; }

// Returns the type of the key at position `place`. Seven and ten are coprime, so the types
// alternate, and the first object is a hash if any object is.
model::KeyType TypeAt(const TypesOfTen& of_ten, uint32_t place) {
  uint32_t turn = place * 7 % 10;
  for (size_t type = 0; type < of_ten.size(); ++type) {
    if (turn < of_ten[type]) return static_cast<model::KeyType>(type);
    turn -= of_ten[type];
  }
  return model::KeyType::kString;
}

std::vector<uint32_t> WeightsOf(const std::vector<CommandWeight>& mix, model::KeyType type) {
  const bool named = std::ranges::any_of(mix, [type](const CommandWeight& one) {
    return HasForm(type, one.command) && !IsForAnyType(one.command);
  });
  std::vector<uint32_t> weights;
  for (const CommandForm* form : FormsFor(type)) {
    const auto found = std::ranges::find(mix, form->name, &CommandWeight::command);
    const uint32_t wanted = found == mix.end() ? 0 : found->weight;
    weights.push_back(named || form->weight == 0 ? wanted : form->weight);
  }
  return weights;
}

// Appends the smallest number that puts the name into `slot`. A slot is a CRC, which is linear, so
// the search only has to hash the digits.
std::string SearchNameInSlot(const std::string& name, uint32_t slot) {
  uint32_t number = 0;
  for (std::string padded = name + "-" + '\0';; padded += '\0') {
    const uint32_t wanted = slot ^ SlotOfObject(padded);
    const size_t length = padded.size() - name.size() - 1;
    for (std::string digits; (digits = std::to_string(number)).size() == length; ++number) {
      if (SlotOfObject(digits) == wanted) return name + "-" + digits;
    }
  }
}

// Caches the search, which takes thousands of steps and is the same for every client and run.
const std::string& NameInSlot(const std::string& name, uint32_t slot) {
  thread_local std::map<std::pair<std::string, uint32_t>, std::string> found;
  const auto [entry, is_new] = found.try_emplace({name, slot});
  if (is_new) entry->second = SearchNameInSlot(name, slot);
  return entry->second;
}

// Returns the command that reads the whole value of `key`.
model::Command WholeRead(model::KeyType type, const std::string& key) {
  static const std::array<Words, model::kKeyTypes> kReads = {
      Words{"get"},          {"hgetall"},  {"table.scan"},
      {"lrange", "0", "-1"}, {"smembers"}, {"zrange", "0", "-1", "withscores"},
      {"xrange", "-", "+"}};
  Words words = kReads[static_cast<size_t>(type)];
  words.insert(words.begin() + 1, key);
  return std::get<model::Command>(model::ParseCommand(std::move(words)));
}

// Returns true if a command line would reach the object of `at`, and would not block for long.
bool SuitsHistory(const Words& words, const Occurrence& at) {
  const std::variant<model::Command, model::Reply> parsed = model::ParseCommand(words);
  const auto* const command = std::get_if<model::Command>(&parsed);
  if (command == nullptr || command->WaitMs() == 0 || command->WaitMs() > kDrawnWaitMsMax)
    return false;
  return std::ranges::all_of(command->Keys(), [&at](std::string_view key) {
    return key == at.key || key == at.other_key;
  });
}

// Draws an index of `weights` with a probability proportional to its weight. REQUIRES: not all
// weights are 0.
size_t DrawWeighted(std::span<const uint32_t> weights, RandomStream& random) {
  const uint64_t sum = std::accumulate(weights.begin(), weights.end(), uint64_t{0});
  CHECK(sum > 0);
  uint64_t at = random.Below(sum);
  size_t place = 0;
  while (at >= weights[place]) at -= weights[place++];
  return place;
}

// Draws an edited command that a history can hold. A line that does not parse, for example because
// it names no key, can reach an object only through a script.
Words DrawEditedLine(const CommandForm& form, const Occurrence& at, RandomStream& random) {
  Words line = DrawEdited(form, at, random);
  if (SuitsHistory(line, at)) return line;
  const bool parses = std::holds_alternative<model::Command>(model::ParseCommand(line));
  // Scripts are slow, so none is used for a line that only has a wrong number of arguments.
  if (parses || line.size() < 3 || line[1] == at.key) return DrawCommand(form, at, random).words;
  Words call = DrawCommand(*FindForm("eval/call"), at, random).words;
  call.insert(call.end(), line.begin(), line.end());
  return call;
}

// Returns `weights` with about half of them set to 0, and a few raised.
std::vector<uint32_t> DrawSubset(std::vector<uint32_t> weights, RandomStream& random) {
  constexpr uint32_t kFactors[] = {0, 0, 0, 1, 1, 1, 1, 4};
  const size_t kept = DrawWeighted(weights, random);
  for (size_t i = 0; i < weights.size(); ++i) {
    if (i != kept) weights[i] *= kFactors[random.Below(std::size(kFactors))];
  }
  return weights;
}

}  // namespace

std::vector<std::string> ObjectNames(const WorkloadSpec& spec) {
  std::vector<std::string> names;
  for (uint32_t i = 0; i < spec.objects; ++i) {
    const std::string name =
        std::string(spec.name_prefix, 'p') + (IsTagged(spec, i) ? "t" : "k") + std::to_string(i);
    names.push_back(spec.slots == 0 ? name
                                    : NameInSlot(name, i % spec.slots * (kSlots / spec.slots)));
  }
  for (const std::string& key : spec.keys) {
    const std::string_view object = ObjectOfKey(key);
    if (std::ranges::count(names, object) == 0) names.emplace_back(object);
  }
  return names;
}

CommandMaker::CommandMaker(const WorkloadSpec* spec) : spec_(spec) {
  for (const std::string& name : ObjectNames(*spec)) {
    keys_.push_back(KeysOf(static_cast<uint32_t>(keys_.size()), name));
  }
  for (uint64_t i = 1; spec_->zipf && i <= spec_->objects; ++i) {
    zipf_sums_.push_back((zipf_sums_.empty() ? 0 : zipf_sums_.back()) + kZipfOne / i);
  }
  for (size_t type = 0; type < weights_.size(); ++type) {
    weights_[type] = WeightsOf(spec_->mix, static_cast<model::KeyType>(type));
  }
  if (spec_->of_ten == TypesOfTen{}) return;
  std::set<model::KeyType> types = TypesOfKeys();
  types.insert({model::KeyType::kString, model::KeyType::kHash});
  wrong_types_.assign(types.begin(), types.end());
}

uint32_t CommandMaker::DrawObject(RandomStream& random) const {
  if (random.Chance(spec_->hot)) return 0;
  if (!spec_->zipf) return static_cast<uint32_t>(random.Below(spec_->objects));
  const uint64_t at = random.Below(zipf_sums_.back());
  return static_cast<uint32_t>(std::upper_bound(zipf_sums_.begin(), zipf_sums_.end(), at) -
                               zipf_sums_.begin());
}

std::vector<CommandMaker::Key> CommandMaker::KeysOf(uint32_t object,
                                                    const std::string& name) const {
  if (object >= spec_->objects) {
    // The types of the user's keys are unknown. A GET of another type gets a checked error.
    std::vector<Key> named;
    for (const std::string& key : spec_->keys) {
      if (ObjectOfKey(key) == name) named.push_back({key, model::KeyType::kString});
    }
    return named;
  }
  const TypesOfTen& of_ten = spec_->of_ten;
  if (!IsTagged(*spec_, object)) return {{name, TypeAt(of_ten, object)}};
  // The keys alternate between two types, if there are as many.
  std::vector<Key> keys;
  const std::string prefix = "{" + name + "}" + std::string(spec_->sizes.name_bytes, '_');
  for (uint32_t i = 0; i < spec_->sizes.keys_per_tag; ++i) {
    keys.push_back({prefix + static_cast<char>('a' + i), TypeAt(of_ten, object + 5 * i)});
  }
  return keys;
}

std::set<model::KeyType> CommandMaker::TypesOfKeys() const {
  std::set<model::KeyType> types;
  for (const std::vector<Key>& keys : keys_) {
    for (const Key& key : keys) types.insert(key.type);
  }
  return types;
}

Occurrence CommandMaker::DrawOccurrence(uint32_t object, uint64_t unique,
                                        RandomStream& random) const {
  const std::vector<Key>& keys = keys_[object];
  const size_t chosen = keys.size() == 1 ? 0 : random.Below(keys.size());
  model::KeyType type = keys[chosen].type;
  // The other key is usually the next one of the same type, which may be the key itself.
  size_t other = (chosen + 1) % keys.size();
  if (keys[other].type != type && !random.Chance(spec_->wrong_type)) {
    while (keys[other].type != type) other = (other + 1) % keys.size();
  }
  if (!wrong_types_.empty() && random.Chance(spec_->wrong_type)) {
    const model::KeyType drawn = wrong_types_[random.Below(wrong_types_.size() - 1)];
    type = drawn == type ? wrong_types_.back() : drawn;
  }
  return {.key = keys[chosen].name,
          .other_key = keys[other].name,
          .unique = "v" + std::to_string(unique) + ";",
          .counter = IsCounter(object),
          .sizes = spec_->sizes,
          .type = type};
}

const CommandForm& CommandMaker::DrawFromMix(model::KeyType type, RandomStream& random) const {
  return *FormsFor(type)[DrawWeighted(weights_[static_cast<size_t>(type)], random)];
}

Words CommandMaker::DrawLine(const CommandForm& form, const Occurrence& at,
                             RandomStream& random) const {
  if (form.note == "prefix") {
    const CommandForm& inner = DrawFromMix(at.type, random);
    Words line = DrawLine(inner, at, random);
    if (inner.name.starts_with("eval")) return line;  // A script cannot run another script.
    const Words prefix = DrawCommand(form, at, random).words;
    line.insert(line.begin(), prefix.begin(), prefix.end());
    return line;
  }
  if (spec_->unusual_arguments.numerator > 0 && random.Chance(spec_->unusual_arguments)) {
    Words line = DrawUnusual(form, at, random);
    if (SuitsHistory(line, at)) return line;
  }
  return DrawCommand(form, at, random).words;
}

// Each transaction has its own subset of the mix, so that, for example, a list can grow without
// being trimmed. One in four mixes the types. It removes the keys before and afterwards,
// because a key of a wrong type would make most later commands fail.
std::vector<model::Command> CommandMaker::DrawLongTransaction(uint32_t object, uint64_t unique,
                                                              RandomStream& random) const {
  const auto draw_type = [&] { return static_cast<model::KeyType>(random.Below(weights_.size())); };
  std::vector<model::Command> commands;
  const auto add = [&](Words line) {
    commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(line))));
  };
  const bool mixes_types = random.Below(4) == 0;
  std::vector<Key> keys = keys_[object];
  const Key& main = keys[random.Below(keys.size())];
  Words removal = {"DEL"};
  for (Key& key : keys) {
    if (mixes_types && &key != &main) key.type = draw_type();
    removal.push_back(key.name);
  }
  if (mixes_types) add(removal);
  auto weights = weights_;
  for (std::vector<uint32_t>& of_type : weights) of_type = DrawSubset(of_type, random);
  for (uint64_t left = 2 + random.Below(spec_->transaction_length); left > 0; --left) {
    const Key& key = random.Below(2) == 0 ? main : keys[random.Below(keys.size())];
    size_t other = random.Below(keys.size());
    while (!mixes_types && keys[other].type != key.type) other = (other + 1) % keys.size();
    const Occurrence at{.key = key.name,
                        .other_key = keys[other].name,
                        .unique = "v" + std::to_string(unique) + "." + std::to_string(left) + ";",
                        .counter = mixes_types ? random.Below(2) == 0 : IsCounter(object),
                        .sizes = spec_->sizes,
                        .type = mixes_types && random.Below(6) == 0 ? draw_type() : key.type};
    const CommandForm& form =
        *FormsFor(at.type)[DrawWeighted(weights[static_cast<size_t>(at.type)], random)];
    const bool edits = !form.name.starts_with("eval") && random.Below(3) == 0;
    // The reply of PERSIST shows whether the command has kept the time to live.
    const bool checks_expiry = random.Below(12) == 0;
    const std::string& checked = random.Below(4) == 0 ? at.other_key : at.key;
    if (checks_expiry) add({"EXPIRE", checked, "1000"});
    for (int times = form.note == "grows" && random.Below(8) == 0 ? 12 : 1; times > 0; --times)
      add(edits ? DrawEditedLine(form, at, random) : DrawLine(form, at, random));
    if (checks_expiry) add({"PERSIST", checked});
  }
  if (mixes_types) add(removal);
  return commands;
}

std::vector<model::Command> CommandMaker::Draw(uint32_t object, uint64_t unique,
                                               RandomStream& random) const {
  if (spec_->transaction_length > 0 && IsTagged(*spec_, object))
    return DrawLongTransaction(object, unique, random);
  std::vector<model::Command> commands;
  const auto add = [&] {
    const Occurrence at = DrawOccurrence(object, unique, random);
    const CommandForm& form = DrawFromMix(at.type, random);
    const bool repeats =
        at.sizes.elements >= kLargeCollection && form.note == "grows" && random.Below(4) == 0;
    for (uint64_t left = repeats ? 1 + random.Below(at.sizes.elements / 16) : 1; left > 0; --left)
      commands.push_back(std::get<model::Command>(model::ParseCommand(DrawLine(form, at, random))));
  };
  add();
  if (IsTagged(*spec_, object) && random.Below(2) == 0) add();
  return commands;
}

std::vector<model::Command> CommandMaker::MakeRead(uint32_t object) const {
  std::vector<model::Command> commands;
  for (const Key& key : keys_[object]) {
    commands.push_back(WholeRead(key.type, key.name));
  }
  return commands;
}

}  // namespace paxosstore::sim
