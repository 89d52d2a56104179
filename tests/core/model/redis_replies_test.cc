// Commands and the replies they get, one a line: those that a real Redis has confirmed
// (confirm_replies.py), and those of commands that are our own.
#include <gtest/gtest.h>

#include <charconv>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command_table.h"
#include "core/model/reply.h"
#include "tests/core/elements/map_view.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

char Unescape(std::string_view text, size_t& i) {
  if (text[i] != '\\') return text[i++];
  char kind = text[i + 1];
  i += 2;
  if (kind == 'n') return '\n';
  if (kind == 'r') return '\r';
  if (kind == 't') return '\t';
  if (kind != 'x') return kind;
  int byte = 0;
  std::from_chars(text.data() + i, text.data() + i + 2, byte, 16);
  i += 2;
  return static_cast<char>(byte);
}

std::vector<std::string> Words(std::string_view text) {
  std::vector<std::string> words;
  for (size_t i = 0; i < text.size(); ++i) {
    std::string& word = words.emplace_back();
    bool quoted = text[i] == '"';
    if (quoted) ++i;
    while (i < text.size() && text[i] != (quoted ? '"' : ' ')) word += Unescape(text, i);
    if (quoted) ++i;
  }
  return words;
}

// The working directory of tests is the source root.
struct Transcript {
  const char* path;
  int lines_min;
};
constexpr Transcript kTranscripts[] = {{"tests/core/model/redis_replies.txt", 450},
                                       {"tests/core/model/table_replies.txt", 100}};

WholeState At(int64_t stamp_ms) {
  WholeState state;
  state.head.stamp_ms = stamp_ms;
  return state;
}

// The elements may turn out to be damaged at any place. What the command then says is discarded,
// but it has to end.
void RunOnDamagedElements(const std::vector<std::string>& words, const WholeState& state) {
  constexpr uint64_t kReadsMax = 60;
  const auto command = ParseCommand(words);
  if (!std::holds_alternative<Command>(command)) return;
  ElementMap elements;
  ApplyTo(state.elements.Batch(), elements);
  bool damaged = !elements.empty();
  for (uint64_t reads = 0; damaged && reads < kReadsMax; ++reads) {
    const MapView view(&elements, reads);
    ElementOverlay overlay(&view);
    ObjectState head = state.head;
    Evaluate(std::get<Command>(command), head, overlay);
    damaged = !overlay.status().ok();
  }
}

// Whatever it answers, it has to end, and leave what can be stored, passed on and dumped.
void RunAndLookAtWhatIsLeft(const std::vector<std::string>& words, const WholeState& before) {
  const auto parsed = ParseCommand(words);
  const auto* const command = std::get_if<Command>(&parsed);
  if (command == nullptr) return;
  WholeState state = before;
  const Evaluation result = Evaluate(*command, state);
  const auto decoded = DecodeReplies(EncodeReplies({result.reply}));
  EXPECT_TRUE(decoded.ok() && decoded->at(0) == result.reply) << testing::PrintToString(words);
  const bool failed = result.reply.kind == Reply::Kind::kError;
  if (!result.changed || (failed && command->spec->group != CommandGroup::kScripting)) {
    EXPECT_TRUE(state == before) << "changes the state: " << testing::PrintToString(words);
    return;
  }
  EXPECT_TRUE(DecodeObjectState(Encode(state.head)).ok()) << testing::PrintToString(words);
  for (const std::string_view key : command->Keys()) {
    const Reply dump = RunCommand({"DUMP", std::string(key)}, state).reply;
    if (dump.kind == Reply::Kind::kNull) continue;
    const Reply restored =
        RunCommand({"RESTORE", std::string(key), "0", dump.text, "REPLACE"}, state).reply;
    EXPECT_EQ(ToString(restored), "OK") << testing::PrintToString(words);
  }
}

// The sanitizers see more here than the assertions do.
void RunWithExtremeArguments(const std::vector<std::string>& words, const WholeState& state) {
  for (size_t i = 1; i < words.size(); ++i) {
    RunAndLookAtWhatIsLeft({words.begin(), words.begin() + static_cast<ptrdiff_t>(i)}, state);
    std::vector<std::string> changed = words;
    for (const char* extreme :
         {"", "0", "-1", "-2147483648", "4294967296", "9223372036854775807", "-9223372036854775808",
          "18446744073709551615-18446744073709551615", "1e308", "-inf", "nan"}) {
      changed[i] = extreme;
      RunAndLookAtWhatIsLeft(changed, state);
    }
  }
}

class RepliesTest : public testing::TestWithParam<Transcript> {};

TEST_P(RepliesTest, EveryReplyOfTheScriptIsGiven) {
  const char* const path = GetParam().path;
  std::ifstream file(path);
  ASSERT_TRUE(file.is_open()) << path;
  WholeState state;
  int checked = 0;
  std::string line;
  for (int number = 1; std::getline(file, line); ++number) {
    // The years 2024 and later are in the future of this clock, as the table supposes.
    if (line.starts_with('=')) state = At(1'700'000'000'000);
    if (line.empty() || line[0] == '=' || line[0] == '#') continue;
    size_t arrow = line.find(" => ");
    ASSERT_NE(arrow, std::string::npos) << path << ":" << number;
    WholeState before = state;
    const std::vector<std::string> words = Words(line.substr(0, arrow));
    RunOnDamagedElements(words, state);
    RunWithExtremeArguments(words, state);
    Evaluation result = RunCommand(words, state);
    EXPECT_EQ(ToString(result.reply), line.substr(arrow + 4))
        << path << ":" << number << ": " << line;
    if (!result.changed || result.reply.kind == Reply::Kind::kError) {
      EXPECT_TRUE(state == before) << path << ":" << number << ": changes the state: " << line;
    }
    ++checked;
  }
  EXPECT_GT(checked, GetParam().lines_min);
}

INSTANTIATE_TEST_SUITE_P(All, RepliesTest, testing::ValuesIn(kTranscripts), [](const auto& script) {
  return std::string(script.param.path).find("redis") != std::string::npos ? "Redis" : "Tables";
});

}  // namespace
}  // namespace paxosstore::model
