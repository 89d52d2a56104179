// Reads and checks the users in the configuration file of a node.
#ifndef PAXOSSTORE_NET_NODE_USER_SETTINGS_H_
#define PAXOSSTORE_NET_NODE_USER_SETTINGS_H_

#include <vector>

#include "net/node/settings/fields.h"
#include "net/server/options.h"

namespace paxosstore {

// Reads the field `users` of the block `resp`. Errors quote no value, because a password or a hash
// may have been put into the wrong field.
void ReadUsers(const settings::FieldReader& resp, std::vector<net::User>* users);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_USER_SETTINGS_H_
