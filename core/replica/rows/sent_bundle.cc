#include "core/replica/rows/sent_bundle.h"

#include <utility>

namespace paxosstore {

void DropClosedItems(SentBundle& bundle) {
  const std::vector<ActiveRow*> rows = std::exchange(bundle.rows, {});
  const std::string items = std::exchange(*bundle.items, {});
  const ItemSet contested = std::exchange(bundle.contested, 0);
  ForEachItem(std::exchange(bundle.open, 0), [&](size_t i) {
    const ActiveRow::Item item = rows[i]->item;
    AddProposal(bundle, *rows[i], item.previous_chosen_at,
                std::string_view(items).substr(item.value_at, item.value_size),
                (contested & OnlyItem(i)) != 0);
  });
}

ItemSet ItemsWithTwoVotes(const SentBundle& bundle) {
  const Group& group = *bundle.group;
  ItemSet of_others = 0;
  for (ReplicaIndex i = 0; i < group.size; ++i)
    of_others |= i == group.self ? 0 : bundle.answers[i];
  return bundle.open & bundle.answers[group.self] & of_others;
}

ReplicaSet AnswerersOf(const SentBundle& bundle, ItemSet items) {
  return bundle.group->Where([&](ReplicaIndex i) { return (items & ~bundle.answers[i]) == 0; });
}

}  // namespace paxosstore
