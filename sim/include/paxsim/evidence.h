// The evidence that a history is not linearizable, ready to be drawn. It consists of words and
// times and does not depend on the data type.
#ifndef PAXSIM_EVIDENCE_H_
#define PAXSIM_EVIDENCE_H_

#include <paxsim/steps.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// One operation of a history, as a labelled bar on a time line.
struct Bar {
  std::string who;   // the client or process that issued the operation
  std::string what;  // the operation and its result, such as "write 3" or "read: 7"
  Span span;
  // Where the operation is in its file, such as "lines 3, 7"; empty if there is no file.
  std::string lines = {};
};

struct Evidence {
  // One sentence on why the operations are not linearizable. If it is empty, the reason is just
  // that no order explains them.
  std::string why;
  // The values that the register may have had before these operations, as text; may be empty.
  std::string before;
  // The operations that show the violation, in the order of their starts.
  std::vector<Bar> guilty;
  // The operation up to whose end no order explains the history, if the search has found it.
  std::optional<Bar> culprit = {};
  // The answers that would have been legal for `culprit` (steps.h).
  std::string legal = {};
};

// Prepares texts from histories, which may contain anything, for display.

// Splits `text` into code points that are safe to display. Invalid UTF-8, and characters that
// control a terminal, change the direction of text or are not allowed in XML, become U+FFFD. The
// other views point into `text`.
std::vector<std::string_view> ShownCharacters(std::string_view text);

// Shortens the text to `max` code points (at least 4) by leaving out a part of the middle.
std::string Shortened(std::string_view text, size_t max);

// Returns the length of Shortened(text, max), in code points.
size_t ShownLength(std::string_view text, size_t max);

// Finds the small part of a history that shows that it is not linearizable, for any data type.

// A subset of a history's operations that is not linearizable by itself, and so proves that the
// whole history is not.
struct WrongPart {
  struct Piece {
    uint32_t operation;
    // The operation's start and end. The end is Span::kNever if this part treats the operation as
    // unanswered.
    Span span;
  };
  // The operations of this part, in the order of their starts; empty if no such part was found.
  std::vector<Piece> pieces;
  // The states that are possible before this part, in ascending order. Empty means the initial
  // state, because nothing was done earlier. Earlier operations that may still take effect are
  // included in `pieces`, without an end.
  std::vector<Steps::StateId> before;
};

// Returns a small part of a non-linearizable history that shows the violation. Every operation in
// the result is needed for it. The part begins where the state that the last operation needs was
// still possible, so it shows how that state was lost. If this would take many operations, it
// begins later. The result is empty if `budget` (search.h) runs out first.
WrongPart FindWrongPart(Steps& steps, uint64_t budget);

// Removes from `part` the operations that its violation does not need. Returns an empty part if
// `part` alone does not show a violation of linearizability.
WrongPart MakeSmaller(Steps& steps, WrongPart part, uint64_t budget);

}  // namespace paxsim

#endif  // PAXSIM_EVIDENCE_H_
