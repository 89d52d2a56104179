// Commands for faults and for waiting, to be mixed into any stateful model (rc::state). They do not
// change the model. The system under test needs two functions:
//
//   void Inject(const Fault&);  // starts the fault, and ends it after Fault::lasts
//   void RunFor(Duration);
#ifndef PAXOSSTORE_SIM_LIB_PROPERTIES_FAULT_COMMANDS_H_
#define PAXOSSTORE_SIM_LIB_PROPERTIES_FAULT_COMMANDS_H_

#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <memory>
#include <ostream>
#include <utility>

#include "sim/lib/properties/generators.h"

namespace paxosstore::sim {

// Starts a fault and returns at once, so the following commands run during the fault.
template <typename Model, typename System>
struct FaultCommand final : rc::state::Command<Model, System> {
  explicit FaultCommand(Fault what) : fault(std::move(what)) {}
  void run(const Model&, System& system) const override { system.Inject(fault); }
  void show(std::ostream& out) const override { showValue(fault, out); }

  const Fault fault;
};

// Lets virtual time pass.
template <typename Model, typename System>
struct WaitCommand final : rc::state::Command<Model, System> {
  explicit WaitCommand(Duration time) : length(time) {}
  void run(const Model&, System& system) const override { system.RunFor(length); }
  void show(std::ostream& out) const override { out << "wait " << ToString(length); }

  const Duration length;
};

// `generate` maps a model to a generator of commands, as rc::state::gen::execOneOfWithArgs<...>()
// does. Returns a function of the same type, of whose commands a sixth are faults from
// AnyFault(space), and a sixth are waits shorter than twice FaultSpace::lasts_max.
template <typename Generate>
auto WithFaults(Generate generate, const FaultSpace& space) {
  return [generate, any_fault = AnyFault(space),
          any_wait = AnyDuration(Milliseconds(1), space.lasts_max * 2)](const auto& model) {
    using Pointer = typename decltype(generate(model))::ValueType;
    using Model = typename Pointer::element_type::Model;
    using System = typename Pointer::element_type::Sut;
    const auto inject = [](const Fault& fault) -> Pointer {
      return std::make_shared<FaultCommand<Model, System>>(fault);
    };
    const auto wait = [](Duration length) -> Pointer {
      return std::make_shared<WaitCommand<Model, System>>(length);
    };
    return rc::gen::weightedOneOf<Pointer>({{4, generate(model)},
                                            {1, rc::gen::map(any_fault, inject)},
                                            {1, rc::gen::map(any_wait, wait)}});
  };
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_PROPERTIES_FAULT_COMMANDS_H_
