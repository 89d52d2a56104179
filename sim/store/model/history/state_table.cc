#include "sim/store/model/history/state_table.h"

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/model/command_table.h"
#include "sim/store/model/history/sequential.h"

namespace paxosstore::sim {

namespace {

// Returns a text that describes the operation's effect. Operations with equal texts are
// interchangeable.
std::string WhatItDoes(const Operation& operation) {
  std::string text;
  const auto add = [&text](std::string_view part) {
    text.append(std::to_string(part.size())).append(":").append(part);
  };
  for (const model::Command& command : operation.commands) {
    text.append(command.spec->name).append(" " + std::to_string(command.args.size()) + " ");
    for (const std::string& argument : command.args) add(argument);
  }
  for (const model::Reply& reply : operation.replies) add(ToString(reply));
  const reference::TimeBounds& bounds = operation.time;
  if (bounds == reference::TimeBounds()) return text;
  for (const int64_t number : {bounds.now_min, bounds.now_max, bounds.expired_min,
                               bounds.expired_max, int64_t{bounds.may_be_unknown}}) {
    add(std::to_string(number));
  }
  return text;
}

// Returns true if the operations use the object as a plain register: one key that holds a value or
// is absent.
bool IsRegister(const std::vector<Operation>& operations) {
  std::string_view key;
  for (const Operation& operation : operations) {
    for (const model::Command& command : operation.commands) {
      if (key.empty()) key = command.Key(0);
      for (const std::string_view other : command.Keys()) {
        if (other != key) return false;
      }
    }
  }
  return true;
}

bool IsPlain(const Operation& operation, std::string_view name, size_t arguments) {
  return operation.commands.size() == 1 && operation.commands[0].spec->name == name &&
         operation.commands[0].args.size() == arguments;
}

}  // namespace

StateTable::StateTable(const std::vector<Operation>& operations, uint64_t bytes_max)
    : operations_(operations), bytes_max_(bytes_max) {
  Intern({});
  FindTraits();
}

void StateTable::FindTraits() {
  absl::flat_hash_map<std::string, uint32_t> kinds;
  // If the model allows several states at once, the answer to a read may rule some of them out. The
  // search has to treat such a read as a write.
  const bool branches = std::ranges::any_of(operations_, MayBranch);
  const bool is_register = !branches && IsRegister(operations_);
  for (uint32_t i = 0; i < operations_.size(); ++i) {
    const Operation& operation = operations_[i];
    StepTraits& traits = traits_.emplace_back();
    traits.counts = operation.fate != Fate::kNotDone;
    traits.writes = MayWrite(operation) || (branches && operation.fate == Fate::kOk);
    const auto next = static_cast<uint32_t>(kinds.size());
    traits.kind = kinds.try_emplace(WhatItDoes(operation), next).first->second;
    if (!is_register || !traits.counts) continue;
    if (IsPlain(operation, "set", 2) && After(kFirst, i) != kMismatch) {
      traits.always = true;
      traits.makes = After(kFirst, i);
    }
    if (!IsPlain(operation, "get", 1) || operation.fate != Fate::kOk) continue;
    const model::Reply& reply = operation.replies[0];
    reference::Possibilities wanted;
    if (reply.kind == model::Reply::Kind::kBulk) {
      wanted.states[0][operation.commands[0].args[0]].value =
          std::make_shared<reference::Value>(reply.text);
    } else if (reply.kind != model::Reply::Kind::kNull) {
      continue;
    }
    traits.wants = Intern(std::move(wanted));
  }
}

StateTable::StateId StateTable::Intern(reference::Possibilities state) {
  const auto [it, added] = ids_.try_emplace(std::move(state), static_cast<StateId>(states_.size()));
  if (!added) return it->second;
  states_.push_back(&it->first);
  uint64_t bytes = 0;
  for (const reference::State& one : it->first.states) bytes += reference::BytesOf(one);
  bytes_ += bytes;
  prices_.push_back(bytes / it->first.states.size() / 256);
  return it->second;
}

bool StateTable::IsFull() const {
  return undecidable_ || (bytes_ > bytes_max_ && states_.size() > 16 * operations_.size());
}

Span StateTable::SpanOf(uint32_t operation) const {
  const Operation& which = operations_[operation];
  return {which.start, which.end};
}

StateTable::StateId StateTable::After(StateId from, uint32_t operation) {
  const uint64_t key = (uint64_t{from} << 32) | operation;
  if (const auto it = after_.find(key); it != after_.end()) return it->second;
  if (undecidable_) return kMismatch;
  reference::Possibilities state = *states_[from];
  uint64_t executions = 0;
  const reference::Fit fit = Apply(StepOf(operations_[operation]), &state, &executions);
  cost_ += executions * prices_[from];
  undecidable_ = undecidable_ || fit == reference::Fit::kUndecidable;
  const StateId result = fit == reference::Fit::kFits ? Intern(std::move(state)) : kMismatch;
  after_.emplace(key, result);
  return result;
}

LegalAnswers StateTable::LegalAnswersOf(uint32_t culprit) {
  // Where the model has a choice, it tells only one of the right replies.
  bool has_choice = MayBranch(operations_[culprit]);
  LegalAnswers legal = FindLegalAnswers(*this, culprit, [&](StateId from) -> SpecifiedStep {
    reference::Possibilities state = *states_[from];
    has_choice |= state.states.size() > 1;
    state.states.resize(1);
    reference::Step step = StepOf(operations_[culprit]);
    const std::string answer = RepliesInWords(RightReplies(step, state));
    step.replies = nullptr;
    if (Apply(step, &state) != reference::Fit::kFits) return {answer};
    has_choice |= state.states.size() > 1;
    return {answer, Intern(std::move(state))};
  });
  legal.complete &= !has_choice;
  return legal;
}

}  // namespace paxosstore::sim
