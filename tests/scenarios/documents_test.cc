// The defaults that scenarios/README.md tells are those of the code.
#include <gtest/gtest.h>

#include <fstream>
#include <regex>
#include <set>
#include <sstream>

#include "absl/strings/str_split.h"
#include "google/protobuf/descriptor.h"
#include "net/node/settings/units.h"
#include "scenarios/bind.h"
#include "scenarios/chance.h"
#include "scenarios/loader.h"
#include "scenarios/scenario.pb.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::scenarios {
namespace {

using google::protobuf::Message;

// What the message has at "faults.crashes.every"; empty if there is no such field.
std::string ValueAt(const Message& message, const std::string& path) {
  const Message* at = &message;
  const std::vector<std::string> names = absl::StrSplit(path, '.');
  for (size_t i = 0; i < names.size(); ++i) {
    const auto* field = settings::FieldOf(*at, names[i].c_str());
    if (field == nullptr) return {};
    const auto& reflection = *at->GetReflection();
    if (field->cpp_type() == field->CPPTYPE_MESSAGE) {
      at = &reflection.GetMessage(*at, field);
    } else if (field->cpp_type() == field->CPPTYPE_STRING) {
      return reflection.GetString(*at, field);
    } else {
      return std::to_string(field->cpp_type() == field->CPPTYPE_UINT64
                                ? reflection.GetUInt64(*at, field)
                                : reflection.GetUInt32(*at, field));
    }
  }
  return {};
}

bool Same(const std::string& a, const std::string& b) {
  const auto chance_a = ParseChance(a), chance_b = ParseChance(b);
  if (chance_a.ok() && chance_b.ok()) {
    return chance_a->numerator * chance_b->denominator ==
           chance_b->numerator * chance_a->denominator;
  }
  const auto time_a = settings::ParseDuration(a), time_b = settings::ParseDuration(b);
  return time_a.ok() && time_b.ok() ? *time_a == *time_b : a == b;
}

// The default of a field of a part. Fault families are off by default, so there it is that of one
// that is on.
std::string DefaultOf(const std::string& part, const std::string& field) {
  if (part == "workload.mix") {
    const auto forms = sim::FormsOf("strings");
    const auto form = std::ranges::find(forms, field, &sim::CommandForm::name);
    return form == forms.end() ? "" : std::to_string(form->weight);
  }
  std::string text, path = part;
  if (settings::FieldOf(Faults(), part.c_str()) != nullptr) {
    path = "faults." + part;
    text = "faults { " + part + " { every: '1s' } }";
  }
  if (part == "phases.repair") {
    text = "repair: true phases { idle: true repair { damage: 'log_rot' } }";
  }
  if (part == "phases.load") text = "phases { load { burst: 'strings' } }";
  absl::StatusOr<sim::Scenario> scenario = ParseScenario(text, part);
  EXPECT_TRUE(scenario.ok()) << scenario.status().message();
  Scenario message;
  BindScenario(FieldWriter(&message), &*scenario);
  return ValueAt(message, path + "." + field);
}

TEST(Documents, DefaultsAreThoseOfTheCode) {
  std::ifstream file("scenarios/README.md");
  const std::regex row("\\| `([a-z_.]+)`.*"), told("`([a-z_]+)` \\(?([0-9][0-9a-z.%/]*)");
  size_t checked = 0;
  for (std::string line; std::getline(file, line);) {
    std::smatch part;
    const bool in_table = std::regex_match(line, part, row);
    for (std::sregex_iterator it(line.begin(), line.end(), told), end; it != end; ++it) {
      const std::string field = (*it)[1], value = (*it)[2];
      // Outside of the tables it is said of faults in general.
      std::string is = DefaultOf(in_table ? part[1].str() : "faults", field);
      if (is.empty() && !in_table) is = DefaultOf("pauses", field);
      EXPECT_TRUE(Same(value, is)) << field << " is " << is << ", not as in\n" << line;
      ++checked;
    }
  }
  EXPECT_GT(checked, 50u);
}

}  // namespace
}  // namespace paxosstore::scenarios
