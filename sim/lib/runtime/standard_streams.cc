// The forms of CommandLine's methods that print to the standard streams. They are in an object file
// of their own, which a program that runs on a System does not link.
#include <paxsim/runtime/command_line.h>
#include <paxsim/runtime/system.h>

#include <algorithm>
#include <iostream>

namespace paxsim {
namespace {

// A Console without input, which prints to std::cout and std::cerr.
class OutputStreams : public Console {
 public:
  bool Print(std::string_view text) override { return (std::cout << text).flush().good(); }
  bool PrintError(std::string_view text) override { return (std::cerr << text).flush().good(); }
  std::optional<std::string> ReadLine(bool) override { return std::nullopt; }
  bool IsTerminal(Channel) const override { return false; }
};

std::vector<std::string> WithoutProgramName(int argc, const char* const* argv) {
  return std::vector<std::string>(argv + std::min(argc, 1), argv + argc);
}

}  // namespace

std::optional<int> CommandLine::Parse(int argc, const char* const* argv) {
  OutputStreams streams;
  return Parse(streams, WithoutProgramName(argc, argv));
}

int CommandLine::Run(int argc, const char* const* argv) {
  OutputStreams streams;
  return Run(streams, WithoutProgramName(argc, argv));
}

int CommandLine::Refuse(const std::string& argument, const std::string& why) {
  OutputStreams streams;
  return Refuse(streams, argument, why);
}

}  // namespace paxsim
