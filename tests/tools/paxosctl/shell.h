// Runs paxosctl as a shell does, in a folder of the test's own.
#ifndef PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_SHELL_H_
#define PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_SHELL_H_

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

namespace paxosstore::admin {

struct Said {
  int code = -1;
  std::string text;  // both streams
};

inline Said Paxosctl(const std::string& arguments) {
  Said said;
  std::FILE* out = popen((PAXOSCTL_BINARY " " + arguments + " 2>&1").c_str(), "r");
  char chunk[4096];
  while (const size_t n = std::fread(chunk, 1, sizeof(chunk), out)) said.text.append(chunk, n);
  const int status = pclose(out);
  if (WIFEXITED(status)) said.code = WEXITSTATUS(status);
  return said;
}

class FolderTest : public testing::Test {
 protected:
  FolderTest() {
    std::string name = testing::TempDir() + "/paxosctl_XXXXXX";
    EXPECT_NE(mkdtemp(name.data()), nullptr);
    folder_ = name;
  }
  ~FolderTest() override { std::filesystem::remove_all(folder_); }

  static void FlipByte(const std::string& file, uint64_t offset) {
    std::fstream bytes(file, std::ios::in | std::ios::out | std::ios::binary);
    bytes.seekg(static_cast<std::streamoff>(offset));
    const char flipped = static_cast<char>(bytes.get() ^ 0x20);
    bytes.seekp(static_cast<std::streamoff>(offset));
    bytes.put(flipped);
    EXPECT_TRUE(bytes.good()) << file;
  }

  std::string folder_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_SHELL_H_
