// Reads and writes stored failures, as JSON.
#include <paxsim/case.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <stdexcept>

#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

using Json = nlohmann::ordered_json;

// Returns a copy of `text` that is never freed, for the name of a fault kind or a milestone.
std::string_view Intern(const std::string& text) {
  static auto* const texts = new std::set<std::string>;
  return *texts->insert(text).first;
}

// Reads or writes one JSON value, so that one description of the format serves both directions.
// Times are in nanoseconds. A field that has its default value is left out.
struct Binder {
  Json* json;
  const bool reads;
  std::string path;  // where the value is in the file, for errors

  template <typename T>
  Json Written(T value) {
    Json written;
    Binder{&written, false, ""}.Bind(value);
    return written;
  }
  // Binds the field `key`. A field that is read is removed, so that unknown ones remain.
  template <typename T>
  void Field(const char* key, T& value, bool required = false) {
    const std::string where = path.empty() ? key : path + "." + key;
    if (!reads) {
      if (required || Written(value) != Written(T())) (*json)[key] = Written(value);
    } else if (json->contains(key)) {
      Binder{&(*json)[key], true, where}.Bind(value);
      json->erase(key);
    } else if (required) {
      throw std::runtime_error(where + ": is missing");
    }
  }
  void RefuseOtherFields() {
    if (!reads || json->is_null() || (json->is_object() && json->empty())) return;
    throw std::runtime_error(path + (json->is_object() ? (path.empty() ? "" : ".") +
                                                             json->begin().key() + ": no such field"
                                                       : ": expected an object"));
  }

  template <typename T>
  requires std::is_arithmetic_v<T> || std::is_same_v<T, std::string>
  void Bind(T& value) {
    if (!reads) return static_cast<void>(*json = value);
    if (std::string_view(json->type_name()) != Json(value).type_name() ||
        Json(json->get<T>()) != *json)
      throw std::runtime_error(path + ": " + json->dump() + " is not valid here");
    value = json->get<T>();
  }
  template <typename Tag, typename Rep>
  void Bind(TypedId<Tag, Rep>& id) {
    Rep value = id.value();
    Bind(value);
    id = TypedId<Tag, Rep>(value);
  }
  template <typename T>
  void Bind(std::optional<T>& value) {
    if (reads || value.has_value()) Bind(reads ? value.emplace() : *value);
  }
  template <typename T>
  void Bind(std::vector<T>& list) {
    if (reads && !json->is_array()) throw std::runtime_error(path + ": expected a list");
    if (reads) list.resize(json->size());
    if (!reads) *json = Json::array();
    for (size_t i = 0; i < list.size(); ++i)
      Binder{&(*json)[i], reads, absl::StrFormat("%s[%d]", path, i)}.Bind(list[i]);
  }
  void Bind(Duration& duration) { Bind(duration.ns); }
  void Bind(Instant& instant) { Bind(instant.ns); }
  void Bind(Ratio& ratio) {
    std::vector<uint64_t> parts = {ratio.numerator, ratio.denominator};
    Bind(parts);
    if (parts.size() != 2 || parts[1] == 0)
      throw std::runtime_error(path + ": expected [numerator, denominator]");
    ratio = {parts[0], parts[1]};
  }
  void Bind(LinkOptions& link) {
    Field("latency", link.latency.base, true);
    Field("jitter", link.latency.jitter, true);
    Field("tail", link.latency.tail);
    Field("tail_max", link.latency.tail_max);
    Field("loss", link.loss);
    Field("duplicate", link.duplicate);
    Field("reorder", link.reorder);
    Field("reorder_delay_max", link.reorder_delay_max, true);
    RefuseOtherFields();
  }
  void Bind(Condition& when) {
    std::string milestone(when.milestone.name());
    Field("milestone", milestone, true);
    when.milestone = Milestone(Intern(milestone));
    Field("node", when.node);
    Field("object", when.object);
    Field("entry", when.entry);
    Field("times", when.times, true);
    Field("delay", when.delay);
    Field("repeats", when.repeats);
    RefuseOtherFields();
  }
  void Bind(Fault& fault) {
    Field("at", fault.at, true);
    std::string kind(fault.kind.name());
    Field("kind", kind, true);
    const auto built_in = std::ranges::find(BuiltInFaultKinds(), kind, &FaultKind::name);
    if (built_in != BuiltInFaultKinds().end()) {
      fault.kind = *built_in;
    } else {
      Field("traits", fault.kind.traits, true);
      fault.kind = FaultKind(Intern(kind), fault.kind.traits);
    }
    Field("node", fault.node);
    Field("nodes", fault.nodes);
    Field("length", fault.length);
    Field("amount", fault.amount);
    Field("links", fault.links);
    Field("least", fault.least);
    Field("detail", fault.detail);
    Field("when", fault.when);
    Field("lasts", fault.lasts);
    Field("clients", fault.clients);
    Field("other_clients", fault.other_clients);
    RefuseOtherFields();
  }
  void Bind(ListedOperation& operation) {
    Field("at", operation.at, true);
    Field("client", operation.client, true);
    Field("number", operation.number, true);
    RefuseOtherFields();
  }
  void Bind(Occasion& occasion) {
    Field("stream", occasion.stream);
    Field("at", occasion.at);
    Field("ordinal", occasion.ordinal);
    RefuseOtherFields();
  }
  void Bind(Restriction& restriction) {
    Field("purpose", restriction.purpose, true);
    Field("kept", restriction.kept, true);
    std::ranges::sort(restriction.kept);
    RefuseOtherFields();
  }
  void Bind(Robustness& robustness) {
    Field("failed", robustness.failed, true);
    Field("runs", robustness.runs, true);
    RefuseOtherFields();
  }
  void Bind(FailureCase& failing, StoredCase& test) {
    Field("test", test.name, true);
    Field("seed", failing.seed, true);
    Field("bug", test.bug);
    Field("oracle", failing.failure.oracle, true);
    Field("what", failing.failure.what);
    Field("failed_at", failing.failure.moment.time);
    Field("failed_event", failing.failure.moment.event);
    Field("trace_hash", failing.trace_hash);
    Field("commit", failing.commit);
    Field("robustness", failing.robustness);
    Field("until", failing.until);
    Field("continue_past", failing.continue_past);
    Field("ext4", test.ext4);
    Field("ordered_links", test.ordered_links);
    Field("variation", test.plan.variation);
    Field("fault_time", test.plan.fault_time);
    Field("calm_time", test.plan.calm_time);
    Field("faults", test.plan.faults);
    Field("operations", test.plan.operations);
    Field("restrictions", test.plan.restrictions);
  }
};

}  // namespace

