#include "sim/store/clients/workload/commands/forms.h"

#include <algorithm>
#include <array>

namespace paxosstore::sim {

std::string ElementName(const Occurrence& at, char kind, uint64_t place) {
  return std::string(at.sizes.name_bytes, '_') + kind + std::to_string(place);
}

std::string DrawValue(const Occurrence& at, RandomStream& random) {
  std::string value = at.unique;
  if (at.sizes.value_bytes == 0 || random.Below(4) != 0) return value;
  // The padding varies, so that a piece in the wrong place changes the value.
  const uint64_t bytes = 1 + random.Below(at.sizes.value_bytes);
  while (value.size() < bytes) value += std::to_string(value.size()) + at.unique;
  value.resize(std::max<size_t>(bytes, at.unique.size()));
  return value;
}

uint64_t DrawBatchSize(const Occurrence& at, RandomStream& random) {
  const bool many = at.sizes.elements > Sizes().elements && random.Below(8) == 0;
  return 1 + random.Below(many ? at.sizes.elements : 3);
}

std::string DrawIndex(const Occurrence& at, RandomStream& random) {
  const uint64_t reach = std::max<uint64_t>(at.sizes.elements * 3 / 8, 1);
  return std::to_string(static_cast<int64_t>(random.Below(2 * reach)) -
                        static_cast<int64_t>(reach));
}

void AddMember(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(ElementName(at, 'm', random.Below(at.sizes.elements)));
}

void AddMembers(const Occurrence& at, RandomStream& random, Words& words) {
  for (uint64_t i = DrawBatchSize(at, random); i > 0; --i) AddMember(at, random, words);
}

void AddOtherKey(const Occurrence& at, RandomStream&, Words& words) {
  words.push_back(at.other_key);
}

void AddWait(const Occurrence&, RandomStream& random, Words& words) {
  words.push_back("0.0" + std::to_string(1 + random.Below(9)));
}

std::string NameOf(const CommandForm& form) {
  std::string name(form.command);
  return form.variant.empty() ? name : name + "/" + std::string(form.variant);
}

bool HasForm(std::span<const CommandForm> forms, std::string_view name) {
  return std::ranges::any_of(forms, [name](const CommandForm& form) {
    return name.starts_with(form.command) && name == NameOf(form);
  });
}

bool IsForAnyType(std::string_view name) {
  return name == "del" || HasForm(KeyForms(), name) || HasForm(KeyExpiryForms(), name);
}

std::span<const TypeForms> AllForms() {
  static const auto kAll = [] {
    static std::array<std::vector<CommandForm>, model::kKeyTypes> joined;
    std::array all = {StringForms(), HashForms(),      TableForms(), ListForms(),
                      SetForms(),    SortedSetForms(), StreamForms()};
    for (size_t type = 0; type < all.size(); ++type) {
      const auto add = [type](std::span<const CommandForm> forms) {
        joined[type].insert(joined[type].end(), forms.begin(), forms.end());
      };
      add(all[type].commands);
      if (all[type].type == model::KeyType::kString) {
        add(StringExpiryForms());
        add(LockForms());
      }
      add(KeyForms());
      add(KeyExpiryForms());
      all[type].commands = joined[type];
    }
    return all;
  }();
  return kAll;
}

}  // namespace paxosstore::sim
