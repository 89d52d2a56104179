#include "sim/lib/check/wrong_part.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "sim/lib/check/search.h"

namespace paxosstore::sim {
namespace {

// A part with at most this many operations is easy to read.
constexpr size_t kReadable = 6;

using Piece = WrongPart::Piece;
using Pieces = std::vector<Piece>;

// Presents a part of a history to the search as a history of its own.
class PartSteps : public Steps {
 public:
  PartSteps(Steps& whole, const Pieces& pieces) : whole_(whole), pieces_(pieces) {}

  uint32_t operations() const override { return static_cast<uint32_t>(pieces_.size()); }
  Span SpanOf(uint32_t i) const override { return pieces_[i].span; }
  StepTraits TraitsOf(uint32_t i) const override { return whole_.TraitsOf(pieces_[i].operation); }
  StateId After(StateId from, uint32_t i) override {
    return whole_.After(from, pieces_[i].operation);
  }

 private:
  Steps& whole_;
  const Pieces& pieces_;
};

// The states that are possible after an event.
struct StatesAtEvent {
  uint64_t event;
  std::vector<Steps::StateId> held;
};

// A linearizable history stays linearizable without some operations if no remaining operation could
// observe that they are missing. To ensure this, either the observed operation stays (kLetStay), or
// its observers are removed too (kLeaveOut).
enum class Mend : uint8_t { kLetStay, kLeaveOut };

class Finder {
 public:
  Finder(Steps& steps, uint64_t budget) : steps_(steps), budget_(budget) {}

  WrongPart Find();
  WrongPart Shrink(WrongPart part);

 private:
  Pieces Prefix(uint64_t end) const;
  Pieces Suffix(Pieces pieces, uint64_t cut) const;
  bool Looks(const Piece& piece) const { return !steps_.TraitsOf(piece.operation).writes; }
  bool Misses(const Piece& piece, const Piece& gone) const;
  void MakeUnseen(Mend mend, std::vector<bool>* out) const;
  bool IsWrong(const Pieces& pieces, const std::vector<Steps::StateId>& before);
  std::vector<StatesAtEvent> LastMoments(const Pieces& pieces);
  bool WasPossible(const Piece& culprit, const StatesAtEvent& moment);
  WrongPart Cut(const Pieces& pieces, const std::vector<StatesAtEvent>& moments);
  bool TryWithout(size_t begin, size_t end, Mend mend);
  size_t Culprit() const;
  void LeaveOut();

