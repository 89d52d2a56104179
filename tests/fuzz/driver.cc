// Runs the fuzz targets without libFuzzer: usage: fuzz_test [TARGET [FILE...]]
//
// With files, their contents, one after the other. Without, some thousand inputs from a fixed seed
// for the target, or for each: noise, short varints, and pieces of earlier inputs, so that lengths
// and tags often fit.
#include <cstdio>
#include <fstream>
#include <iterator>
#include <random>
#include <string>

#include "tests/fuzz/target.h"
#include "tests/nightly/nightly.h"

namespace {

using paxosstore::fuzz::Target;
using paxosstore::fuzz::Targets;

const uint32_t kInputs = paxosstore::ShortOrNightly(4'000, 20'000);
constexpr size_t kPieceMax = 24;

void Give(Target target, const std::string& input) {
  target(reinterpret_cast<const uint8_t*>(input.data()), input.size());
}

class Inputs {
 public:
  std::string Next() {
    std::string input;
    for (size_t pieces = Below(8); pieces > 0; --pieces) input += Piece();
    if (!input.empty() && Below(4) == 0)
      input[Below(input.size())] ^= static_cast<char>(1 << Below(8));
    last_ = input;
    return input;
  }

 private:
  size_t Below(size_t bound) { return random_() % bound; }

  std::string Piece() {
    const size_t length = Below(kPieceMax);
    if (Below(3) == 0 && !last_.empty()) return last_.substr(Below(last_.size()), length);
    const size_t highest = Below(2) == 0 ? 4 : 256;
    std::string piece;
    for (size_t i = 0; i < length; ++i) piece += static_cast<char>(Below(highest));
    // A length, then so many bytes: what most formats consist of.
    return Below(2) == 0 ? piece : static_cast<char>(length) + piece;
  }

  std::mt19937 random_{1};
  std::string last_;
};

}  // namespace

int main(int argc, char** argv) {
  if (argc < 2) {
    for (const auto& [name, target] : Targets()) {
      std::printf("%s\n", name.c_str());
      std::fflush(stdout);  // whoever fails has been named
      Inputs inputs;
      for (uint32_t i = 0; i < kInputs; ++i) Give(target, inputs.Next());
    }
    return 0;
  }
  const auto target = Targets().find(argv[1]);
  if (target == Targets().end()) {
    std::fprintf(stderr, "there is no target %s; without arguments, all are named\n", argv[1]);
    return 2;
  }
  Inputs inputs;
  for (uint32_t i = 0; argc == 2 && i < kInputs; ++i) Give(target->second, inputs.Next());
  for (int i = 2; i < argc; ++i) {
    std::ifstream file(argv[i], std::ios::binary);
    if (!file) {
      std::fprintf(stderr, "%s cannot be read\n", argv[i]);
      return 2;
    }
    Give(target->second, std::string(std::istreambuf_iterator<char>(file), {}));
  }
  return 0;
}
