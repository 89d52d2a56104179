// All objects of a Main/Delta engine, with indexes that find the objects that need a file of the
// log or a run of the main part.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_TABLES_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_TABLES_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/btree_map.h"
#include "absl/functional/function_ref.h"
#include "storage/main_delta/object_table.h"

namespace paxosstore::storage::main_delta {

class Tables {
 public:
  using ByName = absl::btree_map<std::string, std::unique_ptr<ObjectTable>, std::less<>>;
  // Objects by a file that they need, and by a second number that makes the key unique.
  using ByFile = absl::btree_map<std::pair<uint64_t, uint64_t>, ObjectTable*>;

  const ByName& all() const { return tables_; }
  // Null if there is none.
  ObjectTable* Find(std::string_view object) const;
  ObjectTable* FindNumber(uint64_t number) const;
  ObjectTable& FindOrAdd(std::string_view object);
  // REQUIRES: the object has no main part.
  void Remove(ObjectTable& table);

  // Call this after each change of the object's delta or main part.
  void Reweigh(ObjectTable& table) { Reweigh(table, table.Weigh()); }
  // Calls `unneeded` for each run that is in the old main part but not in `main`. `main` may be
  // null.
  void SetMain(ObjectTable& table, MainPartPtr main,
               absl::FunctionRef<void(const RunPlace&)> unneeded);

  // By the first log file that the object needs, and the object's number.
  const ByFile& by_log_file() const { return by_log_file_; }
  // By the log file in which the object's delta begins, and the object's number.
  const ByFile& by_delta_file() const { return by_delta_file_; }
  // By the main file and offset of each run.
  const ByFile& by_run() const { return by_run_; }

  uint64_t delta_bytes() const { return delta_bytes_; }
  uint64_t log_bytes_needed() const { return log_bytes_needed_; }
  uint64_t main_elements() const { return main_elements_; }

 private:
  void Reweigh(ObjectTable& table, const ObjectTable::Weight& now);

  ByName tables_;
  uint64_t next_number_ = 1;
  absl::btree_map<uint64_t, ObjectTable*> by_number_;
  ByFile by_log_file_;
  ByFile by_delta_file_;
  ByFile by_run_;
  uint64_t delta_bytes_ = 0;
  uint64_t log_bytes_needed_ = 0;
  uint64_t main_elements_ = 0;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_TABLES_H_
