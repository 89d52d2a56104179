// Edits command lines at random, like a fuzzer. The results lie close to valid commands, so they
// reach the checks of arguments that the grammar does not aim at.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_EDITS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_EDITS_H_

#include <paxsim/sim_random.h>

#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim {

// Draws a command line of `form`, and changes its arguments in one or two places. An argument may
// be dropped, altered, replaced, or taken from another command for keys of the type `at.type`.
// The result may be valid or not, and may name any key.
Words DrawEdited(const CommandForm& form, Occurrence at, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_EDITS_H_
