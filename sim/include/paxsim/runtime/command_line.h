// Parses the command line of a program, generates its --help, and reports bad arguments by name.
//
// The implementation uses CLI11, which is large, so only the .cc file includes it. A numeric
// argument is refused unless it is decimal and within its bounds.
#ifndef PAXSIM_RUNTIME_COMMAND_LINE_H_
#define PAXSIM_RUNTIME_COMMAND_LINE_H_

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// Quotes a word for a shell, for commands that are printed to be run again.

inline std::string ShellQuoted(const std::string& word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./%+=:,@";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string::npos) return word;
  std::string quoted = "'";
  for (const char c : word) c == '\'' ? quoted += "'\\''" : quoted += c;
  return quoted + "'";
}

}  // namespace paxsim

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace paxsim {

class Console;

// A handle to one argument of a command. Each method sets a property of the argument and returns
// the handle, so that calls can be chained.
class Argument {
 public:
  explicit Argument(CLI::Option* option) : option_(option) {}

  Argument Required() const;
  // Sets the name that --help shows for the value, such as "FILE".
  Argument Named(const std::string& what) const;
  Argument OneOf(const std::vector<std::string>& words) const;
  Argument ExistingFile() const;
  Argument ExistingFolder() const;
  // Makes it an error to give this argument without `other`.
  Argument Needs(const Argument& other) const;
  // Takes the value from this environment variable if the argument is not given.
  Argument Or(const std::string& variable) const;

 private:
  CLI::Option* option_;
};

// A program or one of its subcommands. Most methods add an argument, whose value is parsed into
// `*out`; that variable must outlive the parsing. If an argument is not given, its variable keeps
// its value, which --help shows as the default. A name that begins with dashes is an option; other
// names are positional.
class CliCommand {
 public:
  Argument Flag(const std::string& name, bool* out, const std::string& help) const;
  // Adds a flag that sets `*out` to false.
  Argument FlagOff(const std::string& name, bool* out, const std::string& help) const;
  Argument Text(const std::string& name, std::string* out, const std::string& help) const;
  Argument Text(const std::string& name, std::optional<std::string>* out,
                const std::string& help) const;
  // Adds an argument that takes several values, given separately or separated by commas.
  Argument Texts(const std::string& name, std::vector<std::string>* out,
                 const std::string& help) const;
  // Adds an option that may be given several times, each time with one value. A value may contain
  // commas.
  Argument RepeatedText(const std::string& name, std::vector<std::string>* out,
                        const std::string& help) const;
  template <typename Int>
  Argument Number(const std::string& name, Int* out, const std::string& help, uint64_t least = 0,
                  uint64_t most = std::numeric_limits<Int>::max()) const {
    return Whole(name, std::to_string(*out), help, least, most,
                 [out](uint64_t value) { *out = static_cast<Int>(value); });
  }
  template <typename Int>
  Argument Number(const std::string& name, std::optional<Int>* out, const std::string& help,
                  uint64_t least = 0, uint64_t most = std::numeric_limits<Int>::max()) const {
    return Whole(name, "", help, least, most,
                 [out](uint64_t value) { *out = static_cast<Int>(value); });
  }
  // Adds an argument that takes several numbers, separated by commas.
  template <typename Int>
  Argument Numbers(const std::string& name, std::vector<Int>* out, const std::string& help) const {
    const auto add = [out, first = true](uint64_t value) mutable {
      if (first) out->clear();
      first = false;
      out->push_back(static_cast<Int>(value));
    };
    std::string shown;
    for (const Int value : *out) shown += (shown.empty() ? "" : ",") + std::to_string(value);
    return Wholes(name, shown, help, std::numeric_limits<Int>::max(), add);
  }
  // Adds an argument that takes a floating-point number from `least` to `most`.
  Argument Real(const std::string& name, double* out, const std::string& help, double least,
                double most) const;

  // Adds a subcommand and returns it. The user must then give one of this command's subcommands.
  CliCommand Add(const std::string& name, const std::string& about) const;
  // Sets the text at the end of --help. Subcommands that are added later inherit it.
  void Footer(const std::string& text) const;
  // Sets the function that executes this command. `work` returns the exit code.
  void Runs(std::function<int()> work) const;

 protected:
  struct Parsed;
  CliCommand(CLI::App* app, Parsed* parsed) : app_(app), parsed_(parsed) {}

 private:
  using Take = std::function<void(uint64_t)>;
  Argument Whole(const std::string& name, const std::string& shown, const std::string& help,
                 uint64_t least, uint64_t most, Take take) const;
  Argument Wholes(const std::string& name, const std::string& shown, const std::string& help,
                  uint64_t most, Take take) const;

  CLI::App* app_;
  Parsed* parsed_;
};

class CommandLine : public CliCommand {
 public:
  static constexpr int kBadUsage = 2;

  CommandLine(const std::string& about, const std::string& program);
  ~CommandLine();
  CommandLine(const CommandLine&) = delete;
  CommandLine& operator=(const CommandLine&) = delete;

  void Version(const std::string& text);
  // Adds a flag that prints `text` and ends the program, even if required flags are missing.
  void Prints(const std::string& name, const std::string& text, const std::string& help);
  // Parses `arguments`, which do not include the program's name, and prints help and errors to
  // `console`. Returns nullopt if the program should continue. Otherwise returns its exit code: 0
  // after --help and --version, and kBadUsage after an error.
  std::optional<int> Parse(Console& console, const std::vector<std::string>& arguments);
  // Parses the arguments, runs the command that they select, and returns the program's exit code.
  int Run(Console& console, const std::vector<std::string>& arguments);
  // Runs the command that an earlier Parse has selected, and returns the program's exit code.
  int RunParsed();
  // Allows the program's own options also after the subcommands that are added from now on.
  void ShareOptions();
  // Prints that `argument` is invalid because of `why`, as Parse would, and returns kBadUsage.
  int Refuse(Console& console, const std::string& argument, const std::string& why);

  // These forms are for programs that have no System. They take the arguments of main, and print to
  // the standard streams.
  std::optional<int> Parse(int argc, const char* const* argv);
  int Run(int argc, const char* const* argv);
  int Refuse(const std::string& argument, const std::string& why);

 private:
  explicit CommandLine(std::unique_ptr<Parsed> parsed);

  const std::unique_ptr<Parsed> parsed_;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_COMMAND_LINE_H_
