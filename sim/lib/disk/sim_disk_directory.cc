#include "sim/lib/disk/sim_disk_directory.h"

#include <set>
#include <utility>

#include "core/base/check.h"

namespace paxosstore::sim {

std::string_view FolderOf(std::string_view name) {
  if (name.ends_with('/')) name.remove_suffix(1);
  return name.substr(0, name.rfind('/') + 1);
}

SimDirectory::FilePtr SimDirectory::Find(std::string_view name) const {
  const auto it = cached_.find(name);
  return it == cached_.end() ? nullptr : it->second;
}

SimDirectory::FilePtr SimDirectory::Create(std::string_view name) {
  auto file = std::make_shared<SimDiskFile>(std::string(name));
  const bool inserted = cached_.emplace(name, file).second;
  CHECK(inserted);
  operations_.push_back({OpKind::kCreate, std::string(name), file});
  return file;
}

bool SimDirectory::Rename(std::string_view from, std::string_view to) {
  const FilePtr file = Find(from);
  if (file == nullptr) return false;
  if (from == to) return true;
  operations_.push_back({OpKind::kRename, std::string(to), file, std::string(FolderOf(from))});
  Apply(operations_.back(), &cached_);
  file->set_name(to);
  return true;
}

bool SimDirectory::Remove(std::string_view name) {
  const FilePtr file = Find(name);
  if (file == nullptr) return false;
  operations_.push_back({OpKind::kRemove, std::string(name), file});
  Apply(operations_.back(), &cached_);
  return true;
}

// Earlier operations may have been lost in a crash, so an operation identifies its file as well as
// the name.
void SimDirectory::Apply(const Operation& op, Names* names) {
  if (op.kind == OpKind::kRemove) {
    const auto it = names->find(op.name);
    if (it != names->end() && it->second == op.file) names->erase(it);
    return;
  }
  if (op.kind == OpKind::kRename) {
    std::erase_if(*names, [&op](const auto& entry) { return entry.second == op.file; });
  }
  (*names)[op.name] = op.file;
}

void SimDirectory::Commit(uint64_t upto) {
  if (upto <= first_) return;
  const uint64_t count = upto - first_;
  for (uint64_t i = 0; i < count; ++i) {
    if (!operations_[i].committed) Apply(operations_[i], &durable_);
  }
  operations_.erase(operations_.begin(), operations_.begin() + static_cast<ptrdiff_t>(count));
  first_ = upto;
}

void SimDirectory::CommitFolder(std::string_view folder, uint64_t upto) {
  std::set<std::string_view> folders = {folder};
  std::vector<Operation*> covered;  // the newest first
  for (uint64_t number = upto; number > first_; --number) {
    Operation& op = operations_[number - 1 - first_];
    const std::string_view to = FolderOf(op.name);
    const std::string_view from = op.kind == OpKind::kRename ? op.old_folder : to;
    if (op.committed || (!folders.contains(from) && !folders.contains(to))) continue;
    folders.insert({from, to});
    covered.push_back(&op);
  }
  for (auto op = covered.rbegin(); op != covered.rend(); ++op) {
    Apply(**op, &durable_);
    (*op)->committed = true;
  }
  for (; !operations_.empty() && operations_.front().committed; ++first_) {
    operations_.erase(operations_.begin());
  }
}

void SimDirectory::DropOrphans() {
  // A folder sorts before its contents, so one pass suffices.
  for (auto it = cached_.begin(); it != cached_.end();) {
    const std::string_view folder = FolderOf(it->first);
    if (folder.empty() || cached_.contains(folder)) {
      ++it;
    } else {
      durable_.erase(it->first);
      it = cached_.erase(it);
    }
  }
}

SimDirectory::Names SimDirectory::NamesAfterCrash(
    absl::FunctionRef<bool(std::string_view name)> survives) const {
  Names names = durable_;
  for (const Operation& op : operations_) {
    if (!op.committed && survives(op.name)) Apply(op, &names);
  }
  return names;
}

void SimDirectory::Crash(RandomStream& stream, NameFates* fates) {
  durable_ = NamesAfterCrash([&](std::string_view) {
    const bool survives = stream.Chance({1, 2});
    ++(survives ? fates->kept : fates->lost);
    return survives;
  });
  DropUnsynced();
}

void SimDirectory::DropUnsynced() {
  first_ += operations_.size();
  operations_.clear();
  for (const auto& [name, file] : durable_) file->set_name(name);
  cached_ = durable_;
}

void SimDirectory::Clear() {
  first_ += operations_.size();
  operations_.clear();
  cached_.clear();
  durable_.clear();
}

void SimDirectory::Reset(Names names) {
  Clear();
  cached_ = names;
  durable_ = std::move(names);
}

}  // namespace paxosstore::sim
