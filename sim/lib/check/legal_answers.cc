#include <paxsim/evidence.h>
#include <paxsim/search.h>
#include <paxsim/steps.h>

#include <map>
#include <set>

namespace paxsim {
namespace {

constexpr uint64_t kBudgetForAnswers = 200'000;
// The list ends when it has both this many answers and this many characters.
constexpr size_t kEnoughAnswers = 4, kEnoughCharacters = 200;
constexpr size_t kAnswerLengthMax = 400;

// Presents the history up to the end of the culprit, with another answer for the culprit.
class CorrectedSteps : public Steps {
 public:
  CorrectedSteps(Steps& whole, uint32_t culprit,
                 absl::FunctionRef<SpecifiedStep(StateId)> specified)
      : whole_(whole), culprit_(culprit), end_(whole.SpanOf(culprit).end), specified_(specified) {}

  // Gives the culprit this answer. Before the first call, the culprit fits no state.
  void set_answer(const std::string* answer) { answer_ = answer; }
  // Returns the culprit's answers in all states in which a search has tried it.
  std::set<std::string> TriedAnswers() const {
    std::set<std::string> answers;
    for (const auto& [state, step] : tried_) answers.insert(step.answer);
    return answers;
  }

  uint32_t operations() const override { return whole_.operations(); }
  Span SpanOf(uint32_t i) const override {
    const Span span = whole_.SpanOf(i);
    return {span.start, span.end > end_ ? Span::kNever : span.end};
  }
  StepTraits TraitsOf(uint32_t i) const override {
    if (i == culprit_) return {};
    return whole_.SpanOf(i).start > end_ ? StepTraits{.counts = false} : whole_.TraitsOf(i);
  }
  StateId After(StateId from, uint32_t i) override {
    if (i != culprit_) return whole_.After(from, i);
    const auto [at, added] = tried_.try_emplace(from);
    if (added) at->second = specified_(from);
    return answer_ != nullptr && at->second.answer == *answer_ ? at->second.after : kMismatch;
  }
  bool IsFull() const override { return whole_.IsFull(); }
  uint64_t ExtraCost() const override { return whole_.ExtraCost(); }

 private:
  Steps& whole_;
  const uint32_t culprit_;
  const uint64_t end_;
  const absl::FunctionRef<SpecifiedStep(StateId)> specified_;
  const std::string* answer_ = nullptr;
  std::map<StateId, SpecifiedStep> tried_;
};

}  // namespace

// The first search cannot place the culprit, so it tries every state in which the culprit may take
// effect. Concurrent operations may still rule a state out, so each answer gets a search of its
// own.
LegalAnswers FindLegalAnswers(Steps& steps, uint32_t culprit,
                              absl::FunctionRef<SpecifiedStep(Steps::StateId)> specified) {
  CorrectedSteps corrected(steps, culprit, specified);
  LegalAnswers legal;
  legal.complete =
      SearchLinearization(corrected, kBudgetForAnswers / 4).verdict != Verdict::kUndecided;
  uint64_t budget = kBudgetForAnswers;
  for (const std::string& answer : corrected.TriedAnswers()) {
    const bool enough =
        legal.answers.size() >= kEnoughAnswers && ToString(legal).size() >= kEnoughCharacters;
    if (budget == 0 || enough) return {legal.answers, false};
    corrected.set_answer(&answer);
    const SearchResult result = SearchLinearization(corrected, budget);
    budget -= result.spent;
    if (result.verdict == Verdict::kLinearizable) legal.answers.push_back(answer);
    if (result.verdict == Verdict::kUndecided) legal.complete = false;
  }
  return legal;
}

std::string ToString(const LegalAnswers& legal) {
  if (legal.answers.empty()) {
    return legal.complete ? "no answer fits, because an earlier or concurrent one is wrong"
                          : "another answer; the search for it gave up";
  }
  std::string text;
  for (const std::string& answer : legal.answers)
    text += (text.empty() ? "" : " or ") + Shortened(answer, kAnswerLengthMax);
  return text + (legal.complete ? "" : ", or perhaps another answer");
}

}  // namespace paxsim
