// Guided campaigns of a simulated test whose bug needs both rare settings and luck.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/check.h>
#include <paxsim/commands.h>
#include <paxsim/swarm_seed.h>
#include <paxsim/test_case.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "absl/strings/str_split.h"
#include "sim/lib/campaign/corpus.h"
#include "sim/lib/campaign/results_file.h"

namespace paxsim {
namespace {

bool HasRareSettings(uint64_t seed) { return SwarmSeed(seed) % 100 == 10; }

void RareSettingsAndLuck(Sim& sim) {
  sim.Nodes(1, [](Node&) { PAXSIM_SOMETIMES("common"); });
  sim.RunFor(Milliseconds(1));
  if (HasRareSettings(sim.seed())) PAXSIM_SOMETIMES("rare");
  if (HasRareSettings(sim.seed()) && sim.seed() / kSwarmSeeds % 7 == 1)
    sim.Fail("luck", "it ran out");
  sim.Run();
}

class LuckySubject final : public Subject {
 public:
  absl::StatusOr<std::vector<NamedCase>> Find(const std::vector<std::string>&) const override {
    return std::vector<NamedCase>{{"lucky", test_}};
  }
  std::vector<PointInfo> RareBranches() const override { return {}; }
  StoredCase Store(const Case&) const override { return {"lucky"}; }
  absl::StatusOr<std::shared_ptr<const Case>> Restore(const StoredCase&,
                                                      const std::string&) const override {
    return test_;
  }

 private:
  const std::shared_ptr<const Case> test_ =
      std::make_shared<TestCase>("lucky", RareSettingsAndLuck, Options{.thorough = true});
};

class GuidedSearchTest : public testing::Test {
 protected:
  GuidedSearchTest() {
    EXPECT_NE(::mkdtemp(folder_.data()), nullptr);
    std::filesystem::current_path(folder_);
  }
  ~GuidedSearchTest() override {
    std::filesystem::current_path(before_);
    std::filesystem::remove_all(folder_);
  }

  static int ExitCodeOf(const std::string& command) {
    std::vector<std::string> words = absl::StrSplit(command, ' ');
    std::vector<char*> argv;
    for (std::string& word : words) argv.push_back(word.data());
    LuckySubject subject;
    return RunCommands(static_cast<int>(argv.size()), argv.data(), subject, "A test.");
  }
  static int Campaign(const std::string& flags) {
    return ExitCodeOf("test campaign --rerun 0 --shrink 0s " + flags);
  }
  // Maps the planned seeds of the campaign in `out` to the seeds that ran.
  static std::map<uint64_t, uint64_t> SeedsIn(const std::string& out) {
    std::map<uint64_t, uint64_t> seeds;
    const auto add = [&](const RunRecord& run) {
      EXPECT_TRUE(seeds.emplace(run.planned_seed(), run.seed).second);
    };
    EXPECT_TRUE(ReadResults(out + "/results.jsonl", add).ok());
    return seeds;
  }

 private:
  const std::filesystem::path before_ = std::filesystem::current_path();
  std::string folder_ = (std::filesystem::temp_directory_path() / "guided-XXXXXX").string();
};

TEST_F(GuidedSearchTest, VariesOnlyRareRunsAndEachFailureReplays) {
  EXPECT_EQ(Campaign("--seeds 300"), 0);
  EXPECT_EQ(Campaign("--seeds 300 --guided --out a"), 1);
  std::set<uint64_t> variations;
  const auto check = [&](const RunRecord& run) {
    if (!run.instead_of.has_value()) return;
    variations.insert(run.seed);
    EXPECT_TRUE(HasRareSettings(run.seed));
    if (!run.failure.has_value()) return;
    EXPECT_EQ(ExitCodeOf(run.replay), 1);
  };
  ASSERT_TRUE(ReadResults("a/results.jsonl", check).ok());
  EXPECT_THAT(variations.size(), testing::AllOf(testing::Gt(70u), testing::Le(100u)));
}

TEST_F(GuidedSearchTest, NeitherJobsNorInterruptionsChangeTheRuns) {
  Campaign("--seeds 500 --guided --jobs 1 --out a");
  // There are more workers than runs that are chosen ahead, so the campaign has to wait.
  Campaign("--seeds 230 --guided --jobs 60 --out b");
  ASSERT_EQ(std::system("sed -i '/\"seed\":110,/d' b/results.jsonl"), 0);
  EXPECT_EQ(SeedsIn("b").size(), 229u);
  EXPECT_EQ(Campaign("--seeds 500 --out b --resume"), 2);
  Campaign("--seeds 500 --guided --jobs 3 --out b --resume");
  EXPECT_EQ(SeedsIn("a").size(), 500u);
  EXPECT_GT(SeedsIn("a").at(498), kSwarmSeeds);
  EXPECT_EQ(SeedsIn("a"), SeedsIn("b"));
}

TEST_F(GuidedSearchTest, TheCorpusOfMergedShardsGuidesTheNextCampaign) {
  for (const std::string shard : {"1/2", "2/2"}) {
    EXPECT_EQ(Campaign("--seeds 400 --guided --continue-past luck --out a --shard " + shard), 0);
  }
  EXPECT_EQ(ExitCodeOf("test merge a"), 0);
  const std::vector<uint64_t> corpus = ReadCorpus("a/corpus.txt").value();
  EXPECT_THAT(corpus, testing::ElementsAre(testing::Truly(HasRareSettings)));
  // No seed of this range has the rare settings.
  const std::string next = "--first-seed 1011 --seeds 99 --guided";
  EXPECT_EQ(Campaign(next), 0);
  EXPECT_EQ(Campaign(next + " --corpus a/corpus.txt --out b"), 1);
  EXPECT_EQ(ReadCorpus("b/corpus.txt").value(), corpus);
  EXPECT_EQ(Campaign(next + " --out b --resume"), 2);
}

TEST_F(GuidedSearchTest, ABadCorpusIsRefused) {
  EXPECT_EQ(Campaign("--guided --corpus bad"), 2);
  std::ofstream("bad") << "1\nx\n";
  EXPECT_THAT(ReadCorpus("bad").status().ToString(), testing::HasSubstr("bad:2:"));
}

TEST(SwarmSeed, AVariationKeepsTheFamiliesAndBuggifyPointsButNotTheSchedule) {
  const auto body = [](Sim& sim) {
    sim.Nodes(1, [](Node&) {
      for (int i = 0; i < 3000; ++i) {
        if (PAXSIM_BUGGIFY("point")) PAXSIM_SOMETIMES("fired");
      }
    });
    sim.Faults(Swarm{Pauses({.every = Milliseconds(100)})});
    sim.Run();
  };
  const TestCase test("swarm", body, {.thorough = true});
  std::set<std::pair<bool, bool>> settings;
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    const RunResult a = test.Run(seed, {}), b = test.Run(seed + kSwarmSeeds, {});
    EXPECT_EQ(a.faults.empty(), b.faults.empty());
    EXPECT_EQ(a.sometimes.contains("fired"), b.sometimes.contains("fired"));
    EXPECT_TRUE(a.faults.empty() || a.trace_hash != b.trace_hash);
    settings.emplace(a.faults.empty(), a.sometimes.contains("fired"));
  }
  EXPECT_EQ(settings.size(), 4u);
}

}  // namespace
}  // namespace paxsim