std::string Subject::WriteFailure(const FailureCase& failing,
                                  const std::vector<std::string>& remarks) const {
  StoredCase test = Store(*failing.scenario);
  FailureCase copy = failing;
  Json json = {{"remarks", remarks}};
  Binder writer{&json, /*reads=*/false, ""};
  writer.Bind(copy, test);
  std::vector<std::string> lines = absl::StrSplit(test.scenario, '\n', absl::SkipEmpty());
  writer.Field("scenario", lines);
  // Each remark, fault and operation gets one line.
  std::string text;
  for (const auto& [key, value] : json.items()) {
    const auto dump = [](const Json& part) {
      return part.dump(-1, ' ', false, Json::error_handler_t::replace);
    };
    text += (text.empty() ? "{\n  \"" : ",\n  \"") + key + "\": ";
    if (!value.is_array() || value.empty()) {
      text += dump(value);
      continue;
    }
    for (const Json& element : value)
      text += (&element == &value.front() ? "[\n    " : ",\n    ") + dump(element);
    text += "\n  ]";
  }
  return text + "\n}\n";
}

absl::StatusOr<FailureCase> Subject::ParseFailure(std::string_view text,
                                                  const std::string& file) const {
  // The JSON library reports bad syntax and wrong types with exceptions, and so does Binder.
  try {
    Json json = Json::parse(text);
    Binder reader{&json, /*reads=*/true, ""};
    FailureCase failing;
    StoredCase test;
    std::vector<std::string> lines;
    reader.Bind(failing, test);
    reader.Field("scenario", lines);
    json.erase("remarks");
    reader.RefuseOtherFields();
    if (!lines.empty()) {
      const std::string_view before = text.substr(0, text.find("\"scenario\":"));
      test.scenario.assign(static_cast<size_t>(std::ranges::count(before, '\n')), '\n');
    }
    for (const std::string& line : lines) test.scenario += "\n     " + line;
    ASSIGN_OR_RETURN(failing.scenario, Restore(test, file));
    return failing;
  } catch (const std::exception& error) {
    return absl::InvalidArgumentError(file + ": " + error.what());
  }
}

}  // namespace paxsim
