// Short conversations with a node about the commands that no other operation sends, with the shapes
// of their replies.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CONVERSATIONS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CONVERSATIONS_H_

#include <cstddef>

#include "sim/lib/kernel/sim_random.h"
#include "sim/store/clients/exchange.h"

namespace paxosstore::sim::resp {

// Draws a conversation. It needs a new connection that has logged in, and may leave it in any
// state. It writes only keys that contain `unique`, a word that no other conversation uses, and
// changes nothing else that other clients depend on.
Queries DrawConversation(RandomStream& random, const std::string& unique);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CONVERSATIONS_H_
