#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/status_macros.h"
#include "core/cluster/placement.h"
#include "core/model/command_table.h"
#include "sim/store/model/history/file/bytes_json.h"
#include "sim/store/model/history/file/history_file.h"
#include "sim/store/model/history/file/reply_json.h"

namespace paxosstore::sim {
namespace {

// Parses `line` as exactly one JSON value, without duplicate names or very deep nesting. An error
// message begins with `place` ("FILE:LINE"), followed by the column if it is known.
absl::StatusOr<nlohmann::json> ParseJsonLine(std::string_view line, const std::string& place);

using Json = nlohmann::json;

// A first pass that detects what the parsed tree would hide: for a repeated name, the library keeps
// only the last value.
class Watcher : public nlohmann::json_sax<Json> {
 public:
  bool null() override { return true; }
  bool boolean(bool) override { return true; }
  bool number_integer(number_integer_t) override { return true; }
  bool number_unsigned(number_unsigned_t) override { return true; }
  bool number_float(number_float_t, const string_t&) override { return true; }
  bool string(string_t&) override { return true; }
  bool binary(binary_t&) override { return true; }
  bool start_object(size_t) override { return Open(); }
  bool end_object() override { return Close(); }
  bool start_array(size_t) override { return Open(); }
  bool end_array() override { return Close(); }
  bool key(string_t& name) override {
    if (names_.back().insert(name).second) return true;
    what_ = ": " + name + ": appears twice";
    return false;
  }
  bool parse_error(size_t position, const std::string&, const Json::exception&) override {
    what_ = ":" + std::to_string(position) + ": not JSON here";
    return false;
  }

  const std::string& what() const { return what_; }

 private:
  static constexpr size_t kDepthMax = 64;

  bool Open() {
    names_.emplace_back();
    if (names_.size() > kDepthMax) what_ = ": nested too deep";
    return what_.empty();
  }
  bool Close() {
    names_.pop_back();
    return true;
  }

  std::vector<std::set<std::string>> names_;  // the names seen in each open value
  std::string what_;
};

absl::StatusOr<Json> ParseJsonLine(std::string_view line, const std::string& place) {
  // The library treats a NUL as the end of the input, and skips a byte order mark.
  const size_t nul = line.find('\0');
  if (nul != std::string_view::npos || line.substr(0, 3) == "\xef\xbb\xbf") {
    const size_t column = nul != std::string_view::npos ? nul + 1 : 1;
    return absl::InvalidArgumentError(place + ":" + std::to_string(column) + ": not JSON here");
  }
  Watcher watcher;
  if (!Json::sax_parse(line, &watcher)) return absl::InvalidArgumentError(place + watcher.what());
  return Json::parse(line, nullptr, /*allow_exceptions=*/false);
}

// Reads the fields of one JSON object by name, and remembers the first error. After an error every
// value is empty, so the caller needs to check only once, at the end.
class JsonFieldReader {
 public:
  // Creates a reader for the JSON object `line`, which must outlive it. `place` is the "FILE:LINE"
  // prefix for error messages.
  JsonFieldReader(const nlohmann::json& line, std::string place);

  // Returns the field `name` and marks it as read. If the field is missing, records an error and
  // returns a JSON null.
  const nlohmann::json& Take(const std::string& name);
  // Returns true if the object has the field `name`. Use it for optional fields.
  bool Has(const std::string& name) const;
  uint64_t Number(const std::string& name);
  std::optional<uint64_t> NumberOrNull(const std::string& name);
  std::string Bytes(const std::string& name);

  // Records the error "FILE:LINE: NAME: WHAT" for the field `name`, unless there is an earlier
  // error.
  void Fail(std::string_view name, std::string_view what);
  bool failed() const { return !status_.ok(); }
  // Returns the first recorded error. If there is none, returns an error for a field that was never
  // read, or else OK.
  absl::Status Finish();

