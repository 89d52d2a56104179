// DECISION(object, format, values...) records what a node has decided, and on which grounds:
//
//   DECISION(name, "rejects ballot {}, because it has promised {}", ballot, promised);
//
// `object` is the name of the object concerned, CurrentObject() or kWholeNode. `format` is a string
// literal that continues the node's name, and each {} in it stands for the next value. A wrong
// number of values does not compile. A value is an integer, a bool, a string, anything with a
// ToString, or a range, pointer or optional of these. Long values are shortened.
//
// The simulator adds the node, the virtual time and the source location, and shows decisions in the
// story and on the page of a run. Unless a run is being recorded, the macro tests one pointer and
// evaluates none of its arguments. They must therefore have no side effects. The same holds for the
// condition of DECISION_IF(condition, object, format, values...).
#ifndef PAXOSSTORE_CORE_BASE_DECISION_H_
#define PAXOSSTORE_CORE_BASE_DECISION_H_

#include "core/base/imports.h"

#define DECISION_IF(condition, object, format, ...)                                         \
  (__builtin_expect(::paxsim::internal_decision::sink != nullptr, 0) && (condition)         \
       ? ::paxsim::internal_decision::Record(                                               \
             {__FILE__, __LINE__, format}, (object),                                        \
             ::std::array<::paxsim::internal_decision::Printable,                           \
                          ::paxsim::internal_decision::CountPlaces(format)>{{__VA_ARGS__}}) \
       : static_cast<void>(0))

#define DECISION(object, ...) DECISION_IF(true, object, __VA_ARGS__)

#endif  // PAXOSSTORE_CORE_BASE_DECISION_H_
