// A workload that changes the objects of an engine in all the ways of its interface.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_WRITER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_WRITER_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/oracles/probe/engine_host.h"

namespace paxosstore::sim {

class EngineWriter {
 public:
  // The names of the writer's objects begin with this prefix, which no client uses.
  static constexpr char kPrefix[] = "probe:";

  // Draws the objects, the sizes and the mix of operations. `host` must outlive the writer.
  EngineWriter(EngineHost* host, uint64_t seed);

  // Applies a random batch, imports a piece or drops an object.
  void Write();
  // Applies `batch` at a new entry.
  void Apply(const std::string& object, const ElementBatch& batch);
  const std::string& DrawObject();
  // While this is set, DrawObject always returns the same object. So no write repairs the others.
  void set_single_object(bool is_single) { is_single_object_ = is_single; }

 private:
  std::string DrawName();
  ElementOp DrawOp();

  EngineHost* const host_;
  RandomStream random_;
  const uint64_t names_ = uint64_t{8} << random_.Below(6);
  const uint64_t value_bytes_max_ = uint64_t{8} << random_.Below(6);
  const uint64_t deletes_one_in_ = uint64_t{2} << random_.Below(3);
  const uint64_t ranges_one_in_ = uint64_t{4} << random_.Below(7);
  const uint64_t drops_one_in_ = uint64_t{8} << random_.Below(6);
  std::vector<std::string> objects_;
  // No entry and no import progress is used twice, so that each identifies one state.
  std::map<std::string, uint64_t> last_entries_;
  uint64_t imports_ = 0;
  uint64_t last_name_ = 0;
  bool is_single_object_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_WRITER_H_