 private:
  const nlohmann::json& line_;
  const std::string place_;
  std::set<std::string> taken_;
  absl::Status status_;
};

JsonFieldReader::JsonFieldReader(const nlohmann::json& line, std::string place)
    : line_(line), place_(std::move(place)) {
  if (!line_.is_object()) {
    status_ = absl::InvalidArgumentError(place_ + ": expected an object: {\"NAME\": VALUE, ...}");
  }
}

void JsonFieldReader::Fail(std::string_view name, std::string_view what) {
  if (failed()) return;
  status_ =
      absl::InvalidArgumentError(place_ + ": " + std::string(name) + ": " + std::string(what));
}

const nlohmann::json& JsonFieldReader::Take(const std::string& name) {
  static const nlohmann::json kNull;
  taken_.insert(name);
  if (failed()) return kNull;
  const auto at = line_.find(name);
  if (at != line_.end()) return *at;
  Fail(name, "is missing");
  return kNull;
}

bool JsonFieldReader::Has(const std::string& name) const { return line_.contains(name); }

uint64_t JsonFieldReader::Number(const std::string& name) {
  const nlohmann::json& value = Take(name);
  if (value.is_number_unsigned()) return value.get<uint64_t>();
  Fail(name, "expected an integer from 0 to 2^64 - 1");
  return 0;
}

std::optional<uint64_t> JsonFieldReader::NumberOrNull(const std::string& name) {
  if (Take(name).is_null()) return std::nullopt;
  return Number(name);
}

std::string JsonFieldReader::Bytes(const std::string& name) {
  std::optional<std::string> bytes = BytesFromJson(Take(name));
  if (bytes.has_value()) return *std::move(bytes);
  Fail(name, "expected a string, or {\"hex\": \"00ff\"} for bytes that are not UTF-8");
  return "";
}

absl::Status JsonFieldReader::Finish() {
  for (auto at = line_.begin(); !failed() && at != line_.end(); ++at) {
    if (taken_.count(at.key()) == 0) Fail(at.key(), "no such field in this version of the format");
  }
  return status_;
}

using Json = nlohmann::json;

std::string Numbered(const char* name, size_t index) {
  return std::string(name) + "[" + std::to_string(index) + "]";
}

void ReadTimeBounds(JsonFieldReader& in, reference::TimeBounds& bounds) {
  const Json& list = in.Take("time_ms");
  const auto is_time = [](const Json& json) {
    return json.is_number_unsigned() ? json.get<uint64_t>() <= uint64_t{reference::kFarMs}
                                     : json.is_number_integer() && json >= -reference::kFarMs;
  };
  const bool good = list.is_array() && list.size() == 5 && list[4].is_boolean() &&
                    std::all_of(list.begin(), list.begin() + 4, is_time) && list[0] <= list[1] &&
                    list[2] <= list[3];
  if (!good) return in.Fail("time_ms", "expected [MIN, MAX, MIN, MAX, true or false]");
  bounds = {list[0].get<int64_t>(), list[1].get<int64_t>(), list[2].get<int64_t>(),
            list[3].get<int64_t>(), list[4].get<bool>()};
}

class HistoryReader {
 public:
  HistoryReader(std::string_view text, const std::string& file) : text_(text), file_(file) {}

  absl::StatusOr<RecordedHistory> Run();

 private:
  std::string Place() const { return file_ + ":" + std::to_string(line_); }
  absl::StatusOr<Json> NextLine();
  absl::Status ReadHeader();
  absl::Status ReadOperation();

  void ReadCommands(JsonFieldReader& in, const std::string& object, Operation& operation);
  void ReadCommand(JsonFieldReader& in, size_t index, const Json& json, const std::string& object,
                   Operation& operation);
  void ReadFate(JsonFieldReader& in, Operation& operation);
  void ReadEvents(JsonFieldReader& in, Operation& operation);
  void ReadTimes(JsonFieldReader& in, Operation& operation);
  void ReadAnswer(JsonFieldReader& in, Operation& operation);
  void ReadEffect(JsonFieldReader& in, Operation& operation);
  void ClaimEvent(JsonFieldReader& in, const char* name, uint64_t event);
  void Add(std::string object, Operation operation);

