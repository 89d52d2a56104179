#include "sim/store/real/node_connection.h"

#include <string_view>

namespace paxosstore::sim::real {
namespace {

constexpr std::string_view kRefusals[] = {"CLUSTERDOWN", "OVERLOADED", "ERR not done", "LOADING",
                                          "BUSY",        "DENIED",     "TRYAGAIN",     "MASTERDOWN",
                                          "OOM",         "MISCONF",    "READONLY"};

}  // namespace

sim::Fate FateOf(const model::Reply& reply) {
  if (reply.kind != model::Reply::Kind::kError) return sim::Fate::kOk;
  if (reply.text.starts_with("UNKNOWN ")) return sim::Fate::kUnknown;
  for (const std::string_view word : kRefusals) {
    if (reply.text.starts_with(word)) return sim::Fate::kNotDone;
  }
  return sim::Fate::kOk;
}

}  // namespace paxosstore::sim::real
