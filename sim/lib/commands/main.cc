#include <paxsim/commands.h>

#include <cstdio>
#include <filesystem>

#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/version.h"

namespace paxsim {

int RunCommandLine(CommandLine& line, int argc, char** argv) {
  line.Version(ProgramVersion(std::filesystem::path(argv[0]).filename().string()));
  const int code = line.Run(argc, argv);
  if (code != kPassed || (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)) return code;
  return Refuse("the standard output cannot be written");
}

int RunCommands(int argc, char** argv, const Subject& subject, const std::string& about) {
  CommandHooks hooks;
  const CommandContext program{argv[0], &subject, &hooks};
  CommandLine line(about, std::filesystem::path(program.name).filename().string());
  AddRun(line, program);
  AddCampaign(line, program);
  AddMerge(line, program);
  AddCompare(line, program);
  AddReplay(line, program);
  AddShrink(line, program);
  AddWhy(line, program);
  AddDebug(line, program);
  line.Footer(
      "Exit codes: 0 passed, 1 a failure was found, 2 bad usage or a bad file,\n"
      "125 this build cannot run the file (replay), 128 + N ended early by signal N.");
  return RunCommandLine(line, argc, argv);
}

}  // namespace paxsim