  const std::string_view text_;
  const std::string& file_;
  size_t at_ = 0;    // the position in text_
  size_t line_ = 0;  // counted from 1
  uint64_t expected_ = 0;
  uint64_t latest_start_ = 0;
  RecordedHistory history_;
  absl::flat_hash_map<uint64_t, size_t> events_;      // maps event numbers to their lines
  absl::flat_hash_map<std::string, size_t> objects_;  // maps names to indexes in history_
};

absl::StatusOr<RecordedHistory> HistoryReader::Run() {
  RETURN_IF_ERROR(ReadHeader());
  while (at_ < text_.size()) RETURN_IF_ERROR(ReadOperation());
  const size_t found = line_ - 1;
  if (found != expected_) {
    return absl::InvalidArgumentError(
        file_ + ":1: operations: the file holds " + std::to_string(found) + ", not " +
        std::to_string(expected_) +
        ": is it truncated? (if you removed operations, correct the number)");
  }
  return std::move(history_);
}

absl::StatusOr<Json> HistoryReader::NextLine() {
  ++line_;
  const size_t end = text_.find('\n', at_);
  if (end == std::string_view::npos) {
    return absl::InvalidArgumentError(Place() + ": the line has no end: is the file truncated?");
  }
  const std::string_view line = text_.substr(at_, end - at_);
  at_ = end + 1;
  return ParseJsonLine(line, Place());
}

absl::Status HistoryReader::ReadHeader() {
  ASSIGN_OR_RETURN(const Json line, NextLine());
  JsonFieldReader in(line, Place());
  if (in.Bytes("format") != kHistoryFormat) {
    in.Fail("format", "expected \"" + std::string(kHistoryFormat) + "\"");
  }
  if (in.Number("version") != kHistoryVersion) {
    in.Fail("version", "only " + std::to_string(kHistoryVersion) + " is known");
  }
  history_.scenario = in.Bytes("scenario");
  history_.seed = in.Number("seed");
  expected_ = in.Number("operations");
  return in.Finish();
}

absl::Status HistoryReader::ReadOperation() {
  ASSIGN_OR_RETURN(const Json line, NextLine());
  JsonFieldReader in(line, Place());
  Operation operation;
  std::string object = in.Bytes("object");
  operation.client = ClientId(in.Number("client"));
  operation.sequence = in.Number("sequence");
  ReadCommands(in, object, operation);
  ReadFate(in, operation);
  ReadEvents(in, operation);
  ReadTimes(in, operation);
  ReadAnswer(in, operation);
  ReadEffect(in, operation);
  if (in.Has("time_ms")) ReadTimeBounds(in, operation.time);
  RETURN_IF_ERROR(in.Finish());
  Add(std::move(object), std::move(operation));
  return absl::OkStatus();
}

void HistoryReader::ReadCommands(JsonFieldReader& in, const std::string& object,
                                 Operation& operation) {
  const Json& list = in.Take("commands");
  if (!list.is_array() || list.empty()) {
    return in.Fail("commands", "expected at least one: [[\"get\", \"k\"], ...]");
  }
  for (size_t i = 0; i < list.size() && !in.failed(); ++i) {
    ReadCommand(in, i, list[i], object, operation);
  }
}

void HistoryReader::ReadCommand(JsonFieldReader& in, size_t index, const Json& json,
                                const std::string& object, Operation& operation) {
  const std::string name = Numbered("commands", index);
  if (!json.is_array() || json.empty()) return in.Fail(name, "expected [\"NAME\", ARGUMENT, ...]");
  std::vector<std::string> words;
  for (const Json& word : json) {
    std::optional<std::string> bytes = BytesFromJson(word);
    if (!bytes.has_value()) {
      return in.Fail(name, "expected strings, or {\"hex\": \"00ff\"} for bytes that are not UTF-8");
    }
    words.push_back(*std::move(bytes));
  }
  const std::string verb = words[0];
  std::variant<model::Command, model::Reply> parsed = model::ParseCommand(std::move(words));
  if (const auto* error = std::get_if<model::Reply>(&parsed)) return in.Fail(name, error->text);
  model::Command command = std::get<model::Command>(std::move(parsed));
  if (verb != command.spec->name) {
    return in.Fail(name, "here it is called " + std::string(command.spec->name));
  }
  for (const std::string_view key : command.Keys()) {
    if (key == object || ObjectOfKey(key) == object) continue;
    return in.Fail(name, "the key " + std::string(key) + " belongs to another object");
  }
  operation.commands.push_back(std::move(command));
}

void HistoryReader::ReadFate(JsonFieldReader& in, Operation& operation) {
  const std::string fate = in.Bytes("fate");
  if (fate == "ok") {
    operation.fate = Fate::kOk;
  } else if (fate == "not done") {
    operation.fate = Fate::kNotDone;
  } else if (fate != "unknown") {
    in.Fail("fate", "expected \"ok\", \"unknown\" or \"not done\"");
  }
}

void HistoryReader::ClaimEvent(JsonFieldReader& in, const char* name, uint64_t event) {
  const auto [at, added] = events_.try_emplace(event, line_);
  if (added) return;
  in.Fail(name, "event " + std::to_string(event) + " appears in line " +
                    std::to_string(at->second) + " already");
}

void HistoryReader::ReadEvents(JsonFieldReader& in, Operation& operation) {
  operation.start = in.Number("start");
  if (operation.start == Operation::kNever) in.Fail("start", "is too large");
  ClaimEvent(in, "start", operation.start);
  if (operation.start <= latest_start_) {
    in.Fail("start", operation.start == 0 ? "events are numbered from 1"
                                          : "operations have to be in order of their starts, and "
                                            "the line before has " +
                                                std::to_string(latest_start_));
  }
  latest_start_ = operation.start;
  const std::optional<uint64_t> end = in.NumberOrNull("end");
  if (end.has_value() != (operation.fate == Fate::kOk)) {
    return in.Fail("end", "expected an event number if the fate is ok, else null");
  }
  if (!end.has_value()) return;
  operation.end = *end;
  if (*end == Operation::kNever) in.Fail("end", "is too large");
  if (*end <= operation.start) in.Fail("end", "is not after start");
  ClaimEvent(in, "end", *end);
}

void HistoryReader::ReadTimes(JsonFieldReader& in, Operation& operation) {
  constexpr uint64_t kMax = std::numeric_limits<int64_t>::max();
  const uint64_t started = in.Number("started_ns");
  const std::optional<uint64_t> ended = in.NumberOrNull("ended_ns");
  if (started > kMax) in.Fail("started_ns", "is too large");
  if (ended.value_or(0) > kMax) in.Fail("ended_ns", "is too large");
  if (ended.has_value() && *ended < started) in.Fail("ended_ns", "is before started_ns");
  if (operation.fate == Fate::kOk && !ended.has_value()) {
    in.Fail("ended_ns", "expected a time, since the fate is ok");
  }
  if (operation.fate != Fate::kOk && ended == uint64_t{0}) {
    in.Fail("ended_ns", "expected null: an operation cannot be abandoned at time 0");
  }
  operation.started_at = Instant{static_cast<int64_t>(started)};
  operation.ended_at = Instant{static_cast<int64_t>(ended.value_or(0))};
}

void HistoryReader::ReadAnswer(JsonFieldReader& in, Operation& operation) {
  const Json& replies = in.Take("replies");
  const std::optional<uint64_t> version = in.NumberOrNull("version");
  if (operation.fate != Fate::kOk) {
    if (!replies.is_null()) in.Fail("replies", "expected null: the operation got no answer");
    if (version.has_value()) in.Fail("version", "expected null: the operation got no answer");
    return;
  }
  if (!version.has_value()) in.Fail("version", "expected a number, since the fate is ok");
  operation.version = EntryId(version.value_or(0));
  if (!replies.is_array() || replies.size() != operation.commands.size()) {
    return in.Fail("replies", "expected one for each of the " +
                                  std::to_string(operation.commands.size()) + " commands");
  }
  for (size_t i = 0; i < replies.size(); ++i) {
    std::optional<model::Reply> reply = ReplyFromJson(replies[i]);
    if (!reply.has_value()) {
      return in.Fail(
          Numbered("replies", i),
          "expected null, or {KIND: VALUE} with simple, error, integer, bulk, array or map");
    }
    operation.replies.push_back(*std::move(reply));
  }
}

void HistoryReader::ReadEffect(JsonFieldReader& in, Operation& operation) {
  const Json& effect = in.Take("effect");
  if (effect.is_null()) return;
  const bool both = effect.is_object() && effect.size() == 2 && effect.contains("entry") &&
                    effect.contains("position") && effect["entry"].is_number_unsigned() &&
                    effect["position"].is_number_unsigned();
  if (!both) return in.Fail("effect", "expected null, or {\"entry\": E, \"position\": P}");
  operation.effect_entry = EntryId(effect["entry"].get<uint64_t>());
  const uint64_t position = effect["position"].get<uint64_t>();
  if (operation.effect_entry == EntryId()) in.Fail("effect.entry", "entries are numbered from 1");
  if (position > std::numeric_limits<uint32_t>::max()) in.Fail("effect.position", "is too large");
  operation.effect_position = static_cast<uint32_t>(position);
}

void HistoryReader::Add(std::string object, Operation operation) {
  const auto [at, added] = objects_.try_emplace(object, history_.objects.size());
  if (added) history_.objects.push_back({std::move(object), {}});
  history_.objects[at->second].operations.push_back(std::move(operation));
}

}  // namespace

absl::StatusOr<RecordedHistory> ReadHistory(std::string_view text, const std::string& file) {
  return HistoryReader(text, file).Run();
}

}  // namespace paxosstore::sim
