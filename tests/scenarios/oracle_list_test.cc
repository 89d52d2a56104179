// Each oracle has one promise, and the documents list them all.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

std::string ReadSource(const std::filesystem::path& path) {
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

void AddMatches(const std::string& text, const char* pattern, std::set<std::string>* found) {
  const std::regex wanted(pattern);
  for (std::sregex_iterator at(text.begin(), text.end(), wanted), end; at != end; ++at) {
    found->insert((*at)[1]);
  }
}

// Names by which the simulator's sources report failures: as constants, and said at the place.
struct NamesInSources {
  std::set<std::string> names;
  std::set<std::string> others;  // first arguments of Judge::Fail that are no literal
};

NamesInSources InTheSources() {
  NamesInSources oracles;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("sim/store")) {
    if (entry.path().extension() != ".h" && entry.path().extension() != ".cc") continue;
    // Runs with real nodes have verdicts of their own.
    if (entry.path().string().starts_with("sim/store/real/")) continue;
    const std::string text = ReadSource(entry.path());
    AddMatches(text, R"re(ORACLE(?:_PROMISE|_PART)?\(\s*\w+,\s*"([^"]+)")re", &oracles.names);
    AddMatches(text, R"re(constexpr char k\w*Name\[\] = "([^"]+)")re", &oracles.names);
    AddMatches(text, R"re(constexpr char kSomethingAcknowledged\[\] = "([^"]+)")re",
               &oracles.names);
    AddMatches(text, R"re([jJ]udge(?:_|\(\))?(?:\.|->)Fail\(\s*"([^"]+)")re", &oracles.names);
    AddMatches(text, R"re([jJ]udge(?:_|\(\))?(?:\.|->)Fail\(\s*([^"\s,][^,]*),)re",
               &oracles.others);
  }
  oracles.others.erase("kHistoryUndecided");  // This verdict of the library breaks no promise.
  return oracles;
}

TEST(OraclePromises, NoOracleOfTheSimulatorIsMissing) {
  const NamesInSources oracles = InTheSources();
  EXPECT_GE(oracles.names.size(), OraclePromises().size());
  for (const std::string& oracle : oracles.names) {
    EXPECT_NE(PromiseOf(oracle), "") << oracle << ": declare it with ORACLE_PROMISE";
  }
}

// If this fails, the test above does not see all names any more.
TEST(OraclePromises, AllNamesAreLiteralsOrConstantsOfThatForm) {
  const std::string constant = "([A-Za-z]+::)?k[A-Za-z]*Name";
  const std::string choice = ".* \\? " + constant + " : " + constant;
  EXPECT_THAT(InTheSources().others,
              testing::Each(testing::MatchesRegex("oracle|context_.name|kSomethingAcknowledged|" +
                                                  constant + "|" + choice)));
}

TEST(OraclePromises, NoNameIsDeclaredTwice) {
  const std::vector<std::string> names = OracleNames();
  const auto twice = std::ranges::adjacent_find(names);
  EXPECT_TRUE(twice == names.end()) << *twice;
}

TEST(OraclePromises, TheReadmeListsThemAll) {
  const std::string path = "sim/store/oracles/README.md", folder = "sim/store/";
  const std::string head = "| oracle | promise |\n|---|---|\n";
  const std::string old_text = ReadSource(path);
  std::ostringstream text;
  text << old_text.substr(0, old_text.find(head)) << head;
  for (const auto& [name, promise, file] : OraclePromises()) {
    text << "| [" << name << "](../" << file.substr(file.rfind(folder) + folder.size()) << ") | "
         << promise << " |\n";
  }
  if (std::getenv("REWRITE_GOLDEN") != nullptr) std::ofstream(path) << text.str();
  EXPECT_EQ(ReadSource(path), text.str()) << "run this test with REWRITE_GOLDEN=1";
}

TEST(OraclePromises, NobodyPromisesUnderAnUnknownName) { EXPECT_EQ(PromiseOf("no such"), ""); }

}  // namespace
}  // namespace paxosstore::sim
