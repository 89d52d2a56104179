#include "sim/lib/commands/trace_output.h"

#include <cstdio>
#include <string_view>

#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/reports/trace/page.h"
#include "sim/lib/reports/trace/perfetto.h"
#include "sim/lib/reports/units.h"

namespace paxsim {
namespace {

// A file extension and the trace format that it selects.
struct Form {
  std::string_view ending;
  std::string_view what;
  std::string (*write)(const Trace&);
};
constexpr Form kForms[] = {
    {".html", "a page for a browser", reports::TracePage},
    {".json", "for ui.perfetto.dev", reports::PerfettoTrace},
};

const Form* FormOf(std::string_view path) {
  for (const Form& form : kForms) {
    if (path.ends_with(form.ending)) return &form;
  }
  return nullptr;
}

std::string Forms() {
  std::string text;
  for (const Form& form : kForms) {
    text += (text.empty() ? "" : " or ") + std::string(form.ending) + " (" +
            std::string(form.what) + ")";
  }
  return text;
}

}  // namespace

void TraceOutput::AddTo(const CliCommand& command) {
  command.Text(
      "--trace", &path_,
      "Write what happened to this file, also if the run fails. The name ends in " + Forms());
}

bool TraceOutput::Prepare(Trace** recording) {
  if (path_.empty()) return true;
  if (FormOf(path_) == nullptr) {
    std::fprintf(stderr, "--trace: %s: the file's name has to end in %s\n", path_.c_str(),
                 Forms().c_str());
    return false;
  }
  *recording = &trace_;
  return true;
}

bool TraceOutput::Write(const std::string& replay) {
  if (path_.empty()) return true;
  trace_.replay = replay;
  trace_.commit = ProgramCommit();
  hooks_->CompleteTrace(&trace_);
  const Form& form = *FormOf(path_);
  if (!WriteText(path_, form.write(trace_))) {
    std::fprintf(stderr, "--trace: cannot write %s\n", path_.c_str());
    return false;
  }
  std::printf("trace: %s, %s, in %s, %s\n",
              reports::Count(trace_.messages.size(), "message").c_str(),
              reports::Count(trace_.operations.size(), "operation").c_str(), path_.c_str(),
              std::string(form.what).c_str());
  return true;
}

}  // namespace paxsim
