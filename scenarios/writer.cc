#include "scenarios/writer.h"

#include <vector>

#include "google/protobuf/descriptor.h"
#include "google/protobuf/util/message_differencer.h"
#include "net/node/settings/text_file.h"
#include "scenarios/bind.h"
#include "scenarios/scenario.pb.h"

namespace paxosstore::scenarios {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;
using google::protobuf::util::MessageDifferencer;

Scenario ToMessage(sim::Scenario scenario) {
  Scenario message;
  BindScenario(FieldWriter(&message), &scenario);
  return message;
}

bool SameScalar(const Message& a, const Message& b, const FieldDescriptor* field) {
  const Reflection& reflection = *a.GetReflection();
  // The default of an absent field need not be zero or false.
  if (!reflection.HasField(b, field)) return false;
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      return reflection.GetString(a, field) == reflection.GetString(b, field);
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.GetUInt32(a, field) == reflection.GetUInt32(b, field);
    case FieldDescriptor::CPPTYPE_UINT64:
      return reflection.GetUInt64(a, field) == reflection.GetUInt64(b, field);
    case FieldDescriptor::CPPTYPE_BOOL:
      return reflection.GetBool(a, field) == reflection.GetBool(b, field);
    default:
      return false;
  }
}

// Compares two lists of messages. Other kinds of lists have no default content.
bool SameList(const Message& a, const Message& b, const FieldDescriptor* field) {
  const Reflection& reflection = *a.GetReflection();
  const int size = reflection.FieldSize(a, field);
  if (size != reflection.FieldSize(b, field)) return false;
  for (int i = 0; i < size; ++i) {
    if (!MessageDifferencer::Equals(reflection.GetRepeatedMessage(a, field, i),
                                    reflection.GetRepeatedMessage(b, field, i))) {
      return false;
    }
  }
  return true;
}

void DropUsual(Message* message, const Message& usual);

// Clears the default values of the sub-message, and returns true if nothing is left. A mix is
// compared as a whole, because it is also read as a whole.
bool SubIsUsual(Message* message, const Message& usual, const FieldDescriptor* field) {
  const Reflection& reflection = *message->GetReflection();
  Message* sub = reflection.MutableMessage(message, field);
  const Message& usual_sub = reflection.GetMessage(usual, field);
  if (field->name().ends_with("mix")) return MessageDifferencer::Equals(*sub, usual_sub);
  DropUsual(sub, usual_sub);
  return sub->ByteSizeLong() == 0;
}

// Clears the fields of `message` that have the same value in `usual`.
void DropUsual(Message* message, const Message& usual) {
  const Reflection& reflection = *message->GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(*message, &fields);
  for (const FieldDescriptor* field : fields) {
    if (field->is_repeated()) {
      if (SameList(*message, usual, field)) reflection.ClearField(message, field);
      continue;
    }
    const bool part = field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE;
    if (part && !reflection.HasField(usual, field)) continue;  // an enabled fault family
    const bool same = part ? SubIsUsual(message, usual, field) : SameScalar(*message, usual, field);
    if (same) reflection.ClearField(message, field);
  }
}

}  // namespace

std::string WriteScenario(const sim::Scenario& scenario) {
  Scenario message = ToMessage(scenario);
  DropUsual(&message, ToMessage({}));
  return settings::WriteLines(message);
}

}  // namespace paxosstore::scenarios
