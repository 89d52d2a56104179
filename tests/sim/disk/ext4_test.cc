// What a power cut leaves with DiskProfile::kExt4. Each test lists all outcomes, so it shows both
// what is guaranteed and what is not.
#include <string>

#include "absl/strings/str_join.h"
#include "tests/sim/disk/sim_disk_machine.h"

namespace paxosstore::sim {
namespace {

// Returns the outcomes of `act` in the form "a=contents b=contents".
Set FilesOnExt4(const std::function<void(Machine&)>& act) {
  const auto files = [](Machine& m) {
    std::vector<std::string> names = *m.disk().List();
    for (std::string& name : names) name += "=" + m.Read(name);
    return absl::StrJoin(names, " ");
  };
  DiskOptions options;
  options.profile = DiskProfile::kExt4;
  return Outcomes(act, files, options);
}

TEST(Ext4Test, NamesSurviveAsAPrefix) {
  const Set found = FilesOnExt4([](Machine& m) {
    m.Open("a");
    m.Open("b");
    EXPECT_TRUE(m.disk().Rename("a", "c").ok());
    EXPECT_TRUE(m.disk().Remove("b").ok());
  });
  EXPECT_EQ(found, (Set{"", "a=", "a= b=", "b= c=", "c="}));
}

TEST(Ext4Test, ASyncCommitsTheNamesUpToTheFilesLastAppend) {
  const Set found = FilesOnExt4([](Machine& m) {
    auto file = m.Open("f");
    m.Open("a");
    Write(*file, 0, "x");
    m.Open("b");
    EXPECT_TRUE(m.Sync(*file).ok());
  });
  EXPECT_EQ(found, (Set{"a= f=x", "a= b= f=x"}));
}

TEST(Ext4Test, ASyncOfAnOverwriteCommitsNoNames) {
  const Set found = FilesOnExt4([](Machine& m) {
    auto file = m.MakeDurable("f", "o");
    m.Open("a");
    Write(*file, 0, "n");
    EXPECT_TRUE(m.Sync(*file).ok());
  });
  EXPECT_EQ(found, (Set{"f=n", "a= f=n"}));
}

TEST(Ext4Test, ASyncDoesNotCoverTheDataOfOtherFiles) {
  const Set found = FilesOnExt4([](Machine& m) {
    Write(*m.Open("a"), 0, "x");
    m.MakeDurable("b", "y");
  });
  EXPECT_EQ(found, (Set{"a= b=y", "a=x b=y"}));
}

TEST(Ext4Test, AppendsSurviveAsAPrefix) {
  const std::string first(5000, 'a'), second(5000, 'b'), all = "f=o" + first + second;
  const Set found = FilesOnExt4([&](Machine& m) {
    auto file = m.MakeDurable("f", "o");
    Write(*file, 1, first);
    Write(*file, 5001, second);
  });
  const auto prefix = [&all](size_t size) { return all.substr(0, 2 + size); };
  EXPECT_EQ(found, (Set{prefix(1), prefix(4096), prefix(5001), prefix(8192), all}));
}

TEST(Ext4Test, AnAppendSurvivesOnlyWithTheEarlierNames) {
  const Set found = FilesOnExt4([](Machine& m) {
    auto file = m.MakeDurable("f", "o");
    m.Open("a");
    Write(*file, 1, "n");
  });
  EXPECT_EQ(found, (Set{"f=o", "a= f=o", "a= f=on"}));
}

TEST(Ext4Test, OverwritesAreTornOnlyBetweenSectors) {
  const std::string o(kSectorBytes, 'o'), n(kSectorBytes, 'n');
  const Set found = FilesOnExt4([&](Machine& m) { Write(*m.MakeDurable("f", o + o), 0, n + n); });
  EXPECT_EQ(found, (Set{"f=" + o + o, "f=" + o + n, "f=" + n + o, "f=" + n + n}));
}

TEST(Ext4Test, ARenameOverAFileBringsItsData) {
  const Set found = FilesOnExt4([](Machine& m) {
    m.MakeDurable("f", "old");
    auto file = m.Open("t");
    Write(*file, 0, "?ew");
    Write(*file, 0, "n");
    EXPECT_TRUE(m.disk().Rename("t", "f").ok());
  });
  EXPECT_EQ(found, (Set{"f=old", "f=old t=", "f=old t=?ew", "f=old t=new", "f=new"}));
}

TEST(Ext4Test, ARenameToANewNameMayLeaveAnEmptyFile) {
  const Set found = FilesOnExt4([](Machine& m) {
    Write(*m.Open("t"), 0, "new");
    EXPECT_TRUE(m.disk().Rename("t", "f").ok());
    m.SyncDirectory();
  });
  EXPECT_EQ(found, (Set{"f=", "f=new"}));
}

TEST(Ext4Test, AFileThatIsRewrittenIsOldEmptyOrNew) {
  const Set found = FilesOnExt4([](Machine& m) {
    auto file = m.MakeDurable("f", "older");
    EXPECT_TRUE(file->Truncate(0).ok());
    Write(*file, 0, "new");
    file.reset();
    m.Open("a");
  });
  EXPECT_EQ(found, (Set{"f=older", "f=", "f=new", "a= f=new"}));
}

TEST(Ext4Test, ASyncOfTheDirectoryCommitsTruncations) {
  const Set found = FilesOnExt4([](Machine& m) {
    EXPECT_TRUE(m.MakeDurable("f", "older")->Truncate(3).ok());
    m.SyncDirectory();
  });
  EXPECT_EQ(found, (Set{"f=old"}));
}

}  // namespace
}  // namespace paxosstore::sim
