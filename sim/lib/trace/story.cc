#include "sim/lib/trace/story.h"

#include <algorithm>
#include <bit>
#include <map>
#include <string>
#include <utility>

namespace paxsim {
namespace {

using StoryList = TraceLine::List;

// A line with this score is kept before all ranked lines.
constexpr int kEssential = 1000;
// A text that occurs more often than this is periodic, and is shown only this often.
constexpr size_t kEqualLinesMax = 3;
// A place in the code that decides this often in one run counts as routine.
constexpr size_t kRoutineUses = 64;

struct StoryCandidate {
  TraceLine line;
  std::string pattern;
  int score = 0;
  bool kept = false;
};

// Returns about the binary logarithm of `count`, and 0 for 0.
int Magnitude(size_t count) { return static_cast<int>(std::bit_width(count)); }

std::vector<StoryCandidate> CandidatesOf(const Trace& trace, const StoryFocus& focus,
                                         std::vector<TraceLine> lines) {
  // An object that no client uses, such as the list of members, may affect all others.
  std::set<ObjectIndex> unrelated;
  for (const TracedOperation& operation : trace.operations) {
    if (!focus.objects.empty() && !focus.objects.contains(operation.object))
      unrelated.insert(operation.object);
  }
  unrelated.erase(kNoObject);
  const auto is_in_past = [&](const TraceLine& line) {
    if (line.node == NodeId() || line.node.value() > trace.nodes ||
        line.list == StoryList::kNodeStates)
      return true;
    // Oracles compare the replicas of an object, whether or not these have heard of each other.
    if (focus.objects.contains(line.object)) return true;
    return focus.past.contains(line.node) && line.at.event <= focus.past.at(line.node);
  };
  const bool concerns_votes = trace.failure.has_value() && trace.failure->entry != EntryNumber();
  std::vector<StoryCandidate> candidates;
  for (TraceLine& line : lines) {
    if (line.list == StoryList::kFaults && line.row == 0 && trace.faults.size() == 1 &&
        !trace.faults[0].injects)
      continue;  // There was no fault to end.
    if (line.at.event > focus.end.event || !is_in_past(line)) continue;
    if (unrelated.contains(line.object) && line.at.event != focus.end.event) continue;
    const bool is_volatile = line.list == StoryList::kStates &&
                             trace.states[line.row].where == TracedState::Where::kMemory;
    if (is_volatile && !concerns_votes) continue;
    std::string pattern = PatternOf(line.text);
    candidates.push_back({std::move(line), std::move(pattern)});
  }
  return candidates;
}

// Returns the score that `line` has for its kind alone.
int ScoreOfKind(const Trace& trace, const TraceLine& line) {
  switch (line.list) {
    case StoryList::kFaults:
    case StoryList::kSyncs:
      return 60;
    case StoryList::kNodeStates:
      return trace.faults.empty() || line.at.event < trace.faults.front().at.event ? 10 : 50;
    case StoryList::kDecisions:
      return 35;
    case StoryList::kOperations:
      return line.object == kNoObject ? 30 : 45;
    case StoryList::kChosen:
      return 25;
    case StoryList::kStates:
      return trace.states[line.row].where == TracedState::Where::kPlatter ? 15 : 0;
    case StoryList::kMessages:
      return trace.messages[line.row].end == FrameEnd::kDelivered ? 5 : 10;
    case StoryList::kNotes:
      break;
  }
  const Topic topic = trace.notes[line.row].topic;
  return topic == Topic::kPowerCut                          ? 65
         : topic == Topic::kFile || topic == Topic::kClient ? 15
                                                            : 30;
}

// Adds to the scores of the lines that are near an anchor, or shortly before a power cut that has
// lost data. Distances are counted in lines, so that idle time does not matter.
void ScoreNearness(const Trace& trace, const StoryFocus& focus,
                   std::vector<StoryCandidate>& candidates) {
  std::set<size_t> anchors;
  for (const uint64_t event : focus.anchors) {
    anchors.insert(static_cast<size_t>(
        std::ranges::upper_bound(candidates, event, {},
                                 [](const StoryCandidate& one) { return one.line.at.event; }) -
        candidates.begin()));
  }
  std::map<NodeId, int> before_loss;
  for (size_t i = candidates.size(); i-- > 0;) {
    const auto next = anchors.upper_bound(i);
    size_t distance = next == anchors.end() ? candidates.size() : *next - i;
    if (next != anchors.begin()) distance = std::min(distance, 4 * (i + 1 - *std::prev(next)));
    const TraceLine& line = candidates[i].line;
    int& bonus = before_loss[line.node];
    const bool is_loss =
        line.list == StoryList::kNotes && trace.notes[line.row].topic == Topic::kPowerCut;
    bonus = is_loss ? 30 : std::max(0, bonus - 2);
    candidates[i].score += bonus - 5 * Magnitude(distance);
  }
}

// Adds to the scores of the lines that share rare words with the failure's message.
void ScoreWords(const StoryFocus& focus, std::vector<StoryCandidate>& candidates) {
  std::map<std::string_view, std::set<size_t>> lines_with;
  for (const std::string& word : focus.words) {
    if (word.size() > 4 || (word.size() > 1 && PatternOf(word) != word)) lines_with[word];
  }
  for (size_t i = 0; i < candidates.size(); ++i) {
    for (const std::string_view word : SplitIntoWords(candidates[i].line.text)) {
      if (const auto found = lines_with.find(word); found != lines_with.end())
        found->second.insert(i);
    }
  }
  std::map<size_t, int> bonuses;
  for (const auto& [word, lines] : lines_with) {
    for (const size_t i : lines)
      bonuses[i] += 3 * (Magnitude(candidates.size() / lines.size()) - 1);
  }
  for (const auto& [i, bonus] : bonuses) candidates[i].score += std::min(bonus, 30);
}

// Adds to the scores of the last two operations on each file that a power cut has changed.
void ScoreLostFiles(const Trace& trace, std::vector<StoryCandidate>& candidates) {
  std::map<std::pair<NodeId, std::string_view>, int> wanted;
  for (size_t i = candidates.size(); i-- > 0;) {
    const TraceLine& line = candidates[i].line;
    if (line.list != StoryList::kNotes) continue;
    const TracedNote& note = trace.notes[line.row];
    // The name of the file is the last word before the remainder of such a note.
    const std::string_view text = std::string_view(note.text).substr(
        0, std::min(note.text.find(" in the power cut"), note.text.find(" (")));
    const std::pair file(line.node, text.substr(text.rfind(' ') + 1));
    if (note.topic == Topic::kPowerCut) wanted[file] = 2;
    if (note.topic == Topic::kFile && wanted[file]-- > 0) candidates[i].score += 30;
  }
}

void ScoreSubjects(const Trace& trace, const StoryFocus& focus, size_t lines_max,
                   std::vector<StoryCandidate>& candidates) {
  std::map<std::string_view, size_t> occurrences;
  std::map<std::string_view, size_t> uses;
  for (const StoryCandidate& one : candidates) ++occurrences[one.pattern];
  for (const TracedDecision& decision : trace.decisions) ++uses[decision.source];
  const EntryNumber entry = trace.failure.has_value() ? trace.failure->entry : EntryNumber();
  // A decision without an object probably concerns the object that the rest of its event does.
  std::set<uint64_t> events_of_objects;
  for (const StoryCandidate& one : candidates) {
    if (focus.objects.contains(one.line.object)) events_of_objects.insert(one.line.at.event);
  }
  for (auto& [line, pattern, score, kept] : candidates) {
    if (line.list == StoryList::kDecisions && line.object == kNoObject &&
        events_of_objects.contains(line.at.event))
      score += 15;
    score += ScoreOfKind(trace, line);
    if (line.list == StoryList::kDecisions)
      score += std::max(0, 20 - 5 * Magnitude(occurrences[pattern]));
    // In a long run, a decision that is taken ten times is still rare beside the routine ones.
    if (line.list == StoryList::kDecisions)
      score -= 5 * Magnitude(uses[trace.decisions[line.row].source] / kRoutineUses);
    // The programs on other machines, such as an operator's tools, decide little but change much.
    if (line.list == StoryList::kDecisions && line.node.value() > trace.nodes) score += 35;
    if (line.object != kNoObject && !focus.objects.empty() && !focus.objects.contains(line.object))
      score -= 20;
    if (line.at.event == focus.end.event) score += 10;
    if (focus.chain.contains(line.at.event)) score += 15;
    if (focus.nodes.contains(line.node)) score += 12;
    if (focus.objects.contains(line.object))
      score += entry != EntryNumber() && line.entry == entry ? 35 : 20;
    if (line.list == StoryList::kFaults && trace.faults.size() <= lines_max / 3)
      score += kEssential;
    if (line.list == StoryList::kOperations && focus.operations.contains(line.row))
      score += focus.operations.size() <= lines_max / 4 ? kEssential : 30;
    if (focus.stall.has_value() && line.list == focus.stall->last_progress.list &&
        line.row == focus.stall->last_progress.row)
      score += kEssential;
  }
}

// Returns the event of the first fault or operation, or 0 if there is none. The start-up before it
// is much the same in every run.
uint64_t EndOfStartUp(const std::vector<StoryCandidate>& candidates, const Trace& trace) {
  for (const StoryCandidate& one : candidates) {
    const TraceLine& line = one.line;
    const bool is_down = line.list == StoryList::kNodeStates &&
                         trace.node_states[line.row].state == TracedNode::State::kDown;
    const bool is_request =
        line.list == StoryList::kOperations ||
        (line.list == StoryList::kNotes && trace.notes[line.row].topic == Topic::kClient);
    if (line.list == StoryList::kFaults || is_request || line.object != kNoObject)
      return line.at.event;
    if (is_down) break;
  }
  return 0;
}

// Keeps the best `lines_max` candidates. Each repetition of a pattern or a source line lowers the
// score.
void KeepBest(const Trace& trace, size_t lines_max, std::vector<StoryCandidate>& candidates) {
  std::vector<StoryCandidate*> ranking;
  for (size_t i = candidates.size(); i-- > 0;) ranking.push_back(&candidates[i]);
  std::ranges::stable_sort(ranking, std::greater(), &StoryCandidate::score);
  std::map<std::string_view, size_t> patterns, texts, sources;
  std::vector<StoryCandidate*> distinct;
  for (StoryCandidate* one : ranking) {
    const std::string_view text = one->line.text;
    const size_t equal = texts[text.substr(0, text.find("  ("))]++;
    const bool is_fault =
        one->line.list == StoryList::kFaults || one->line.list == StoryList::kNodeStates;
    if (equal >= kEqualLinesMax && !is_fault) continue;
    one->score -= 10 * Magnitude(patterns[one->pattern]++) + (is_fault ? 0 : 10 * Magnitude(equal));
    if (one->line.list == StoryList::kDecisions)
      one->score -= 6 * Magnitude(sources[trace.decisions[one->line.row].source]++);
    distinct.push_back(one);
  }
  std::ranges::stable_sort(distinct, std::greater(), &StoryCandidate::score);
  const uint64_t started = EndOfStartUp(candidates, trace);
  size_t kept = 0, early = 0;
  for (StoryCandidate* one : distinct) {
    if (one->line.at.event < started && ++early > lines_max / 6) continue;
    one->kept = ++kept <= lines_max;
  }
}

}  // namespace

Story SelectStory(const Trace& trace, size_t lines_max) {
  Story story;
  std::vector<TraceLine> lines = LinesOf(trace);
  story.focus = FocusOf(trace, lines);
  std::vector<StoryCandidate> candidates = CandidatesOf(trace, story.focus, std::move(lines));
  ScoreSubjects(trace, story.focus, lines_max, candidates);
  ScoreNearness(trace, story.focus, candidates);
  ScoreLostFiles(trace, candidates);
  ScoreWords(story.focus, candidates);
  KeepBest(trace, lines_max, candidates);
  std::map<std::pair<NodeId, std::string_view>, size_t> left_out;
  for (const StoryCandidate& one : candidates)
    left_out[{one.line.node, one.pattern}] += one.kept ? 0 : 1;
  for (const StoryCandidate& one : candidates) {
    if (one.kept)
      story.lines.push_back({one.line, std::exchange(left_out[{one.line.node, one.pattern}], 0)});
  }
  story.left_out = candidates.size() - story.lines.size();
  return story;
}

}  // namespace paxsim
