#include <paxsim/evidence.h>
#include <paxsim/search.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <utility>

namespace paxsim {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
constexpr std::string_view kGap = "...";

struct Decoded {
  // The length in bytes, or 0 if the text is not well-formed here.
  size_t length = 0;
  uint32_t code_point = 0;
};

// Decodes the first character of `text`. Overlong forms and surrogates are invalid (the Unicode
// standard, table 3-7).
Decoded DecodeFirst(std::string_view text) {
  const auto byte = [&text](size_t i) { return static_cast<uint8_t>(text[i]); };
  const uint8_t first = byte(0);
  if (first < 0x80) return {1, first};
  const size_t length = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2;
  if (first < 0xC2 || first > 0xF4 || text.size() < length) return {};
  uint32_t code_point = first & (0xFFU >> (length + 1));
  for (size_t i = 1; i < length; ++i) {
    if ((byte(i) & 0xC0U) != 0x80U) return {};
    code_point = code_point << 6U | (byte(i) & 0x3FU);
  }
  constexpr uint32_t kLeast[] = {0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = code_point >= 0xD800 && code_point <= 0xDFFF;
  if (code_point < kLeast[length] || code_point > 0x10FFFF || surrogate) return {};
  return {length, code_point};
}

bool MayBeShown(uint32_t c) {
  const bool control = c < 0x20 || (c >= 0x7F && c < 0xA0) || c == 0x2028 || c == 0x2029;
  const bool turns = c == 0x061C || c == 0x200E || c == 0x200F || (c >= 0x202A && c <= 0x202E) ||
                     (c >= 0x2066 && c <= 0x2069);
  const bool no_character = c == 0xFFFE || c == 0xFFFF;
  return !control && !turns && !no_character;
}

}  // namespace

std::vector<std::string_view> ShownCharacters(std::string_view text) {
  std::vector<std::string_view> characters;
  while (!text.empty()) {
    const Decoded first = DecodeFirst(text);
    const bool shown = first.length > 0 && MayBeShown(first.code_point);
    const size_t length = std::max<size_t>(first.length, 1);
    characters.push_back(shown ? text.substr(0, length) : kReplacement);
    text.remove_prefix(length);
  }
  return characters;
}

std::string Shortened(std::string_view text, size_t max) {
  const std::vector<std::string_view> characters = ShownCharacters(text);
  const bool cut = characters.size() > max;
  // Keep both ends: the beginning names the operation, and values that grow differ at their ends.
  const size_t tail = cut ? (max - kGap.size()) / 2 : 0;
  const size_t head = cut ? max - kGap.size() - tail : characters.size();
  std::string shown;
  for (size_t i = 0; i < head; ++i) shown += characters[i];
  if (cut) shown += kGap;
  for (size_t i = characters.size() - tail; i < characters.size(); ++i) shown += characters[i];
  return shown;
}

size_t ShownLength(std::string_view text, size_t max) {
  return std::min(ShownCharacters(text).size(), max);
}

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
  bool IsFull() const override { return whole_.IsFull(); }
  uint64_t ExtraCost() const override { return whole_.ExtraCost(); }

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

}  // namespace paxsim
