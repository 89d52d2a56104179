// The INFO of a running node.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_NODE_INFO_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_NODE_INFO_H_

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::paxosctl {

// A node's answer to a command: a text, or the digits of a number. Unavailable, with the reason,
// after an error or without an answer within two seconds.
[[nodiscard]] absl::StatusOr<std::string> AskNode(const std::string& host, uint16_t port,
                                                  const std::vector<std::string>& words);

class NodeInfo {
 public:
  // `words`: a command that answers in this form.
  [[nodiscard]] static absl::StatusOr<NodeInfo> Ask(const std::string& host, uint16_t port,
                                                    const std::vector<std::string>& words = {
                                                        "INFO"});

  // Empty or 0 if the node does not report the field.
  std::string Text(const std::string& field) const;
  uint64_t Number(const std::string& field) const;
  const std::map<std::string, std::string>& fields() const { return fields_; }

 private:
  std::map<std::string, std::string> fields_;
};

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_NODE_INFO_H_
