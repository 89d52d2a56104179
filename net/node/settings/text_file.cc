#include "net/node/settings/text_file.h"

#include <memory>
#include <vector>

#include "google/protobuf/descriptor.h"
#include "google/protobuf/io/tokenizer.h"
#include "google/protobuf/text_format.h"
#include "net/node/settings/old_names.h"

namespace paxosstore::settings {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

class SyntaxErrors : public google::protobuf::io::ErrorCollector {
 public:
  SyntaxErrors(const google::protobuf::Descriptor* file, Errors* errors)
      : file_(file), errors_(errors) {}
  void AddError(int line, int column, const std::string& message) override {
    errors_->Add({line, column}, message + WhereItIsNow(message, *file_));
  }
  void AddWarning(int line, int column, const std::string& message) override {
    AddError(line, column, message);
  }

 private:
  const google::protobuf::Descriptor* const file_;
  Errors* const errors_;
};

std::string Line(const Message& message) {
  google::protobuf::TextFormat::Printer printer;
  printer.SetSingleLineMode(true);
  std::string text;
  printer.PrintToString(message, &text);
  return text;
}

}  // namespace

absl::Status ReadFields(std::string_view text, const std::string& file, Message* message,
                        absl::FunctionRef<void(const FieldReader&)> bind) {
  Errors errors(file);
  SyntaxErrors collector(message->GetDescriptor(), &errors);
  LocationTree tree;
  google::protobuf::TextFormat::Parser parser;
  parser.RecordErrorsTo(&collector);
  parser.WriteLocationsTo(&tree);
  if (parser.ParseFromString(std::string(text), message) && errors.empty()) {
    bind(FieldReader(message, &tree, "", {}, &errors));
  }
  return errors.empty() ? absl::OkStatus() : absl::InvalidArgumentError(errors.Text());
}

std::string WriteLines(const Message& message) {
  const Reflection& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  std::string text;
  for (const FieldDescriptor* field : fields) {
    const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
    for (int i = 0; i < count; ++i) {
      // Print a message of the same type that has only this field or element, which gives one line.
      const std::unique_ptr<Message> single(message.New());
      if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) {
        single->CopyFrom(message);
        for (const FieldDescriptor* other : fields) {
          if (other != field) single->GetReflection()->ClearField(single.get(), other);
        }
        i = count;
      } else if (field->is_repeated()) {
        single->GetReflection()
            ->AddMessage(single.get(), field)
            ->CopyFrom(reflection.GetRepeatedMessage(message, field, i));
      } else {
        single->GetReflection()
            ->MutableMessage(single.get(), field)
            ->CopyFrom(reflection.GetMessage(message, field));
      }
      std::string line = Line(*single);
      while (!line.empty() && line.back() == ' ') line.pop_back();
      text += line + "\n";
    }
  }
  return text;
}

}  // namespace paxosstore::settings
