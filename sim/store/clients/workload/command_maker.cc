#include "sim/store/clients/workload/command_maker.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <span>
#include <utility>

#include "core/base/check.h"
#include "core/base/object_of_key.h"
#include "core/base/slots.h"

namespace paxosstore::sim {
namespace {

// The Zipf weight of the first object. Weights are integers, so that every machine draws the same
// objects.
constexpr uint64_t kZipfOne = 1'000'000'000;
constexpr size_t kUsualWords = 3;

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

// Returns the type of the next command, which occasionally differs from the type of the key.
model::KeyType DrawType(const WorkloadSpec& spec, model::KeyType of_key, RandomStream& random) {
  if (spec.of_ten == TypesOfTen{} || !random.Chance(spec.wrong_type)) return of_key;
  return of_key == model::KeyType::kString ? model::KeyType::kHash : model::KeyType::kString;
}

// Returns true if the mix names a command of this type. Commands for keys of any type do not count.
bool Names(const std::vector<CommandWeight>& mix, const TypeForms& forms) {
  return std::ranges::any_of(mix, [&](const CommandWeight& named) {
    return !IsForAnyType(named.command) && HasForm(forms.commands, named.command);
  });
}

std::vector<uint32_t> WeightsOf(const std::vector<CommandWeight>& mix, const TypeForms& forms) {
  const bool named = Names(mix, forms);
  std::vector<uint32_t> weights;
  for (const CommandForm& form : forms.commands) {
    const auto found = std::ranges::find(mix, NameOf(form), &CommandWeight::command);
    const uint32_t wanted = found == mix.end() ? 0 : found->weight;
    weights.push_back(named || form.weight == 0 ? wanted : form.weight);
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

// Parses `words`, a Redis command name and its arguments. REQUIRES: the command is valid.
model::Command PublicCommand(std::vector<std::string> words) {
  std::variant<model::Command, model::Reply> parsed = model::ParseCommand(std::move(words));
  CHECK(std::holds_alternative<model::Command>(parsed));
  return std::get<model::Command>(std::move(parsed));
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
    weights_[type] = WeightsOf(spec_->mix, AllForms()[type]);
  }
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

model::Command CommandMaker::DrawOne(uint32_t object, const std::string& unique,
                                     RandomStream& random) const {
  const std::vector<Key>& keys = keys_[object];
  const size_t chosen = keys.size() == 1 ? 0 : random.Below(keys.size());
  const auto type = static_cast<size_t>(DrawType(*spec_, keys[chosen].type, random));
  const CommandForm& form = AllForms()[type].commands[DrawWeighted(weights_[type], random)];
  // The other key is the next one of the same type, which may be the key itself.
  size_t other = (chosen + 1) % keys.size();
  while (keys[other].type != keys[chosen].type) other = (other + 1) % keys.size();
  const Occurrence at{keys[chosen].name, keys[other].name, unique, IsCounter(object), spec_->sizes};
  Words words;
  words.reserve(kUsualWords);
  words.emplace_back(form.command);
  if (!form.places_key) words.push_back(at.key);
  if (form.add != nullptr) form.add(at, random, words);
  return PublicCommand(std::move(words));
}

std::vector<model::Command> CommandMaker::Draw(uint32_t object, uint64_t unique,
                                               RandomStream& random) const {
  std::vector<model::Command> commands;
  const std::string text = "v" + std::to_string(unique) + ";";
  commands.push_back(DrawOne(object, text, random));
  const bool two = IsTagged(*spec_, object) && random.Below(2) == 0;
  if (two) commands.push_back(DrawOne(object, text, random));
  return commands;
}

std::vector<model::Command> CommandMaker::MakeRead(uint32_t object) const {
  std::vector<model::Command> commands;
  for (const Key& key : keys_[object]) {
    commands.push_back(PublicCommand(AllForms()[static_cast<size_t>(key.type)].read(key.name)));
  }
  return commands;
}

}  // namespace paxosstore::sim
