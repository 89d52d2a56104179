// Call stacks. Capturing one is cheap; finding its names and source lines is not.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_STACK_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_STACK_H_

#include <string>
#include <vector>

namespace paxosstore::sim {

// Return addresses, the innermost first. They are valid only in this process and its forks.
using Stack = std::vector<void*>;

// Returns the stack of the caller.
Stack CurrentStack();

// Returns the name of the function that contains `address`, or "" if the binary does not have it.
std::string FunctionNameAt(void* address);

// Returns a line "    in Function (file:line)\n" for each of the innermost calls, without those of
// system libraries and of CHECK itself. Source lines need debug information and GCC's libbacktrace.
// The first call reads the debug information of the whole binary.
std::string StackText(const Stack& stack);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_STACK_H_
