#include "sim/store/model/history/witness.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "sim/store/model/history/hints.h"
#include "sim/store/model/history/sequential.h"

namespace paxosstore::sim {
namespace {

// Returns the earliest end of the logged operations that are not placed yet.
uint64_t LeastEnd(const HintedVersion& version, size_t logged_done) {
  uint64_t least = Operation::kNever;
  for (size_t i = logged_done; i < version.logged.size(); ++i)
    least = std::min(least, version.logged[i]->end);
  return least;
}

// Reduces a long transaction to its first command whose reply is wrong, and advances `*state` to
// that command. Any other operation is returned unchanged.
Operation WithoutFittingCommands(const Operation& operation, reference::Possibilities* state) {
  if (operation.commands.size() <= 3 || operation.replies.size() != operation.commands.size())
    return operation;
  reference::Possibilities reached = *state;
  Operation one = operation;
  for (size_t i = 0; i < operation.commands.size(); ++i) {
    one.commands = {operation.commands[i]};
    one.replies = {operation.replies[i]};
    if (Replay(one, reached)) continue;
    *state = std::move(reached);
    return one;
  }
  return operation;
}

class Witness {
 public:
  // The witness gives up once it has used up `*budget`, in executions of the reference model.
  explicit Witness(uint64_t* budget) : budget_(budget) {}

  bool PlaceVersion(const HintedVersion& version);
  // Describes the operation at which PlaceVersion has failed.
  std::string Obstacle() const;

 private:
  bool TryVersion(HintedVersion version, bool reads_first);
  void PlaceLoose(HintedVersion& version, size_t logged_done);
  bool PlaceRead(HintedVersion& version, size_t logged_done);
  bool PlaceNext(const Operation& next);
  bool PlaceNameless(HintedVersion& version);
  bool FitsHere(const Operation& operation);
  bool Fits(const reference::Step& step, reference::Possibilities* state);
  // Appends `operation` to the order. Returns false if it was not done, or if an operation that
  // started after its end is already placed.
  bool Place(const Operation& operation);

  uint64_t* budget_;
  reference::Possibilities state_;
  const Operation* stuck_at_ = nullptr;
  uint64_t latest_start_ = 0;  // the latest start among the placed operations
};

bool Witness::Place(const Operation& operation) {
  if (operation.fate == Fate::kNotDone || operation.end < latest_start_) return false;
  latest_start_ = std::max(latest_start_, operation.start);
  return true;
}

bool Witness::Fits(const reference::Step& step, reference::Possibilities* state) {
  uint64_t executions = 0;
  const bool fits = *budget_ > 0 && Apply(step, state, &executions) == reference::Fit::kFits;
  *budget_ -= std::min(*budget_, executions);
  return fits;
}

bool Witness::FitsHere(const Operation& operation) {
  reference::Possibilities copy = state_;
  return Fits(StepOf(operation), &copy) && copy == state_;
}

// Places every loose operation (one whose position the log does not give) that fits here, as early
// as real time allows. A later position is never better, because it can only follow more starts.
void Witness::PlaceLoose(HintedVersion& version, size_t logged_done) {
  uint64_t least_end = LeastEnd(version, logged_done);
  std::vector<const Operation*> rest;
  for (const Operation* operation : version.loose) {
    if (operation->start < least_end && FitsHere(*operation) && Place(*operation)) continue;
    rest.push_back(operation);
    least_end = std::min(least_end, operation->end);
  }
  version.loose = std::move(rest);
}

// Appends the operation to the order if it is consistent with the operations placed so far. The
// replies in the log tell which of several possible effects an unanswered operation has had.
bool Witness::PlaceNext(const Operation& next) {
  reference::Step step = StepOf(next);
  if (step.replies == nullptr && !next.logged_replies.empty()) step.replies = &next.logged_replies;
  reference::Possibilities after = state_;
  if (!Fits(step, &after) || !Place(next)) return false;
  state_ = std::move(after);
  return true;
}

// Appends to the order the first operation whose position the log does not give and whose answer
// agrees with the model. Returns false if there is none. An operation that started after an
// unplaced one had ended is not considered, because that order would violate real time.
bool Witness::PlaceNameless(HintedVersion& version) {
  uint64_t least_end = Operation::kNever;
  for (auto at = version.loose.begin(); at != version.loose.end(); ++at) {
    if ((*at)->start > least_end) break;
    if (PlaceNext(**at)) {
      version.loose.erase(at);
      return true;
    }
    least_end = std::min(least_end, (*at)->end);
  }
  return false;
}

// Places the first loose read that fits here, even if it changes the state of the model.
bool Witness::PlaceRead(HintedVersion& version, size_t logged_done) {
  const uint64_t least_end = LeastEnd(version, logged_done);
  const auto placed = std::ranges::find_if(version.loose, [&](const Operation* operation) {
    return operation->start < least_end && !MayWrite(*operation) && PlaceNext(*operation);
  });
  if (placed == version.loose.end()) return false;
  version.loose.erase(placed);
  return true;
}

// A read that finds a key expired changes the state of the model, so it matters whether it comes
// before or after the writes of its entry. The log does not tell, so both orders are tried.
bool Witness::PlaceVersion(const HintedVersion& version) {
  if (version.logged.empty() || version.loose.empty())
    return TryVersion(version, /*reads_first=*/false);
  Witness other = *this;
  if (TryVersion(version, /*reads_first=*/false)) return true;
  if (!other.TryVersion(version, /*reads_first=*/true)) return false;
  *this = std::move(other);
  return true;
}

bool Witness::TryVersion(HintedVersion version, bool reads_first) {
  for (size_t i = 0; i <= version.logged.size(); ++i) {
    const bool logged = i < version.logged.size();
    do {
      PlaceLoose(version, i);
    } while (reads_first && PlaceRead(version, i));
    while (logged ? !PlaceNext(*version.logged[i]) : !version.loose.empty()) {
      stuck_at_ = logged ? version.logged[i] : version.loose.front();
      if (!PlaceNameless(version)) return false;
      PlaceLoose(version, i);
    }
  }
  return true;
}

std::string Witness::Obstacle() const {
  constexpr size_t kShownMax = 300;
  reference::Possibilities state = state_;
  const Operation rest = WithoutFittingCommands(*stuck_at_, &state);
  const std::string replies = RepliesInWords(RightReplies(StepOf(rest), state));
  return "the order of the log fails at " + ToString(rest).substr(0, kShownMax) +
         ", where the model has " + reference::InWords(state.states[0]).substr(0, kShownMax) +
         " and replies " + replies.substr(0, kShownMax);
}

}  // namespace

bool ProvenByWitness(const std::vector<Operation>& operations, std::string* obstacle) {
  uint64_t budget = 2'000'000 + 1000 * operations.size();
  Witness witness(&budget);
  for (const HintedVersion& version : SortByHints(operations)) {
    if (witness.PlaceVersion(version)) continue;
    if (obstacle != nullptr && budget > 0) *obstacle = witness.Obstacle();
    return false;
  }
  return true;
}

}  // namespace paxosstore::sim
