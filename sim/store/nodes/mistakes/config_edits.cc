#include "sim/store/nodes/mistakes/config_edits.h"

#include <sstream>

namespace paxosstore::sim {
namespace {

// Returns the position of the first character of the node's host, or npos.
size_t FindHost(const std::string& text, NodeId node) {
  const std::string before = "nodes { id: " + ToString(node) + " host: \"";
  const size_t at = text.find(before);
  return at == text.npos ? at : at + before.size();
}

}  // namespace

std::string WithConfigField(const std::string& text, const std::string& name,
                            const std::string& value) {
  std::string edited;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(name + ":")) edited += line + "\n";
  }
  return edited + name + ": " + value + "\n";
}

std::string HostInConfig(const std::string& text, NodeId node) {
  const size_t at = FindHost(text, node);
  return at == text.npos ? "" : text.substr(at, text.find('"', at) - at);
}

std::string WithConfigHost(std::string text, NodeId node, const std::string& host) {
  const size_t at = FindHost(text, node);
  if (at != text.npos) text.replace(at, text.find('"', at) - at, host);
  return text;
}

}  // namespace paxosstore::sim
