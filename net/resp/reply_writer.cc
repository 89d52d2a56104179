#include "net/resp/reply_writer.h"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>

namespace paxosstore::net {
namespace {

using model::Reply;

constexpr size_t kNumberLineBytes = 24;

// Writes at most kNumberLineBytes to `line`, and returns their end.
char* PutNumberLine(char type, int64_t number, char* line) {
  line[0] = type;
  return std::copy_n("\r\n", 2, std::to_chars(line + 1, line + kNumberLineBytes - 2, number).ptr);
}

void AppendNumberLine(char type, int64_t number, std::string& out) {
  char line[kNumberLineBytes];
  out.append(line, static_cast<size_t>(PutNumberLine(type, number, line) - line));
}

void AppendTextLine(char type, std::string_view text, std::string& out) {
  out += type;
  size_t begin = out.size();
  out += text;
  for (const char end : {'\r', '\n'}) {
    for (size_t at = begin; (at = out.find(end, at)) != std::string::npos;) out[at] = ' ';
  }
  out += "\r\n";
}

void AppendBulk(std::string_view bytes, std::string& out) {
  // Copying a short value twice costs less than three appends.
  if (constexpr size_t kShortBytes = 256; bytes.size() <= kShortBytes) {
    char whole[kNumberLineBytes + kShortBytes + 2];
    char* end = PutNumberLine('$', std::ssize(bytes), whole);
    end = std::copy_n("\r\n", 2, std::ranges::copy(bytes, end).out);
    out.append(whole, static_cast<size_t>(end - whole));
    return;
  }
  AppendNumberLine('$', static_cast<int64_t>(bytes.size()), out);
  out += bytes;
  out += "\r\n";
}

// Whether the items of `reply` are encoded in pairs, each as an array of two.
bool InPairs(const Reply& reply, RespVersion version) {
  const bool resp3 = version == RespVersion::kResp3;
  return resp3 ? reply.kind == Reply::Kind::kPairs : reply.kind == Reply::Kind::kKeyed;
}

void AppendPairMark(std::string& out) { AppendNumberLine('*', 2, out); }

// Appends the encoding of `reply` without its items.
void AppendHead(const Reply& reply, RespVersion version, std::string& out) {
  const bool resp3 = version == RespVersion::kResp3;
  const auto count = static_cast<int64_t>(reply.items.size());
  switch (reply.kind) {
    case Reply::Kind::kNull:
      out += resp3 ? "_\r\n" : "$-1\r\n";
      return;
    case Reply::Kind::kNullArray:
      out += resp3 ? "_\r\n" : "*-1\r\n";
      return;
    case Reply::Kind::kSimple:
      if (std::string_view(reply.text) != "OK") return AppendTextLine('+', reply.text, out);
      out += "+OK\r\n";
      return;
    case Reply::Kind::kError:
      return AppendTextLine('-', reply.text, out);
    case Reply::Kind::kInteger:
      return AppendNumberLine(':', reply.integer, out);
    case Reply::Kind::kBulk:
      return AppendBulk(reply.text, out);
    case Reply::Kind::kDouble:
      if (!resp3) return AppendBulk(reply.text, out);
      return AppendTextLine(',', reply.text, out);
    case Reply::Kind::kArray:
      return AppendNumberLine('*', count, out);
    case Reply::Kind::kPairs:
      return AppendNumberLine('*', resp3 ? count / 2 : count, out);
    case Reply::Kind::kSet:
      return AppendNumberLine(resp3 ? '~' : '*', count, out);
    case Reply::Kind::kKeyed:
      return AppendNumberLine(resp3 ? '%' : '*', count / 2, out);
    case Reply::Kind::kMap:
      return AppendNumberLine(resp3 ? '%' : '*', resp3 ? count / 2 : count, out);
  }
}

}  // namespace

void AppendReply(const Reply& reply, RespVersion version, std::string& out) {
  AppendHead(reply, version, out);
  const bool in_pairs = InPairs(reply, version);
  for (size_t i = 0; i < reply.items.size(); ++i) {
    if (in_pairs && i % 2 == 0) AppendPairMark(out);
    AppendReply(reply.items[i], version, out);
  }
}

size_t EncodedBytes(const Reply& reply) {
  constexpr size_t kHeadBytes = 8;
  size_t bytes = kHeadBytes + reply.text.size();
  for (const Reply& item : reply.items) bytes += EncodedBytes(item);
  return bytes;
}

ReplyWriter::ReplyWriter(Reply reply, RespVersion version) : version_(version) {
  levels_.push_back({{}, false});
  levels_.back().items.push_back(std::move(reply));
}

void ReplyWriter::Write(size_t bytes, std::string& out) {
  while (!done() && out.size() < bytes) {
    Level& level = levels_.back();
    if (level.next == level.items.size()) {
      levels_.pop_back();
      continue;
    }
    if (level.in_pairs && level.next % 2 == 0) AppendPairMark(out);
    Reply item = std::exchange(level.items[level.next++], {});
    AppendHead(item, version_, out);
    const bool in_pairs = InPairs(item, version_);
    if (!item.items.empty()) levels_.push_back({std::move(item.items), in_pairs});
  }
}

}  // namespace paxosstore::net
