#include "sim/store/clients/replies.h"

#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_split.h"

namespace paxosstore::sim::resp {
namespace {

using ReplyKind = model::Reply::Kind;

constexpr std::string_view kRefusals[] = {"OVERLOADED ",
                                          "LOADING not done",
                                          "CLUSTERDOWN ",
                                          "ERR not done",
                                          "MOVED ",
                                          "CROSSSLOT ",
                                          "EXECABORT ",
                                          "UNBLOCKED not done",
                                          "UNKNOWN not done by this attempt",
                                          "ERR max number of clients"};

bool FitsAlternative(const model::Reply& reply, char type, std::string_view detail) {
  const auto is = [detail](std::string_view text) { return detail.empty() || detail == text; };
  switch (type) {
    case '+':
      return reply.kind == ReplyKind::kSimple && is(reply.text);
    case '$':
      return reply.kind == ReplyKind::kBulk && is(reply.text);
    case ':':
      return reply.kind == ReplyKind::kInteger && is(std::to_string(reply.integer));
    case '-':
      return IsError(reply, detail);
    case '*':
      return (reply.kind == ReplyKind::kArray || reply.kind == ReplyKind::kMap) &&
             is(std::to_string(reply.items.size()));
    default:
      return reply.kind == ReplyKind::kNull;
  }
}

}  // namespace

bool IsError(const model::Reply& reply, std::string_view prefix) {
  return reply.kind == ReplyKind::kError && reply.text.starts_with(prefix);
}

Fate FateOf(const model::Reply& reply) {
  for (const std::string_view refusal : kRefusals) {
    if (IsError(reply, refusal)) return Fate::kNotDone;
  }
  return IsError(reply, "UNKNOWN ") ? Fate::kUnknown : Fate::kOk;
}

bool HasShape(const model::Reply& reply, std::string_view shape) {
  if (shape.empty()) return true;
  const std::vector<std::string> alternatives = absl::StrSplit(std::string(shape), '|');
  for (const std::string& one : alternatives) {
    if (FitsAlternative(reply, one[0], std::string_view(one).substr(1))) return true;
  }
  return false;
}

model::Reply AsResp3(std::string_view command, model::Reply reply) {
  if (reply.kind != ReplyKind::kArray) return reply;
  if (command == "hgetall" || command == "table.get") reply.kind = ReplyKind::kMap;
  if (command == "table.scan") {
    for (model::Reply& row : reply.items) row = AsResp3("table.get", std::move(row));
  }
  if (command != "xread" && command != "xreadgroup") return reply;
  std::vector<model::Reply> flat;
  for (const model::Reply& pair : reply.items) {
    flat.insert(flat.end(), pair.items.begin(), pair.items.end());
  }
  return model::Reply::Map(std::move(flat));
}

}  // namespace paxosstore::sim::resp
