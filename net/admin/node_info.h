// Sends commands to a running node and parses its reply to INFO.
#ifndef PAXOSSTORE_NET_ADMIN_NODE_INFO_H_
#define PAXOSSTORE_NET_ADMIN_NODE_INFO_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

// Returns the password for the nodes. It is in the variable REDISCLI_AUTH, which redis-cli uses
// too.
std::optional<std::string> NodePassword(const System& system);
// Returns the user to whom that password belongs: the variable PAXOSCTL_USER, or else "default".
std::string NodeUser(const System& system);

// Sends a command to a node and returns its reply: a string, or an integer in decimal. Returns
// Unauthenticated if the password is missing or wrong, or if the node refuses plaintext or remote
// clients. Returns Unavailable, with the reason, after any other error or if the node does not
// reply within two seconds.
[[nodiscard]] absl::StatusOr<std::string> AskNode(System& system, const std::string& host,
                                                  uint16_t port,
                                                  const std::vector<std::string>& words);

class NodeInfo {
 public:
  // Sends the command `words` to the node at `host` and `port`, and parses the reply, which must
  // consist of "name:value" lines like that of INFO.
  [[nodiscard]] static absl::StatusOr<NodeInfo> Ask(System& system, const std::string& host,
                                                    uint16_t port,
                                                    const std::vector<std::string>& words = {
                                                        "INFO"});
  // Parses such a reply.
  static NodeInfo Parse(const std::string& text);

  // Returns the value of `field`, or an empty string if the node did not report the field.
  std::string Text(const std::string& field) const;
  // Returns the value of `field` as a number, or 0 if the node did not report the field.
  uint64_t Number(const std::string& field) const;
  const std::map<std::string, std::string>& fields() const { return fields_; }

 private:
  std::map<std::string, std::string> fields_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_NODE_INFO_H_
