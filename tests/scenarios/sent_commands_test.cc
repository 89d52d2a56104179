// The stock campaign sends every command and option of the product, except those in kNotSent.
//
// What the product has is never read from the grammar. Commands and subcommands come from the
// product's tables, and option words from its sources. Which data command takes which of these
// words is found by trying them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>

#include "absl/strings/ascii.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "net/server/server_command.h"
#include "scenarios/loader.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/run/run.h"
#include "sim/store/run/swarm.h"
#include "tests/nightly/nightly.h"
#include "tools/paxosctl/program.h"
#include "tools/paxosstored/program.h"

namespace paxosstore::sim {
namespace {

// Maps what is not sent to the reason. A name is a command, a command with one of its words, such
// as "zadd gt", or a word of any command, such as "* gt".
const std::map<std::string, const char*> kNotSent = {
    {"* start", "only the operator sends it, with `paxosctl move-keys`"},
    {"* status", "only the operator sends it, with `paxosctl move-keys`"}};

// A campaign of 1,000 runs has about this many of each swarm, or more.
constexpr uint64_t kStockSeeds = 400;

// Returns the words with which the product compares arguments.
std::set<std::string> OptionWordsInSources() {
  const std::regex comparison(R"re(\b(?:EqualsIgnoreCase|SameWord|[Ii]s)\([^";]*"([^"]+)"\))re");
  std::set<std::string> words;
  for (const char* folder : {"core/model", "net/server"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);) {
        if (line.find("\")") == line.npos) continue;
        for (std::sregex_iterator it(line.begin(), line.end(), comparison), end; it != end; ++it)
          words.insert((*it)[1]);
      }
    }
  }
  return words;
}

bool SucceedsWithoutKeys(const Words& line) {
  const auto parsed = model::ParseCommand(line);
  const auto* const command = std::get_if<model::Command>(&parsed);
  model::WholeState state;
  return command != nullptr && Evaluate(*command, state).reply.kind != model::Reply::Kind::kError;
}

class SentCommands : public testing::Test {
 protected:
  SentCommands() {
    for (const std::string& word : options_) wanted_.insert("* " + word);
    for (const model::CommandSpec& spec : model::AllCommands()) wanted_.emplace(spec.name);
    for (const net::ServerCommand& command : net::AllServerCommands()) {
      const std::string& name = *wanted_.emplace(command.name).first;
      for (const net::ServerCommand& sub : command.subcommands)
        wanted_.insert(name + " " + std::string(sub.name));
    }
  }

  void Note(Words line) {
    for (std::string& word : line) absl::AsciiStrToLower(&word);
    sent_.insert(line[0]);
    if (line.size() > 1) sent_.insert(line[0] + " " + line[1]);
    for (const std::string& word : line) {
      if (options_.contains(word)) sent_.insert({"* " + word, line[0] + " " + word});
    }
    if (line.size() < 8 && !line[0].starts_with("eval") &&
        !probed_.contains({line[0], line.size()}) && SucceedsWithoutKeys(line)) {
      probed_.emplace(line[0], line.size());
      ProbeOptions(line);
    }
  }

  void Note(const std::vector<model::Command>& commands) {
    for (const model::Command& command : commands) {
      Words line = command.args;
      line.emplace(line.begin(), command.spec->name);
      Note(std::move(line));
    }
  }

  // Inserts each word, with up to two values, at each place of a valid line. It is an option of the
  // command if it is accepted where a meaningless word is not.
  void ProbeOptions(const Words& valid) {
    for (size_t at = 1; at <= valid.size(); ++at) {
      for (size_t values = 0; values <= 2; ++values) {
        Words line = valid;
        line.insert(line.begin() + static_cast<ptrdiff_t>(at), 1 + values, "1");
        line[at] = "meaningless";
        if (SucceedsWithoutKeys(line)) continue;
        for (const std::string& word : options_) {
          line[at] = word;
          if (SucceedsWithoutKeys(line)) wanted_.insert(line[0] + " " + word);
        }
      }
    }
  }

  std::string Missing() const {
    std::string missing;
    for (const std::string& name : wanted_) {
      if (!sent_.contains(name) && !kNotSent.contains(name)) missing += "'" + name + "' ";
    }
    return missing;
  }

  const Scenario shards_ = scenarios::LoadScenario("scenarios/everything.textproto").value();
  const Scenario nodes_ = scenarios::LoadScenario("scenarios/whole_nodes.textproto").value();
  const std::set<std::string> options_ = OptionWordsInSources();
  std::set<std::string> wanted_, sent_;
  std::set<std::pair<std::string, size_t>> probed_;  // commands and lengths of lines
};

// This test runs nothing. It draws as many data commands as a short run of each seed has.
TEST_F(SentCommands, StockWorkloadsDrawAll) {
  RandomStream random(1, nullptr);
  for (uint64_t seed = 1; seed <= kStockSeeds; ++seed) {
    for (const Scenario* swarm : {&shards_, &nodes_}) {
      const WorkloadSpec workload = DrawSwarm(*swarm, seed).workload;
      // An option does not count as sent if only a random edit has put it into a command.
      if (workload.transaction_length > 0) continue;
      const CommandMaker maker(&workload);
      for (uint64_t i = 0; i < 200; ++i) Note(maker.Draw(maker.DrawObject(random), i, random));
    }
  }
  std::set<const CommandForm*> of_data;
  for (size_t type = 0; type < model::kKeyTypes; ++type) {
    for (const CommandForm* form : FormsFor(static_cast<model::KeyType>(type)))
      of_data.insert(form);
  }
  for (const CommandForm& form : AllForms()) {
    for (int i = 0; i < 300 && !of_data.contains(&form); ++i) {
      const std::string text = absl::StrJoin(DrawCommand(form, {}, random).words, " ");
      for (const absl::string_view request : absl::StrSplit(text, " ; "))
        Note(Words(absl::StrSplit(request, ' ')));
    }
  }
  Note(Words{"client", "once", "again"});  // Only a retry has this word, so only a run shows it.
  EXPECT_EQ(Missing(), "")
      << "add these to the grammar in sim/store/clients/workload/commands, or to kNotSent";
  for (const auto& [name, reason] : kNotSent)
    EXPECT_TRUE(wanted_.contains(name) && !sent_.contains(name))
        << "remove from kNotSent: " << name;
  EXPECT_THAT(wanted_, testing::IsSupersetOf({"* skipme", "* justid", "* where", "zadd gt",
                                              "sort limit", "client kill"}))
      << "the options of the product are no longer found";
}

TEST_F(SentCommands, StockRunsSendAll) {
  if (!IsNightly()) GTEST_SKIP() << "This test takes minutes, so it is nightly.";
  const auto node = [](System& system, const std::vector<std::string>& flags, ShardTap* tap) {
    return RunPaxosstored(system, flags, "simulated", tap);
  };
  SetNodePrograms({node, admin::RunPaxosctl});
  RunOptions taped, traced;
  taped.choices = true;
  traced.trace = [this](const std::string& line) {
    const Words halves = absl::StrSplit(line, absl::MaxSplits(": sends ", 1));
    if (halves.size() == 2) Note(Words(absl::StrSplit(halves[1], ' ')));
  };
  for (uint64_t seed = 1; seed <= kStockSeeds && !Missing().empty(); ++seed) {
    const Scenario written = WrittenOut(shards_, RunScenario(shards_, seed, taped));
    for (const ScriptedOperation& operation : written.workload.script) Note(operation.commands);
    RunScenario(nodes_, seed, traced);
  }
  EXPECT_EQ(Missing(), "");
}

}  // namespace
}  // namespace paxosstore::sim
