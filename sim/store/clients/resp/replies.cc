#include "sim/store/clients/resp/replies.h"

#include <fnmatch.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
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

std::string Flattened(const model::Reply& reply) {
  if (reply.kind == ReplyKind::kInteger) return std::to_string(reply.integer);
  std::string text = reply.kind == ReplyKind::kNull ? "nil" : reply.text;
  for (const model::Reply& item : reply.items) {
    const std::string part = Flattened(item);
    text += (text.empty() || part.empty() ? "" : " ") + part;
  }
  return text;
}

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
    case '~':
      return FitsPattern(Flattened(reply), std::string(detail));
    default:
      return reply.kind == ReplyKind::kNull || reply.kind == ReplyKind::kNullArray;
  }
}

}  // namespace

Queries QueriesOf(const Words& words) {
  Queries queries(1);
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (*word == ";") {
      queries.emplace_back();
    } else if (*word == "gives" || *word == "as") {
      std::string& part = *word == "as" ? queries.back().raw : queries.back().shape;
      part = *++word;
    } else {
      queries.back().words.push_back(*word);
    }
  }
  std::erase_if(queries,
                [](const Query& query) { return query.words.empty() && query.raw.empty(); });
  return queries;
}

bool IsError(const model::Reply& reply, std::string_view prefix) {
  return reply.kind == ReplyKind::kError && reply.text.starts_with(prefix);
}

Fate FateOf(const model::Reply& reply) {
  for (const std::string_view refusal : kRefusals) {
    if (IsError(reply, refusal)) return Fate::kNotDone;
  }
  return IsError(reply, "UNKNOWN ") ? Fate::kUnknown : Fate::kOk;
}

bool FitsPattern(const std::string& text, const std::string& pattern) {
  return fnmatch(pattern.c_str(), text.c_str(), 0) == 0;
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
  if (command == "hgetall" || command == "table.get" || command == "lcs")
    reply.kind = ReplyKind::kMap;
  if (command == "table.scan" || command == "table.describe") {
    for (model::Reply& row : reply.items) row = AsResp3("table.get", std::move(row));
  }
  if (command == "xinfo" && !reply.items.empty()) {
    // The maps of streams, groups and consumers are recognized by their first field.
    if (reply.items[0].text == "length" || reply.items[0].text == "name")
      reply.kind = ReplyKind::kMap;
    for (model::Reply& item : reply.items) item = AsResp3(command, std::move(item));
  }
  if (command != "xread" && command != "xreadgroup") return reply;
  std::vector<model::Reply> flat;
  for (const model::Reply& pair : reply.items) {
    flat.insert(flat.end(), pair.items.begin(), pair.items.end());
  }
  return model::Reply::Map(std::move(flat));
}

std::optional<std::string> FindWrongDelivery(const std::vector<Fate>& published,
                                             const std::vector<size_t>& received,
                                             bool expects_all) {
  const auto describe = [&](size_t message, const char* what) {
    return absl::StrCat("message ", message, " ", what, "; the subscriber received [",
                        absl::StrJoin(received, " "), "]");
  };
  for (size_t i = 0; i < received.size(); ++i) {
    if (received[i] >= published.size() || published[received[i]] == Fate::kNotDone) {
      return describe(received[i], "was not published");
    }
    if (i > 0 && received[i] <= received[i - 1]) return describe(received[i], "is out of order");
  }
  for (size_t message = 0; message < published.size(); ++message) {
    const bool is_inside =
        !received.empty() && received.front() < message && message < received.back();
    if (published[message] == Fate::kOk && (expects_all || is_inside) &&
        !std::ranges::binary_search(received, message)) {
      return describe(message, "is missing");
    }
  }
  return std::nullopt;
}

std::optional<std::string> FindRepetition(const std::vector<model::Reply>& replies) {
  for (size_t i = 1; i < replies.size(); ++i) {
    const std::vector<model::Reply>& a = replies[i - 1].items;
    const std::vector<model::Reply>& b = replies[i].items;
    const bool is_later =
        std::tie(a[0].integer, a[1].integer) < std::tie(b[0].integer, b[1].integer);
    if (is_later && (a[2] != b[2] || a[3] != b[3])) continue;
    return absl::StrCat(is_later ? "the random numbers repeat" : "the time does not increase",
                        " from one script to the next: ", ToString(replies[i - 1]), ", then ",
                        ToString(replies[i]));
  }
  return std::nullopt;
}

std::optional<std::string> FindFalseClaim(const model::Reply& slots, const std::string& self) {
  // A range consists of its first slot, its last slot and its nodes. A node's third item is its id.
  bool names_others = false;
  for (const model::Reply& range : slots.items) {
    if (range.items.size() < 3 || range.items[2].items.size() < 3) return std::nullopt;
    if (range.items[2].items[2].text != self) return std::nullopt;
    names_others |= range.items.size() > 3;
  }
  if (!names_others) return std::nullopt;
  return "a node without a majority claims all slots: " + ToString(slots);
}

std::optional<uint64_t> FieldOfClient(const std::string& list, const std::string& name,
                                      const std::string& field) {
  const std::vector<std::string> lines = absl::StrSplit(list, '\n');
  for (const std::string& line : lines) {
    const size_t at = line.find(" " + field + "=");
    if (at == line.npos || line.find(" name=" + name + " ") == line.npos) continue;
    const size_t begin = at + field.size() + 2;
    uint64_t number = 0;
    if (absl::SimpleAtoi(line.substr(begin, line.find(' ', begin) - begin), &number)) return number;
  }
  return std::nullopt;
}

std::optional<std::string> FindExcessOutput(const std::string& list, const std::string& name,
                                            uint64_t bytes_max) {
  const uint64_t bytes = FieldOfClient(list, name, "omem").value_or(0);
  if (bytes <= bytes_max) return std::nullopt;
  return absl::StrCat("the node holds ", bytes, " bytes for a client that does not read, and may ",
                      "hold ", bytes_max);
}

}  // namespace paxosstore::sim::resp
