#include "sim/store/clients/resp/database_model.h"

#include <algorithm>
#include <utility>

#include "sim/store/clients/resp/frame.h"
#include "sim/store/model/reference/reference.h"

namespace paxosstore::sim::resp {
namespace {

constexpr size_t kPossibleStatesMax = 32;

reference::Step StepOf(const DatabaseModel::Commands& commands) {
  reference::Step step;
  for (const Words& words : commands)
    step.commands.push_back({words[0], std::span(words).subspan(1)});
  return step;
}

}  // namespace

void DatabaseModel::AddSuccessors(const Possibility& from, const Commands& commands,
                                  const Replies* seen, std::vector<Possibility>& to) {
  reference::Step step = StepOf(commands);
  step.replies = seen;
  reference::Possibilities after{{from.keys}};
  const reference::Fit fit = reference::Apply(step, &after);
  if (fit == reference::Fit::kContradicts) return;
  if (fit == reference::Fit::kUndecidable || to.size() + after.states.size() > kPossibleStatesMax)
    throw Undecided{"too many outcomes are unknown"};
  for (reference::State& keys : after.states) {
    Possibility next{std::move(keys), from.applied, from.unchanged};
    std::erase_if(next.unchanged, [&](const auto& watch) {
      const std::string& key = watch.second;
      // A SET counts as a write even if the key ends up as it was.
      for (const Words& words : commands) {
        if (words.size() == 3 && words[0] == "set" && words[1] == key) return true;
      }
      if (!from.keys.contains(key)) return next.keys.contains(key);
      return !next.keys.contains(key) || next.keys.at(key) != from.keys.at(key);
    });
    if (std::ranges::count(to, next) == 0) to.push_back(std::move(next));
  }
}

void DatabaseModel::TryUnknownWrites() {
  for (size_t i = 0; i < possible_.size(); ++i) {
    for (size_t write = 0; write < unknown_.size(); ++write) {
      Possibility from = possible_[i];
      if (from.applied.insert(write).second)
        AddSuccessors(from, unknown_[write], nullptr, possible_);
    }
  }
}

bool DatabaseModel::Apply(const Commands& commands, const Replies* seen, int protocol) {
  std::vector<Replies> replies = Predict(commands);
  std::vector<Possibility> after;
  for (size_t i = 0; i < possible_.size(); ++i) {
    for (size_t j = 0; seen != nullptr && j < seen->size(); ++j)
      replies[i][j] = WithKindsOf(replies[i][j], (*seen)[j], protocol);
    AddSuccessors(possible_[i], commands, seen == nullptr ? nullptr : &replies[i], after);
  }
  if (after.empty()) return false;
  possible_ = std::move(after);
  TryUnknownWrites();
  return true;
}

void DatabaseModel::AddUnknown(Commands commands) {
  unknown_.push_back(std::move(commands));
  TryUnknownWrites();
}

std::vector<DatabaseModel::Replies> DatabaseModel::Predict(const Commands& commands) const {
  reference::Step step = StepOf(commands);
  step.time.may_be_unknown = false;
  std::vector<Replies> replies;
  for (const Possibility& one : possible_)
    replies.push_back(reference::RightReplies(step, {{one.keys}}));
  return replies;
}

size_t DatabaseModel::Watch(const std::string& key) {
  for (Possibility& one : possible_) one.unchanged[watches_] = key;
  TryUnknownWrites();
  return watches_++;
}

bool DatabaseModel::AssumeUnchanged(size_t watch) {
  const auto has_changed = [watch](const Possibility& one) {
    return !one.unchanged.contains(watch);
  };
  if (std::ranges::all_of(possible_, has_changed)) return false;
  std::erase_if(possible_, has_changed);
  return true;
}

bool DatabaseModel::Has(const std::string& key) const {
  return std::ranges::all_of(possible_,
                             [&](const Possibility& one) { return one.keys.contains(key); });
}

bool DatabaseModel::IsEmpty() const {
  return std::ranges::all_of(possible_, [](const Possibility& one) { return one.keys.empty(); });
}

}  // namespace paxosstore::sim::resp
