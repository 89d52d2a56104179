// Records what clients have asked and seen, and checks that it is linearizable for the user's
// model.
//
// A model is the sequential specification of the system: a struct whose default value is the
// initial state, with operator<=> and one function Apply, which changes the state and returns the
// answer.
//
//   struct Counter {
//     int value = 0;
//     int Apply(const Add& add) { return value += add.amount; }
//     auto operator<=>(const Counter&) const = default;
//   };
//
// The check is faster if the operation has a function `bool IsRead() const`, which is true if the
// operation never changes the state.
#ifndef PAXSIM_HISTORY_H_
#define PAXSIM_HISTORY_H_

#include <paxsim/client.h>
#include <paxsim/steps.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace paxsim {

// The part of a History that does not depend on its model.
class HistoryBase : protected Steps {
 public:
  explicit HistoryBase(std::string name) : name_(std::move(name)) {}
  // Fails the run if the history is not linearizable, or too hard to decide. Marks the operations
  // that show a violation in `trace`, which may be null.
  void Check(Judge& judge, Trace* trace);
  bool empty() const { return entries_.empty(); }

 protected:
  // Starts the record of an operation of `client`, and returns its number.
  uint32_t Begin(const Client& client);
  void End(uint32_t operation, bool answered, bool refused);

  uint32_t operations() const override { return static_cast<uint32_t>(entries_.size()); }
  Span SpanOf(uint32_t operation) const override { return entries_[operation].span; }
  StepTraits TraitsOf(uint32_t operation) const override;
  virtual bool IsRead(uint32_t operation) const = 0;
  // Returns the number of states that After has produced so far.
  virtual size_t states() const = 0;
  virtual std::string ShowOperation(uint32_t operation, bool with_answer) const = 0;
  virtual std::string ShowState(StateId state) const = 0;
  // Applies the operation to the model in the state `from`, and ignores the recorded answer.
  virtual SpecifiedStep Specified(StateId from, uint32_t operation) = 0;

 private:
  struct Entry {
    uint32_t client;
    uint64_t event;  // the number of the event in which the operation began
    Span span;
    bool refused = false;
  };

  // Finds the exact traits of all operations by applying each to every reachable state. Does
  // nothing if
  // there are too many states.
  void DeriveTraits();

  const std::string name_;
  std::vector<StepTraits> traits_;  // the result of DeriveTraits, or empty
  std::vector<Entry> entries_;
  uint64_t steps_ = 0;  // the number of starts and ends so far
};

// Returns, as types only, the operation and the answer of a model's Apply.
template <typename Model, typename Answer, typename Operation>
std::pair<std::decay_t<Operation>, std::decay_t<Answer>> TypesOfApply(Answer (Model::*)(Operation));

template <typename Model>
class History final : public HistoryBase {
 public:
  using Operation = typename decltype(TypesOfApply(&Model::Apply))::first_type;
  using Answer = typename decltype(TypesOfApply(&Model::Apply))::second_type;

  explicit History(std::string name) : HistoryBase(std::move(name)) { Number(Model()); }

  // Calls `perform`, which sends `operation` to the system and returns std::optional<Answer>, and
  // returns its result. nullopt means that the operation may take effect at any later time, or
  // never, unless `perform` has called Client::Refused.
  template <typename Function>
  std::optional<Answer> Record(Client& client, const Operation& operation, Function perform) {
    const uint32_t number = Begin(client);
    calls_.emplace_back(operation, std::nullopt);
    std::optional<Answer> answer =
        client.Record(Show(operation), [&]() -> std::optional<Answer> { return perform(); });
    calls_[number].second = answer;
    End(number, answer.has_value(), client.refused());
    return answer;
  }

 private:
  bool IsRead(uint32_t number) const override {
    if constexpr (requires(Operation operation) { operation.IsRead(); })
      return calls_[number].first.IsRead();
    return false;
  }
  size_t states() const override { return states_.size(); }
  StateId After(StateId from, uint32_t number) override {
    Model state = *states_[from];
    const auto& [operation, recorded] = calls_[number];
    const Answer answer = state.Apply(operation);
    return recorded.has_value() && !(*recorded == answer) ? kMismatch : Number(std::move(state));
  }
  SpecifiedStep Specified(StateId from, uint32_t number) override {
    Model state = *states_[from];
    const Answer answer = state.Apply(calls_[number].first);
    return {Show(answer), Number(std::move(state))};
  }
  bool IsFull() const override { return states_.size() > kStatesMax; }
  std::string ShowOperation(uint32_t number, bool with_answer) const override {
    const auto& [operation, answer] = calls_[number];
    return Show(operation) + (with_answer ? ": " + Show(*answer) : "");
  }
  std::string ShowState(StateId state) const override { return Show(*states_[state]); }
  StateId Number(Model state) {
    const auto [found, is_new] =
        numbers_.try_emplace(std::move(state), static_cast<StateId>(states_.size()));
    if (is_new) states_.push_back(&found->first);
    return found->second;
  }

  static constexpr size_t kStatesMax = 1'000'000;
  std::vector<std::pair<Operation, std::optional<Answer>>> calls_;
  std::map<Model, StateId> numbers_;
  std::vector<const Model*> states_;  // the keys of numbers_, indexed by their values
};

// The model of a register that holds a number.
struct Register {
  struct Op {
    int write = 0;  // the value to write; 0 makes the operation a read
    bool IsRead() const { return write == 0; }
    friend std::string ToString(const Op& op) {
      return op.IsRead() ? "read" : "write " + std::to_string(op.write);
    }
  };
  // Returns the value after the operation.
  int Apply(const Op& op) { return op.IsRead() ? value : value = op.write; }
  auto operator<=>(const Register&) const = default;

  int value = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_HISTORY_H_
