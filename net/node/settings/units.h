// The notation of durations and sizes in settings, which is that of paxsim/runtime/units.h.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_

#include <paxsim/runtime/units.h>

#include "core/runtime/runtime.h"

namespace paxosstore::settings {

using paxsim::units::Decimal;
using paxsim::units::DurationText;
using paxsim::units::ParseDuration;
using paxsim::units::ParseSize;
using paxsim::units::SizeText;
using paxsim::units::TakeDecimal;

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
