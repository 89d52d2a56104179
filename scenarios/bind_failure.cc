#include <cstdlib>

#include "absl/strings/str_format.h"
#include "scenarios/bind.h"

namespace paxosstore::scenarios {
namespace {

std::string Hex(uint64_t value) { return absl::StrFormat("%016x", value); }

template <typename Io>
void BindHash(const Io& io, uint64_t* hash) {
  std::string text = Hex(*hash);
  io.Text("trace_hash", &text);
  *hash = std::strtoull(text.c_str(), nullptr, 16);
  io.Check(Hex(*hash) == text, "trace_hash", text + " is not 16 hexadecimal digits");
}

}  // namespace

template <typename Io>
void BindFailure(const Io& io, FailureFile* failing) {
  io.Require("seed");
  io.Number("seed", 0, ~uint64_t{0}, &failing->seed);
  if (Io::kReads || !failing->bug.empty()) io.Text("bug", &failing->bug);
  if (io.Has("until") && (Io::kReads || failing->until.has_value())) {
    Instant until = failing->until.value_or(Instant{});
    io.At("until", &until);
    failing->until = until;
  }
  io.Texts("continue_past", &failing->continue_past);
  if (Io::kReads || !failing->commit.empty()) io.Text("commit", &failing->commit);
  io.Sub("robustness", failing->robustness.runs > 0, [failing](const Io& in) {
    in.Number("runs", 0, UINT32_MAX, &failing->robustness.runs);
    in.Number("failed", 0, failing->robustness.runs, &failing->robustness.failed);
  });
  io.Require("expected");
  io.Sub("expected", true, [failing](const Io& in) {
    in.Require("oracle");
    in.Text("oracle", &failing->failure.oracle);
    in.Text("what", &failing->failure.what);
    in.At("at", &failing->failure.moment.time);
    in.Number("event", 0, ~uint64_t{0}, &failing->failure.moment.event);
    BindHash(in, &failing->trace_hash);
  });
  io.Require("scenario");
  io.Sub("scenario", true, [failing](const Io& in) {
    BindScenario(in, &failing->scenario);
    if constexpr (Io::kReads) LoadLuaProgram(in, "", &failing->scenario);
  });
}

template void BindFailure(const FieldReader&, FailureFile*);
template void BindFailure(const FieldWriter&, FailureFile*);

}  // namespace paxosstore::scenarios
