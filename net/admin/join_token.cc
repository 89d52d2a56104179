#include "net/admin/join_token.h"

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"

namespace paxosstore::admin {

std::string ToLine(const JoinToken& token) {
  std::string bytes;
  PutBytes(bytes, token.config);
  PutBytes(bytes, token.secret);
  PutFixed32(bytes, Crc32c(bytes));
  return std::string(kTokenBegins) + absl::WebSafeBase64Escape(bytes);
}

absl::StatusOr<JoinToken> ParseJoinToken(std::string line) {
  std::erase_if(line, [](unsigned char c) { return absl::ascii_isspace(c); });
  if (!line.starts_with(kTokenBegins)) {
    return absl::InvalidArgumentError(
        "is not a join token; create one with paxosctl cluster token");
  }
  std::string bytes;
  absl::WebSafeBase64Unescape(line.substr(kTokenBegins.size()), &bytes);
  Decoder in(bytes);
  JoinToken token{std::string(in.Bytes()), std::string(in.Bytes())};
  if (ToLine(token) == line) return token;
  return absl::InvalidArgumentError("the token is truncated or damaged; copy it again");
}

}  // namespace paxosstore::admin
