// This header imports the basic types that the store shares with the simulator library. The
// included headers document them.
#ifndef PAXOSSTORE_CORE_BASE_IMPORTS_H_
#define PAXOSSTORE_CORE_BASE_IMPORTS_H_

#include <paxsim/runtime/counter.h>
#include <paxsim/runtime/hash.h>
#include <paxsim/runtime/hooks.h>
#include <paxsim/runtime/ids.h>

namespace paxosstore {

using paxsim::AddAll;
using paxsim::AreWhole;
using paxsim::BuggifyPoint;
using paxsim::BuggifySource;
using paxsim::CheckFailureHandler;
using paxsim::CurrentObject;
using paxsim::DecisionScope;
using paxsim::DecisionSink;
using paxsim::DecisionSite;
using paxsim::HashOfName;
using paxsim::kWholeNode;
using paxsim::MixSeed;
using paxsim::NamedAfterConstant;
using paxsim::NodeId;
using paxsim::RareBranch;
using paxsim::ScopedDecisionSink;
using paxsim::SetCheckFailureHandler;
using paxsim::SometimesSink;

template <typename Counters>
using Counter = paxsim::CounterField<Counters>;
template <typename Tag, typename Rep>
using Id = paxsim::TypedId<Tag, Rep>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_IMPORTS_H_
