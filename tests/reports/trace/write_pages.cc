// Writes the pages for the browser tests, of the store and of other programs: write_trace_pages
// FOLDER.
#include <fstream>
#include <iostream>
#include <string>

#include "sim/lib/reports/trace/page.h"
#include "tests/reports/trace/made_trace.h"
#include "tests/reports/trace/program_traces.h"

namespace {

using paxosstore::reports::Make;

// Texts that would like to be markup, or script.
paxosstore::sim::Trace Hostile() {
  const std::string evil =
      "</script><script>window.broken = 1</script><img src=x onerror='broken = "
      "1'>\"'&\xff\xe2\x80\xae";
  paxosstore::sim::Trace trace = Make({.entries = 10, .fails = true});
  trace.scenario = trace.replay = evil;
  for (auto& object : trace.objects) object += evil;
  for (auto& message : trace.messages) message.text += evil;
  for (auto& state : trace.states) {
    state.what = evil;
    state.vote = {{evil, evil}};
  }
  for (auto& value : trace.values) value.text = evil;
  for (auto& fault : trace.faults) fault.text = evil;
  for (auto& operation : trace.operations) operation.command = operation.reply = evil;
  trace.failure->failure.oracle = trace.failure->failure.what = trace.failure->told =
      trace.failure->explanation = evil;
  return trace;
}

// Returns a run with many messages in 40 families, one of which has no name and one a hostile name.
paxosstore::sim::Trace ManyFamilies() {
  paxosstore::sim::Trace trace = paxosstore::reports::RaftTrace(600);
  size_t count = 0;
  for (auto& message : trace.messages) message.family = "Family" + std::to_string(count++ % 38);
  trace.messages[0].family = "";
  trace.messages[1].family = trace.notes[0].text = "</script><script>window.broken = 1</script>";
  trace.failure.reset();
  return trace;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) {
    std::cerr << "usage: write_trace_pages FOLDER\n";
    return 2;
  }
  const std::string folder = std::string(argv[1]) + "/";
  const auto write = [&](const std::string& name, const paxosstore::sim::Trace& trace) {
    std::ofstream(folder + name) << paxosstore::reports::TracePage(trace);
  };
  write("passed.html", Make({}));
  write("failed.html", Make({.entries = 200, .fails = true}));
  paxosstore::sim::Trace history = Make({.entries = 200, .fails = true});
  history.failure->entry = {};
  history.failure->node = paxosstore::NodeId(2);
  write("operation.html", history);
  history.failure->node = {};
  write("history.html", history);
  write("hang.html", paxosstore::reports::HangingTrace());
  write("hostile.html", Hostile());
  write("raft.html", paxosstore::reports::RaftTrace(20));
  write("families.html", ManyFamilies());
  write("database.html", paxosstore::reports::DatabaseTrace());
  write("empty.html", {});
  write("large.html", Make({.nodes = 5, .clients = 32, .entries = 2000, .fails = true}));
}
