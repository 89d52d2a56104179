// The version of this binary, from CMakeLists.txt, and its commit.
#ifndef PAXOSSTORE_NET_NODE_VERSION_H_
#define PAXOSSTORE_NET_NODE_VERSION_H_

#include <string>

namespace paxosstore {

inline constexpr char kVersion[] = PAXOSSTORE_VERSION;
extern const char kCommit[];

// Returns, for example, "1.0.0 (commit 5821e22, data format 14)".
std::string FullVersion();

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_VERSION_H_
