// The actions of a node that can trigger the injection of a fault.
#ifndef PAXSIM_MILESTONE_H_
#define PAXSIM_MILESTONE_H_

#include <paxsim/runtime/named.h>

namespace paxsim {

// A kind of action of a node, which it reports with Simulation::Reach. The empty name means none.
using Milestone = Named<struct MilestoneTag>;

// These are the milestones that every program reaches. A program may define more.
namespace milestones {
inline constexpr Milestone kStarts("starts");  // The node's process starts.
inline constexpr Milestone kSends("sends");    // The node sends any message.
inline constexpr Milestone kReads("reads");    // The node reads from its disk.
inline constexpr Milestone kAsksForSync("asks for a sync");
inline constexpr Milestone kSyncs("syncs");  // Some data becomes durable on the node's disk.
// The node asks for a directory sync after it created, renamed or removed a file.
inline constexpr Milestone kChangesFiles("changes files");
// The node is inside a blocking I/O call, such as write(2).
inline constexpr Milestone kCallsIo("is in an I/O call");
}  // namespace milestones

}  // namespace paxsim

#endif  // PAXSIM_MILESTONE_H_
