// Any bytes as the format and the data of the binary decoders that scripts can call, and as a reply
// with attached messages, and as the line that limits a script to key prefixes.
#include <string>
#include <variant>

#include "core/base/check.h"
#include "core/model/attached_messages.h"
#include "core/model/key_prefixes.h"
#include "core/model/reply.h"
#include "core/model/whole_state.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(core_script) {
  namespace model = paxosstore::model;
  const std::string bytes(reinterpret_cast<const char*>(data), size);
  if (auto replies = model::DecodeReplies(bytes); replies.ok()) {
    for (model::Reply& reply : *replies) model::DetachMessages(reply);
  }
  // No text of a script can change the limit that precedes it.
  const model::KeyPrefixes prefixes = {"a" + bytes.substr(0, 8), "b"};
  const std::string limited = model::LimitScript(prefixes, bytes),
                    forged = "#!key-prefixes" + bytes;
  std::string_view source = limited;
  CHECK(model::TakeScriptLimit(source) == prefixes && source == bytes);
  source = forged;
  CHECK(model::TakeScriptLimit(source).size() <= model::kKeyPrefixesMax);
  constexpr char kLetters[] = "<>! xbBhHlLTiIfdscc001248";
  std::string format = bytes.substr(0, size == 0 ? 0 : data[size - 1] % 16);
  for (char& letter : format) letter = kLetters[static_cast<uint8_t>(letter) % sizeof(kLetters)];
  constexpr char kSource[] = R"(
      local format, data = ARGV[1], ARGV[2]
      pcall(struct.size, data)
      pcall(function() struct.pack(format, struct.unpack(format, data, #format)) end)
      pcall(cmsgpack.unpack_limit, data:sub(1, 64), 3, #format))";
  const auto command = model::ParseCommand({"eval", kSource, "1", "k", format, bytes});
  model::WholeState state;
  CHECK(model::Evaluate(std::get<model::Command>(command), state).reply == model::Reply::Null());
  return 0;
}
