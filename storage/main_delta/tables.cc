#include "storage/main_delta/tables.h"

#include "core/base/check.h"

namespace paxosstore::storage::main_delta {
namespace {

std::pair<uint64_t, uint64_t> PlaceOf(const Run& run) {
  return {run.place().file, run.place().offset};
}

}  // namespace

ObjectTable* Tables::Find(std::string_view object) const {
  const auto at = tables_.find(object);
  return at == tables_.end() ? nullptr : at->second.get();
}

ObjectTable* Tables::FindNumber(uint64_t number) const {
  const auto at = by_number_.find(number);
  return at == by_number_.end() ? nullptr : at->second;
}

ObjectTable& Tables::FindOrAdd(std::string_view object) {
  std::unique_ptr<ObjectTable>& table = tables_[std::string(object)];
  if (table == nullptr) {
    table = std::make_unique<ObjectTable>();
    table->name = object;
    table->number = next_number_++;
    by_number_[table->number] = table.get();
  }
  return *table;
}

void Tables::Remove(ObjectTable& table) {
  CHECK(table.main == nullptr);
  Reweigh(table, {});
  by_number_.erase(table.number);
  tables_.erase(tables_.find(table.name));
}

void Tables::Reweigh(ObjectTable& table, const ObjectTable::Weight& now) {
  const ObjectTable::Weight was = std::exchange(table.weighed, now);
  const auto move = [&table](ByFile& places, uint64_t from, uint64_t to) {
    if (from == to) return;
    if (from != 0) places.erase({from, table.number});
    if (to != 0) places[{to, table.number}] = &table;
  };
  move(by_log_file_, was.log_file, now.log_file);
  move(by_delta_file_, was.delta_file, now.delta_file);
  delta_bytes_ += now.delta_bytes - was.delta_bytes;
  log_bytes_needed_ += now.log_bytes - was.log_bytes;
}

void Tables::SetMain(ObjectTable& table, MainPartPtr main,
                     absl::FunctionRef<void(const RunPlace&)> unneeded) {
  const MainPartPtr old = std::exchange(table.main, std::move(main));
  if (old != nullptr) {
    main_elements_ -= old->elements;
    for (const auto& run : old->runs) by_run_.erase(PlaceOf(*run));
  }
  if (table.main != nullptr) {
    main_elements_ += table.main->elements;
    for (const auto& run : table.main->runs) by_run_[PlaceOf(*run)] = &table;
  }
  if (old == nullptr) return;
  for (const auto& run : old->runs) {
    if (!by_run_.contains(PlaceOf(*run))) unneeded(run->place());
  }
}

}  // namespace paxosstore::storage::main_delta