  Steps& steps_;
  uint64_t budget_;
  size_t width_ = 1000;
  WrongPart found_;
};

// Returns the history up to the event `end`. Operations that are open at `end` count as unanswered,
// and are left out if the rest of the history shows that they had no effect.
Pieces Finder::Prefix(uint64_t end) const {
  Pieces pieces;
  for (uint32_t i = 0; i < steps_.operations(); ++i) {
    const Span span = steps_.SpanOf(i);
    const StepTraits traits = steps_.TraitsOf(i);
    const bool open = span.end > end;
    if (!traits.counts || span.start > end || (open && !traits.writes)) continue;
    pieces.push_back({i, {span.start, open ? Span::kNever : span.end}});
  }
  return pieces;
}

// Returns the history after the event `cut`. Writes that are open at `cut` count as unanswered,
// because they may already have taken effect. Open reads are left out.
Pieces Finder::Suffix(Pieces pieces, uint64_t cut) const {
  std::erase_if(pieces, [&](const Piece& piece) {
    return piece.span.end <= cut || (piece.span.start <= cut && Looks(piece));
  });
  for (Piece& piece : pieces) {
    if (piece.span.start <= cut) piece.span.end = Span::kNever;
  }
  return pieces;
}

// Returns true if `piece` could observe that `gone` is missing.
bool Finder::Misses(const Piece& piece, const Piece& gone) const {
  const StepTraits traits = steps_.TraitsOf(piece.operation);
  const Steps::StateId made = steps_.TraitsOf(gone.operation).makes;
  if (traits.blind()) return false;
  return made == StepTraits::kAny || traits.wants == StepTraits::kAny || traits.wants == made;
}

void Finder::MakeUnseen(Mend mend, std::vector<bool>* out) const {
  const Pieces& pieces = found_.pieces;
  for (bool more = true; more;) {
    more = false;
    for (size_t gone = 0; gone < pieces.size(); ++gone) {
      if (Looks(pieces[gone])) continue;
      for (size_t i = 0; i < pieces.size() && (*out)[gone]; ++i) {
        if ((*out)[i] || !Misses(pieces[i], pieces[gone])) continue;
        (*out)[mend == Mend::kLetStay ? gone : i] = mend == Mend::kLeaveOut;
        more = true;
      }
    }
  }
}

// Returns true if `pieces` is certainly not linearizable from any of the states in `before`. It
// uses the search width that found the original violation.
bool Finder::IsWrong(const Pieces& pieces, const std::vector<Steps::StateId>& before) {
  PartSteps part(steps_, pieces);
  SweepOptions options = {.budget = budget_, .width = width_};
  if (!before.empty()) options.first = before;
  const SweepResult result = Sweep(part, options);
  budget_ -= result.spent;
  return result.verdict == Verdict::kViolation;
}

std::vector<StatesAtEvent> Finder::LastMoments(const Pieces& pieces) {
  constexpr size_t kMomentsMax = 4096;
  std::deque<StatesAtEvent> moments;
  PartSteps part(steps_, pieces);
  const auto watch = [&](uint64_t event, const std::vector<Standing>& standings) {
    StatesAtEvent& moment = moments.emplace_back(StatesAtEvent{event, {}});
    for (const Standing& standing : standings) moment.held.push_back(standing.state);
    std::sort(moment.held.begin(), moment.held.end());
    moment.held.erase(std::unique(moment.held.begin(), moment.held.end()), moment.held.end());
    if (moments.size() > kMomentsMax) moments.pop_front();
  };
  budget_ -= Sweep(part, {.budget = budget_, .width = width_, .watch = watch}).spent;
  return {moments.begin(), moments.end()};
}

// Returns true if the answer of `culprit` was possible at `moment`. The operations after that
// moment then show how the state that it needs was lost.
bool Finder::WasPossible(const Piece& culprit, const StatesAtEvent& moment) {
  return std::any_of(moment.held.begin(), moment.held.end(), [&](Steps::StateId held) {
    return steps_.After(held, culprit.operation) != Steps::kMismatch;
  });
}

// Returns the minimized history after one of the `moments`, or an empty part if no such suffix
// shows a violation. It tries the latest moments first: one by one, because operations that are
// open at a cut may hide the violation, and then twice as far back each time.
WrongPart Finder::Cut(const Pieces& pieces, const std::vector<StatesAtEvent>& moments) {
  constexpr size_t kSteps = 64;
  for (size_t back = 1; back <= moments.size(); back < kSteps ? ++back : back *= 2) {
    const StatesAtEvent& moment = moments[moments.size() - back];
    found_ = {Suffix(pieces, moment.event), moment.held};
    if (!IsWrong(found_.pieces, found_.before)) continue;
    LeaveOut();
    return std::move(found_);
  }
  return {};
}

bool Finder::TryWithout(size_t begin, size_t end, Mend mend) {
  std::vector<bool> out(found_.pieces.size());
  for (size_t i = begin; i < end; ++i) out[i] = i != Culprit();
  MakeUnseen(mend, &out);
  if (out[Culprit()]) return false;
  Pieces rest;
  for (size_t i = 0; i < out.size(); ++i) {
    if (!out[i]) rest.push_back(found_.pieces[i]);
  }
  if (rest.size() == out.size() || !IsWrong(rest, found_.before)) return false;
  found_.pieces = std::move(rest);
  return true;
}

// Returns the index of the answered operation that ends last.
size_t Finder::Culprit() const {
  const auto end = [](const Piece& piece) { return piece.span.answered() ? piece.span.end : 0; };
  const auto last =
      std::max_element(found_.pieces.begin(), found_.pieces.end(),
                       [&](const Piece& a, const Piece& b) { return end(a) < end(b); });
  return static_cast<size_t>(last - found_.pieces.begin());
}

void Finder::LeaveOut() {
  for (size_t length = std::max<size_t>(found_.pieces.size(), 1); budget_ > 0;) {
    bool smaller = false;
    for (size_t end = found_.pieces.size(); end > 0 && budget_ > 0;) {
      const size_t begin = end - std::min(length, end);
      for (const Mend mend : {Mend::kLetStay, Mend::kLeaveOut}) {
        const size_t last = std::min(end, found_.pieces.size());
        if (begin < last) smaller = TryWithout(begin, last, mend) || smaller;
      }
      end = begin;
    }
    if (length == 1 && !smaller) return;
    length = std::max<size_t>(length / 2, 1);
  }
}

WrongPart Finder::Find() {
  const SearchResult result = SearchLinearization(steps_, budget_);
  if (result.verdict != Verdict::kViolation) return {};
  width_ = result.width;
  found_.pieces = Prefix(steps_.SpanOf(result.culprit).end);
  if (!IsWrong(found_.pieces, {})) found_.pieces = Prefix(Span::kNever - 1);
  const Pieces prefix = found_.pieces;
  const Piece culprit = prefix[Culprit()];
  const std::vector<StatesAtEvent> moments = LastMoments(prefix);
  std::vector<StatesAtEvent> possible;
  for (const StatesAtEvent& moment : moments) {
    if (WasPossible(culprit, moment)) possible.push_back(moment);
  }
  const WrongPart with_reason = Cut(prefix, possible);
  if (!with_reason.pieces.empty() && with_reason.pieces.size() <= kReadable) return with_reason;
  const WrongPart shorter = Cut(prefix, moments);
  if (!shorter.pieces.empty() && shorter.pieces.size() <= kReadable) return shorter;
  if (!with_reason.pieces.empty()) return with_reason;
  found_ = {prefix, {}};
  LeaveOut();
  return std::move(found_);
}

WrongPart Finder::Shrink(WrongPart part) {
  found_ = std::move(part);
  if (!IsWrong(found_.pieces, found_.before)) return {};
  LeaveOut();
  return std::move(found_);
}

}  // namespace

WrongPart FindWrongPart(Steps& steps, uint64_t budget) { return Finder(steps, budget).Find(); }

WrongPart MakeSmaller(Steps& steps, WrongPart part, uint64_t budget) {
  return Finder(steps, budget).Shrink(std::move(part));
}

}  // namespace paxosstore::sim
