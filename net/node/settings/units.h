// The notation of durations and sizes in settings, which is that of core/runtime/units.h.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_

#include "core/runtime/units.h"

namespace paxosstore::settings {

using units::Decimal;
using units::DurationText;
using units::ParseDuration;
using units::ParseSize;
using units::SizeText;
using units::TakeDecimal;

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
