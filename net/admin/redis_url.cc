#include "net/admin/redis_url.h"

#include <charconv>
#include <string>

#include "absl/strings/numbers.h"
#include "net/admin/cluster_view.h"

namespace paxosstore::admin {
namespace {

std::string DecodePercentEscapes(std::string_view text) {
  std::string decoded;
  while (!text.empty()) {
    uint8_t byte = 0;
    const bool is_escape =
        text[0] == '%' && text.size() >= 3 &&
        std::from_chars(text.data() + 1, text.data() + 3, byte, 16).ptr == text.data() + 3;
    decoded += is_escape ? static_cast<char>(byte) : text[0];
    text.remove_prefix(is_escape ? 3 : 1);
  }
  return decoded;
}

}  // namespace

std::optional<RedisUrl> ParseRedisUrl(std::string_view text) {
  RedisUrl url;
  url.uses_tls = text.starts_with("rediss://");
  if (!url.uses_tls && !text.starts_with("redis://")) return std::nullopt;
  text.remove_prefix(text.find("//") + 2);
  if (const size_t at = text.rfind('@'); at != text.npos) {
    std::string_view login = text.substr(0, at);
    if (const size_t colon = login.find(':'); colon != login.npos) {
      if (colon > 0) url.client.user = DecodePercentEscapes(login.substr(0, colon));
      login.remove_prefix(colon + 1);
    }
    url.client.password = DecodePercentEscapes(login);
    text.remove_prefix(at + 1);
  }
  std::string address(text.substr(0, text.find('/')));
  if (text.size() > address.size() + 1 &&
      !absl::SimpleAtoi(std::string(text.substr(address.size() + 1)), &url.database.emplace()))
    return std::nullopt;
  if (address.ends_with(']') || address.find(':') == address.npos) address += ":6379";
  const absl::StatusOr<NodeConfig::Node> node = ParseAddress(address);
  if (!node.ok() || node->host.empty()) return std::nullopt;
  url.client.nodes.push_back({node->host, node->resp_port});
  return url;
}

}  // namespace paxosstore::admin
