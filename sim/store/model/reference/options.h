// Parses the options of a command. They may come in any order and case, and may be repeated.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_OPTIONS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_OPTIONS_H_

#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <vector>

#include "sim/store/model/reference/call.h"

namespace paxosstore::sim::reference {

class CallOptions {
 public:
  struct Spec {
    std::string_view name;  // in lower case
    size_t values = 0;      // the number of arguments that follow the name
  };
  struct Given {
    std::string_view name;
    size_t at;  // the index of the argument after the name
  };

  // Parses all arguments from `first` on. If one is not in `specs`, the command is malformed.
  CallOptions(Call& call, size_t first, std::initializer_list<Spec> specs);
  // Parses the arguments from `*at` on as far as they are in `specs`, and advances `*at`.
  CallOptions(Call& call, size_t* at, std::initializer_list<Spec> specs);

  const std::vector<Given>& all() const { return given_; }
  // Returns the index of the argument after the last option `name`, or 0 if there is none.
  size_t At(std::string_view name) const;
  bool Has(std::string_view name) const { return At(name) != 0; }
  // Returns which of `names` was given, or "". If several were, the command is malformed.
  std::string_view OneOf(std::initializer_list<std::string_view> names) const;
  // Returns the value of the last option `name`, or `absent`. Each value is checked by
  // Call::Integer.
  int64_t Integer(std::string_view name, int64_t absent, int64_t min = INT64_MIN,
                  int64_t max = INT64_MAX) const;

 private:
  Call& call_;
  std::vector<Given> given_;
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_OPTIONS_H_
