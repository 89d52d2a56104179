#include <paxsim/runtime/command_line.h>
#include <paxsim/runtime/system.h>

#include <CLI/CLI.hpp>
#include <charconv>
#include <sstream>
#include <utility>

namespace paxsim {
namespace {

[[noreturn]] void Refuse(const std::string& name, const std::string& why) {
  throw CLI::ValidationError(name, why);
}

// Parses a decimal number within the bounds. Otherwise throws an exception that ends the parsing.
template <typename Number>
Number Parse(const std::string& name, const std::string& text, Number least, Number most) {
  Number value{};
  const char* end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, value);
  if (error == std::errc::invalid_argument || rest != end) {
    Refuse(name, "'" + text + "' is not a decimal number" + (least >= 0 ? " >= 0" : ""));
  }
  if (error != std::errc() || !(value >= least && value <= most)) {
    Refuse(name, text + " is not in the range " + CLI::detail::to_string(least) + " to " +
                     CLI::detail::to_string(most));
  }
  return value;
}

}  // namespace

Argument Argument::Required() const {
  option_->required();
  return *this;
}

Argument Argument::Named(const std::string& what) const {
  option_->type_name(what);
  return *this;
}

Argument Argument::OneOf(const std::vector<std::string>& words) const {
  option_->check(CLI::IsMember(words));
  return *this;
}

Argument Argument::ExistingFile() const {
  option_->check(CLI::ExistingFile);
  return *this;
}

Argument Argument::ExistingFolder() const {
  option_->check(CLI::ExistingDirectory);
  return *this;
}

Argument Argument::Needs(const Argument& other) const {
  option_->needs(other.option_);
  return *this;
}

Argument Argument::Or(const std::string& variable) const {
  option_->envname(variable);
  return *this;
}

Argument CliCommand::Flag(const std::string& name, bool* out, const std::string& help) const {
  return Argument(app_->add_flag(name, *out, help));
}

Argument CliCommand::FlagOff(const std::string& name, bool* out, const std::string& help) const {
  return Argument(app_->add_flag_callback(
      name, [out] { *out = false; }, help));
}

Argument CliCommand::Text(const std::string& name, std::string* out,
                          const std::string& help) const {
  return Argument(app_->add_option(name, *out, help)->capture_default_str());
}

Argument CliCommand::Text(const std::string& name, std::optional<std::string>* out,
                          const std::string& help) const {
  return Argument(app_->add_option(name, *out, help));
}

Argument CliCommand::Texts(const std::string& name, std::vector<std::string>* out,
                           const std::string& help) const {
  CLI::Option* option = app_->add_option(name, *out, help);
  if (name.starts_with("-")) option->delimiter(',');
  return Argument(option);
}

Argument CliCommand::RepeatedText(const std::string& name, std::vector<std::string>* out,
                                  const std::string& help) const {
  return Argument(app_->add_option(name, *out, help)->allow_extra_args(false));
}

Argument CliCommand::Whole(const std::string& name, const std::string& shown,
                           const std::string& help, uint64_t least, uint64_t most,
                           Take take) const {
  const auto parse = [name, least, most, take = std::move(take)](const CLI::results_t& given) {
    take(Parse(name, given.at(0), least, most));
    return true;
  };
  return Argument(app_->add_option(name, parse, help)->type_name("N")->default_str(shown));
}

Argument CliCommand::Wholes(const std::string& name, const std::string& shown,
                            const std::string& help, uint64_t most, Take take) const {
  const auto parse = [name, most, take = std::move(take)](const CLI::results_t& given) {
    for (const std::string& text : given) take(Parse(name, text, uint64_t{0}, most));
    return true;
  };
  return Argument(app_->add_option(name, parse, help)
                      ->type_name("N,N")
                      ->default_str(shown)
                      ->expected(1, CLI::detail::expected_max_vector_size)
                      ->delimiter(','));
}

Argument CliCommand::Real(const std::string& name, double* out, const std::string& help,
                          double least, double most) const {
  const auto parse = [name, out, least, most](const CLI::results_t& given) {
    *out = Parse(name, given.at(0), least, most);
    return true;
  };
  return Argument(app_->add_option(name, parse, help)
                      ->type_name("X")
                      ->default_str(CLI::detail::to_string(*out)));
}

// The state that all commands of one command line share.
struct CliCommand::Parsed {
  Parsed(const std::string& about, const std::string& program) : app(about, program) {}
  CLI::App app;
  std::vector<std::pair<const CLI::App*, std::function<int()>>> work;
};

CliCommand CliCommand::Add(const std::string& name, const std::string& about) const {
  app_->require_subcommand(1);
  return CliCommand(app_->add_subcommand(name, about), parsed_);
}

void CliCommand::Footer(const std::string& text) const { app_->footer(text); }

void CliCommand::Runs(std::function<int()> work) const {
  parsed_->work.emplace_back(app_, std::move(work));
}

CommandLine::CommandLine(const std::string& about, const std::string& program)
    : CommandLine(std::make_unique<Parsed>(about, program)) {}

CommandLine::CommandLine(std::unique_ptr<Parsed> parsed)
    : CliCommand(&parsed->app, parsed.get()), parsed_(std::move(parsed)) {}

CommandLine::~CommandLine() = default;

void CommandLine::Version(const std::string& text) {
  parsed_->app.set_version_flag("--version", text);
}

void CommandLine::Prints(const std::string& name, const std::string& text,
                         const std::string& help) {
  const auto print = [text] { throw CLI::CallForVersion(text, 0); };
  parsed_->app.add_flag_callback(name, print, help);
}

std::optional<int> CommandLine::Parse(Console& console, const std::vector<std::string>& arguments) {
  CLI::App& app = parsed_->app;
  std::ostringstream output, errors;
  int code = 0;
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
    return std::nullopt;
  } catch (const CLI::ParseError& error) {
    const std::vector<std::string> unknown = app.remaining();
    if (error.get_name() == "RequiredError" && app.get_require_subcommand_min() > 0 &&
        !unknown.empty() && app.get_subcommands().empty()) {
      code = app.exit(CLI::ValidationError(unknown.front(), "there is no such command"), output,
                      errors);
    } else {
      code = app.exit(error, output, errors);
    }
  }
  console.Print(output.str());
  console.PrintError(errors.str());
  return code == 0 ? 0 : kBadUsage;
}

int CommandLine::Run(Console& console, const std::vector<std::string>& arguments) {
  if (const std::optional<int> code = Parse(console, arguments)) return *code;
  return RunParsed();
}

void CommandLine::ShareOptions() { parsed_->app.fallthrough(); }

int CommandLine::RunParsed() {
  for (const auto& [app, work] : parsed_->work) {
    if (app->parsed()) return work();
  }
  return kBadUsage;
}

int CommandLine::Refuse(Console& console, const std::string& argument, const std::string& why) {
  std::ostringstream text;
  parsed_->app.exit(CLI::ValidationError(argument, why), text, text);
  console.PrintError(text.str());
  return kBadUsage;
}

}  // namespace paxsim
