#include "core/model/reply.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "absl/strings/str_join.h"
#include "core/base/codec.h"
#include "core/model/limits.h"

namespace paxosstore::model {
namespace {

void AppendQuoted(std::string& out, std::string_view bytes) {
  constexpr char kHex[] = "0123456789abcdef";
  constexpr std::string_view kSpecial = "\\\"\n\r\t\a\b";
  constexpr std::string_view kEscape = "\\\"nrtab";
  out += '"';
  for (char c : bytes) {
    auto byte = static_cast<uint8_t>(c);
    if (size_t i = kSpecial.find(c); i != std::string_view::npos) {
      out += '\\';
      out += kEscape[i];
    } else if (byte < 0x20 || byte >= 0x7f) {
      out += "\\x";
      out += kHex[byte >> 4];
      out += kHex[byte & 15];
    } else {
      out += c;
    }
  }
  out += '"';
}

void Append(std::string& out, const Reply& reply);

// Appends the items of a set in sorted order: ~[a, b, c]
void AppendSorted(std::string& out, const Reply& reply) {
  std::vector<std::string> items;
  for (const Reply& item : reply.items) items.push_back(ToString(item));
  std::ranges::sort(items);
  out += "~[" + absl::StrJoin(items, ", ") + "]";
}

// Appends the items as pairs: [[a, b], [c, d]]
void AppendPairs(std::string& out, const Reply& reply) {
  out += '[';
  for (size_t i = 0; i + 1 < reply.items.size(); i += 2) {
    out += i > 0 ? ", [" : "[";
    out += ToString(reply.items[i]) + ", " + ToString(reply.items[i + 1]) + "]";
  }
  out += ']';
}

// Appends the items as an array, [a, b, c], or as a map, {a: b, c: d}.
void AppendItems(std::string& out, const Reply& reply) {
  bool map = reply.kind != Reply::Kind::kArray;
  out += map ? '{' : '[';
  for (size_t i = 0; i < reply.items.size(); ++i) {
    if (i > 0) out += map && i % 2 == 1 ? ": " : ", ";
    Append(out, reply.items[i]);
  }
  out += map ? '}' : ']';
}

void Append(std::string& out, const Reply& reply) {
  switch (reply.kind) {
    case Reply::Kind::kNull:
    case Reply::Kind::kNullArray:
      out += "(nil)";
      return;
    case Reply::Kind::kSimple:
      out += reply.text;
      return;
    case Reply::Kind::kError:
      out += "(error) " + reply.text;
      return;
    case Reply::Kind::kInteger:
      out += "(integer) " + std::to_string(reply.integer);
      return;
    case Reply::Kind::kBulk:
      AppendQuoted(out, reply.text);
      return;
    case Reply::Kind::kArray:
    case Reply::Kind::kMap:
    case Reply::Kind::kKeyed:
      AppendItems(out, reply);
      return;
    case Reply::Kind::kSet:
      AppendSorted(out, reply);
      return;
    case Reply::Kind::kDouble:
      out += "(double) " + reply.text;
      return;
    case Reply::Kind::kPairs:
      AppendPairs(out, reply);
      return;
  }
}

// The maximum nesting depth when decoding. It exceeds the depth of any valid reply, and keeps
// corrupt data from causing unbounded recursion.
constexpr int kDepthMax = 2 * kReplyDepthMax;

void Put(std::string& out, const std::vector<Reply>& replies) {
  PutVarint(out, replies.size());
  for (const Reply& reply : replies) {
    PutVarint(out, static_cast<uint64_t>(reply.kind));
    PutVarint(out, static_cast<uint64_t>(reply.integer));
    PutBytes(out, reply.text);
    Put(out, reply.items);
  }
}

bool Get(Decoder& in, std::vector<Reply>& replies, int depth) {
  const uint64_t count = in.Varint();
  if (depth > kDepthMax) return false;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    Reply& reply = replies.emplace_back();
    const uint64_t kind = in.Varint();
    if (kind > static_cast<uint64_t>(Reply::Kind::kKeyed)) return false;
    reply.kind = static_cast<Reply::Kind>(kind);
    reply.integer = static_cast<int64_t>(in.Varint());
    reply.text = in.Bytes();
    if (!Get(in, reply.items, depth + 1)) return false;
  }
  return in.ok();
}

}  // namespace

Reply FirstBulk(std::vector<std::string> texts) {
  return texts.empty() ? Reply::Null() : Reply::Bulk(std::move(texts[0]));
}

uint64_t BytesOf(const Reply& reply) {
  uint64_t bytes = sizeof(reply) + reply.text.size();
  for (const Reply& item : reply.items) bytes += BytesOf(item);
  return bytes;
}

std::vector<Reply> Bulks(std::vector<std::string> texts) {
  std::vector<Reply> items;
  items.reserve(texts.size());
  for (std::string& text : texts) items.push_back(Reply::Bulk(std::move(text)));
  return items;
}

std::string ToString(const Reply& reply) {
  std::string out;
  Append(out, reply);
  return out;
}

std::string EncodeReplies(const std::vector<Reply>& replies) {
  std::string out;
  Put(out, replies);
  return out;
}

absl::StatusOr<std::vector<Reply>> DecodeReplies(std::string_view bytes) {
  Decoder in(bytes);
  std::vector<Reply> replies;
  if (!Get(in, replies, 0) || !in.Finished()) {
    return absl::InvalidArgumentError("replies: malformed encoding");
  }
  return replies;
}

}  // namespace paxosstore::model
