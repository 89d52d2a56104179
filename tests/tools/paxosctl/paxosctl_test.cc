// What paxosctl says of folders that the real store has made, and that it changes none.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <sstream>
#include <tuple>
#include <vector>

#include "tests/tools/paxosctl/real_shard.h"
#include "tests/tools/paxosctl/shell.h"

namespace paxosstore::admin {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

uint64_t EndOf(const json& record) {
  return record["offset"].get<uint64_t>() + record["bytes"].get<uint64_t>();
}

std::vector<json> Lines(const Said& said) {
  std::vector<json> lines;
  std::istringstream text(said.text);
  for (std::string line; std::getline(text, line);) lines.push_back(json::parse(line));
  return lines;
}

class PaxosctlTest : public FolderTest {
 protected:
  // A log of several segments; "cart7" was written once, in the middle, and all is durable.
  void MakeLog(const std::string& folder) {
    RealShard shard(folder);
    for (uint64_t i = 1; i <= 30; ++i)
      shard.Write(i == 15 ? "cart7" : "user:" + std::to_string(i), 1);
  }
  std::vector<json> Dump(const std::string& more) {
    const Said said = Paxosctl("log dump --json " + folder_ + more);
    EXPECT_EQ(said.code, 0) << said.text;
    return Lines(said);
  }
  std::string FileOf(const json& record) {
    for (const json& shard : Lines(Paxosctl("log verify --json " + folder_))) {
      for (const json& segment : shard["segments"]) {
        if (segment["segment"] == record["segment"])
          return folder_ + "/" + segment["file"].get<std::string>();
      }
    }
    ADD_FAILURE() << "no file has " << record;
    return "";
  }
};

TEST_F(PaxosctlTest, ASoundLogIsSaidToBeSound) {
  MakeLog(folder_);
  const Said said = Paxosctl("log verify " + folder_);
  EXPECT_EQ(said.code, 0);
  EXPECT_THAT(said.text,
              AllOf(HasSubstr("\nsound\n"), Not(HasSubstr("damaged")), HasSubstr("log-000001")));
  EXPECT_GE(Lines(Paxosctl("log verify --json " + folder_))[0]["segments"].size(), 3u);
}

TEST_F(PaxosctlTest, AWriteIsDumpedWithItsPlaceAndItsBallots) {
  MakeLog(folder_);
  const std::vector<json> cart = Dump(" --object '{cart7}:items'");
  ASSERT_EQ(cart.size(), 2u);
  EXPECT_EQ(cart[0]["type"], "accept");
  EXPECT_EQ(cart[0]["accepted"], "1.1");
  EXPECT_EQ(cart[1]["type"], "chosen");
  EXPECT_EQ(cart[1]["entry"], 1);
  EXPECT_EQ(cart[1]["sequence"], cart[0]["sequence"].get<int>() + 1);
  EXPECT_EQ(Dump(" --limit 5").size(), 5u);
  EXPECT_EQ(Dump("")[0]["incarnation"], 1);
  const Said text = Paxosctl("log dump --object cart7 " + folder_);
  EXPECT_THAT(text.text, testing::ContainsRegex("accept +1 +1\\.1 +1\\.1 +[0-9]+  cart7\n"));
}

TEST_F(PaxosctlTest, ExportNamesAKeyOfWhichOnlyTheNameIsLeft) {
  {
    RealShard shard(folder_);
    shard.Promise("cart7", 1);
    for (int i = 0; i < 30; ++i) shard.Write(i == 15 ? "cart7" : "user:" + std::to_string(i), 1);
  }
  const json record = Dump(" --object cart7")[1];
  FlipByte(FileOf(record), EndOf(record) - 10);
  EXPECT_THAT(Paxosctl("export --allow-minority " + folder_).text,
              HasSubstr("cart7: cannot be read"));
}

TEST_F(PaxosctlTest, ADamagedByteIsToldWithItsPlaceAndWhoseItIs) {
  MakeLog(folder_);
  const json record = Dump(" --object cart7")[0];
  const std::string file = FileOf(record);
  FlipByte(file, EndOf(record) - 10);
  const Said said = Paxosctl("log verify " + folder_);
  EXPECT_EQ(said.code, 1);
  EXPECT_THAT(said.text,
              AllOf(HasSubstr("cart7 (damaged)"), HasSubstr("commit group checksum mismatch"),
                    HasSubstr("What next: ")));
  const json damage = Lines(Paxosctl("log verify --json " + folder_))[0]["damages"][0];
  EXPECT_EQ(folder_ + "/" + damage["file"].get<std::string>(), file);
  EXPECT_LE(damage["from"], record["offset"]);
  EXPECT_GT(damage["until"], record["offset"]);

  EXPECT_EQ(Paxosctl("log verify " + file).code, 1);
  EXPECT_EQ(Paxosctl("log verify " + FileOf(Dump(" --limit 1")[0])).code, 0);
  const Said dump = Paxosctl("log dump " + folder_);
  EXPECT_EQ(dump.code, 1);
  EXPECT_THAT(dump.text,
              AllOf(HasSubstr("damaged: commit group checksum mismatch"), HasSubstr("user:30\n")));
}

TEST_F(PaxosctlTest, ATornTailIsNoDamageAndTheNextStartCutsItOff) {
  MakeLog(folder_);
  const json last = Dump("").back();
  FlipByte(FileOf(last), EndOf(last) - 1);
  const Said said = Paxosctl("log verify " + folder_);
  EXPECT_EQ(said.code, 0);
  EXPECT_THAT(said.text, AllOf(HasSubstr("torn tail: log-"), Not(HasSubstr("damaged"))));
  RealShard{folder_};
  EXPECT_THAT(Paxosctl("log verify " + folder_).text, HasSubstr("\nsound\n"));
}

TEST_F(PaxosctlTest, AMissingLastSegmentOrMemoryFileIsDamage) {
  MakeLog(folder_);
  for (const std::string& file : {FileOf(Dump("").back()), folder_ + "/memory"}) {
    std::filesystem::rename(file, folder_ + "/aside");
    const Said said = Paxosctl("log verify " + folder_);
    EXPECT_EQ(said.code, 1) << file;
    EXPECT_THAT(said.text, HasSubstr("is missing"));
    std::filesystem::rename(folder_ + "/aside", file);
  }
}

TEST_F(PaxosctlTest, ATruncatedSegmentIsDamage) {
  MakeLog(folder_);
  const json record = Dump(" --object user:1")[0];
  std::filesystem::resize_file(FileOf(record), EndOf(record) - 10);
  const Said said = Paxosctl("log verify --json " + folder_);
  ASSERT_EQ(said.code, 1) << said.text;
  const json damages = Lines(said)[0]["damages"];
  for (const json& damage : damages) EXPECT_LE(damage["from"], damage["until"]);
}

TEST_F(PaxosctlTest, DamageThatTheNodeKnowsOfIsNoNews) {
  MakeLog(folder_);
  const json record = Dump(" --object cart7")[0];
  const std::string file = FileOf(record);
  FlipByte(file, EndOf(record) - 10);
  RealShard(folder_, true).Write("user:31", 1);
  const Said said = Paxosctl("log verify " + folder_);
  EXPECT_EQ(said.code, 0);
  EXPECT_THAT(said.text, AllOf(HasSubstr("given up"), HasSubstr("\nsound\n")));
}

TEST_F(PaxosctlTest, WhatIsNoLogIsRefusedByName) {
  std::ofstream(folder_ + "/letter.txt") << "Dear Sir or Madam, " << std::string(500, '.');
  std::ofstream(folder_ + "/empty");
  const auto refused = [&](const std::string& arguments, const std::string& why) {
    const Said said = Paxosctl(arguments);
    EXPECT_EQ(said.code, 2) << arguments;
    EXPECT_THAT(said.text, HasSubstr(why)) << arguments;
  };
  refused("log verify " + folder_ + "/letter.txt", "letter.txt: is not a log segment");
  refused("log verify " + folder_ + "/empty", "empty: is not a log segment");
  refused("log dump " + folder_ + "/letter.txt", "letter.txt: is not a log segment");
  refused("log verify " + folder_ + "/nosuch", "/nosuch: no such file or directory");
  refused("engine stats " + folder_ + "/letter.txt", "specify the directory that contains it");
  refused("engine stats " + folder_, "contains no node data");
  refused("log verify", "PATH");
  refused("log", "subcommand");
}

TEST_F(PaxosctlTest, AllShardsOfANodeAreLookedAt) {
  MakeLog(folder_ + "/shard-0");
  MakeLog(folder_ + "/shard-1");
  const std::vector<json> shards = Lines(Paxosctl("log verify --json " + folder_));
  ASSERT_EQ(shards.size(), 2u);
  EXPECT_EQ(shards[1]["folder"], folder_ + "/shard-1");
  EXPECT_EQ(Dump(" --object cart7").size(), 4u);
}

TEST_F(PaxosctlTest, EachEngineTellsWhatItHolds) {
  {
    RealShard shard(folder_);
    shard.WriteElements("b", 3);
    shard.WriteElements("l", 5);
    shard.WriteElements("l2", 2);
    shard.WriteElements("m", 11);
  }
  const Said said = Paxosctl("engine stats --json " + folder_);
  EXPECT_EQ(said.code, 0);
  std::vector<std::tuple<std::string, int, int>> engines;
  for (const json& engine : Lines(said)) {
    engines.emplace_back(engine["engine"].get<std::string>(), engine["objects"].get<int>(),
                         engine["elements"].get<int>());
    EXPECT_GT(engine["files"], 0) << engine;
    EXPECT_GT(engine["file_bytes"], 0) << engine;
    EXPECT_GT(engine["live_bytes"], 0) << engine;
  }
  EXPECT_THAT(engines, testing::ElementsAre(std::tuple("bitcask", 1, 3), std::tuple("lsm", 2, 7),
                                            std::tuple("main_delta", 1, 11)));
  EXPECT_THAT(Paxosctl("engine stats " + folder_).text, testing::ContainsRegex("\nlsm +2 +7 "));
}

// Names, sizes and times of a folder and everything in it.
std::vector<std::string> StateOf(const std::string& folder) {
  std::vector<std::string> state;
  const auto add = [&](const std::string& path) {
    struct stat info {};
    EXPECT_EQ(lstat(path.c_str(), &info), 0) << path;
    std::ostringstream line;
    line << path << " " << info.st_size;
    for (const timespec& time : {info.st_atim, info.st_mtim, info.st_ctim}) {
      line << " " << time.tv_sec << "." << time.tv_nsec;
    }
    state.push_back(line.str());
  };
  add(folder);
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    names.push_back(entry.path().string());
  }
  std::sort(names.begin(), names.end());
  for (const std::string& name : names) add(name);
  return state;
}

TEST_F(PaxosctlTest, NothingOnTheDiskChanges) {
  MakeLog(folder_ + "/shard-0");
  {
    RealShard shard(folder_ + "/shard-1");
    for (const char* object : {"b", "l", "m"}) shard.WriteElements(object, 3);
  }
  const std::string copy = folder_ + "-copy";
  std::filesystem::copy(folder_, copy, std::filesystem::copy_options::recursive);
  StateOf(folder_);  // moves the folders' access times for the last time
  const std::vector<std::string> before = StateOf(folder_);
  for (const char* command : {"log verify ", "log dump ", "engine stats "}) {
    EXPECT_EQ(Paxosctl(command + folder_).code, 0) << command;
  }
  EXPECT_EQ(StateOf(folder_), before);
  EXPECT_EQ(std::system(("diff -r " + folder_ + " " + copy).c_str()), 0);
  std::filesystem::remove_all(copy);
}

}  // namespace
}  // namespace paxosstore::admin
