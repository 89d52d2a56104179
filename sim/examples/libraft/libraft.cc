// Runs Debian's unmodified libraft 0.15 in the simulator, through its raft_io interface. README.md
// describes the bugs that the tests at the end of this file find.
#include <paxsim/test.h>

#include <cstring>
#include <functional>
#include <map>
#include <mutex>

extern "C" {
#include <raft.h>
}

namespace {

using namespace paxsim;  // NOLINT(google-build-using-namespace)

constexpr char kOnMajority[] = "a committed entry is on a majority of disks",
               kNeverReplaced[] = "an acknowledged write is never replaced",
               kSameEntries[] = "all nodes commit the same entries",
               kSameState[] = "all nodes reach the same state",
               kHasReceiver[] = "every message has a receiver",
               kKeepsRunning[] = "no node gives up";

std::string Text(const auto&... parts) { return (std::ostringstream() << ... << parts).str(); }
uint64_t NumberIn(const raft_buffer& buffer) { return *static_cast<uint64_t*>(buffer.base); }
// Each Give function copies its argument into memory that libraft owns and later frees.
auto* Give(auto value) { return new (raft_malloc(sizeof(value))) decltype(value)(value); }

// A log entry or a snapshot.
struct Record {
  uint64_t index = 0, term = 0, type = 0, size = 0;
  uint64_t configuration_index = 0, sum = 0;  // only in a snapshot
  char data[64] = {};                         // the entry's contents, or the role of each node
};

Record RecordOf(const raft_entry& entry, raft_index index) {
  Record record{index, entry.term, entry.type, entry.buf.len};
  PAXSIM_ASSERT(record.size <= sizeof(record.data));
  std::memcpy(record.data, entry.buf.base, record.size);
  return record;
}

Record RecordOf(const raft_snapshot& s) {
  Record record{s.index, s.term, 0, s.configuration.n, s.configuration_index, NumberIn(*s.bufs)};
  for (size_t i = 0; i < record.size; ++i)
    record.data[i] = static_cast<char>(s.configuration.servers[i].role);
  return record;
}

raft_entry* GiveEntries(std::span<const Record> records) {
  if (records.empty()) return nullptr;
  auto* entries = static_cast<raft_entry*>(raft_calloc(records.size(), sizeof(raft_entry)));
  auto* batch = static_cast<Record*>(raft_calloc(records.size(), sizeof(Record)));
  for (size_t i = 0; i < records.size(); ++i) {
    Record& copy = batch[i] = records[i];
    entries[i] = {copy.term, static_cast<uint16_t>(copy.type), {copy.data, copy.size}, batch};
  }
  return entries;
}

raft_configuration GiveConfiguration(std::string_view roles) {
  raft_configuration configuration{};
  for (raft_id id = 1; id <= roles.size(); ++id)
    raft_configuration_add(&configuration, id, std::to_string(id).c_str(), roles[id - 1]);
  return configuration;
}

raft_snapshot* GiveSnapshot(const Record& r) {
  return Give(raft_snapshot{r.index, r.term, GiveConfiguration({r.data, r.size}),
                            r.configuration_index, Give(raft_buffer{Give(r.sum), 8}), 1});
}

// The file "log" holds the snapshot (with index 0 if there is none) and then the entries.
std::vector<Record> ParseLog(std::string_view file) {
  std::vector<Record> log(std::max<size_t>(file.size() / sizeof(Record), 1));
  file.copy(reinterpret_cast<char*>(log.data()), file.size());
  return log;
}

struct Message {
  raft_message fields;          // The receiver replaces the pointers in it.
  std::vector<Record> records;  // the entries or the snapshot
};

std::string ToString(const Message& message) {
  const raft_message& m = message.fields;
  if (const auto& a = m.append_entries; m.type == RAFT_IO_APPEND_ENTRIES)
    return Text("AppendEntries term ", a.term, ", prev ", a.prev_log_index, ", ", a.n_entries,
                a.n_entries == 1 ? " entry" : " entries", ", commit ", a.leader_commit);
  if (const auto& a = m.append_entries_result; m.type == RAFT_IO_APPEND_ENTRIES_RESULT)
    return Text("AppendResult term ", a.term, a.rejected ? Text(", rejects ", a.rejected) : ", ok",
                ", log ", a.last_log_index);
  if (const auto& v = m.request_vote; m.type == RAFT_IO_REQUEST_VOTE)
    return Text("RequestVote term ", v.term, ", log ", v.last_log_index, "@", v.last_log_term);
  if (const auto& v = m.request_vote_result; m.type == RAFT_IO_REQUEST_VOTE_RESULT)
    return Text("Vote term ", v.term, v.vote_granted ? ", granted" : ", denied");
  const auto& s = m.install_snapshot;  // No test transfers leadership, so there is no TimeoutNow.
  return Text("InstallSnapshot term ", s.term, ", up to ", s.last_index);
}

// One process of libraft. Its state machine adds up the numbers that clients write.
class Server {
 public:
  Server(Node& node, uint32_t nodes) : node_(node) {
    log_ = ParseLog(node.ReadFile("log").value_or(""));
    if (log_.back().index == 0) {  // A new log begins with the configuration.
      const raft_configuration voters = GiveConfiguration(std::string(nodes, RAFT_VOTER));
      raft_entry entry{1, RAFT_CHANGE, {}, nullptr};
      raft_configuration_encode(&voters, &entry.buf);
      log_.push_back(RecordOf(entry, 1));
    }
    WriteLog();  // This also syncs the renames that a killed process has left in the page cache.
    node.Spawn([this] {
      while (node_.WaitUntil([this] { return !waiting_.empty(); })) WriteLog();
    });
    ConnectStorage();
    ConnectNetworkAndClock();
    EXPECT_EQ(raft_init(&raft, &io_, &fsm_, node.id().value(), ToString(node.id()).c_str()), 0);
    raft.tracer = &tracer_;
    InLoop([&] { EXPECT_EQ(raft_start(&raft), 0); });
  }

  // Calls into libraft as its event loop would: one call at a time, even if a call blocks.
  void InLoop(const auto& call) {
    const std::lock_guard lock(loop_);
    call();
    if (raft.state == RAFT_UNAVAILABLE) {
      Sim::Current()->Fail(kKeepsRunning, node_.name() + " has shut itself down");
      node_.Exit("libraft has shut down");
    } else if (node_.tracing()) {
      node_.SetState(Text(std::array{"", "follower", "candidate", "leader"}[raft.state], ", term ",
                          raft.current_term, ", log ", raft_last_index(&raft), ", commit ",
                          raft.commit_index));
    }
  }

  struct raft raft = {};
  uint64_t sum = 0;
  // The last log index that the oracles have checked. Entry 1 is the initial configuration.
  raft_index checked = 1;

 private:
  static Server& Of(raft_io* io) { return *static_cast<Server*>(io->impl); }
  static uint64_t& Sum(raft_fsm* fsm) { return *static_cast<uint64_t*>(fsm->data); }

  // Makes log_ durable, and then completes the requests that it includes, in their order.
  void WriteLog() {
    const auto callbacks = std::exchange(waiting_, {});
    node_.WriteFile("log", {reinterpret_cast<char*>(log_.data()), log_.size() * sizeof(Record)});
    for (const auto& callback : callbacks) InLoop(callback);
  }
  int WhenDurable(std::function<void()> callback) { return waiting_.push_back(callback), 0; }
  // set_term and set_vote block the event loop until they are durable, as in libraft's backend.
  int SetVote(raft_id id) { return node_.WriteFile("vote", Text(term_, " ", id)), 0; }
  int SetTerm(raft_term term) { return term_ = term, SetVote(0); }

  void ConnectStorage() {
    io_.init = [](raft_io*, raft_id, const char*) { return 0; };
    io_.load = [](raft_io* io, raft_term* term, raft_id* vote, raft_snapshot** snapshot,
                  raft_index* first, raft_entry** entries, size_t* count) {
      std::istringstream(Of(io).node_.ReadFile("vote").value_or("1 0")) >> Of(io).term_ >> *vote;
      const std::span log(Of(io).log_);
      *term = Of(io).term_, *snapshot = log[0].index == 0 ? nullptr : GiveSnapshot(log[0]);
      *entries = GiveEntries(log.subspan(1)), *count = log.size() - 1;
      return *first = log.back().index + 1 - *count, 0;
    };
    io_.set_term = [](raft_io* io, raft_term term) { return Of(io).SetTerm(term); };
    io_.set_vote = [](raft_io* io, raft_id id) { return Of(io).SetVote(id); };
    io_.append = [](raft_io* io, auto* request, const raft_entry* entries, unsigned n, auto done) {
      auto& log = Of(io).log_;
      for (unsigned i = 0; i < n; ++i) log.push_back(RecordOf(entries[i], log.back().index + 1));
      return Of(io).WhenDurable([=] { done(request, 0); });
    };
    io_.truncate = [](raft_io* io, raft_index index) {
      std::erase_if(Of(io).log_, [&](const Record& r) { return r.type != 0 && r.index >= index; });
      return Of(io).WhenDurable([] {});
    };
    io_.snapshot_put = [](raft_io* io, unsigned trailing, auto* request, auto* put, auto done) {
      std::erase_if(Of(io).log_, [&](const Record& r) {  // With `trailing` 0, no entry remains.
        return r.type != 0 && (trailing == 0 || r.index + trailing <= put->index);
      });
      Of(io).log_[0] = RecordOf(*put);
      return Of(io).WhenDurable([=] { done(request, 0); });
    };
    io_.snapshot_get = [](raft_io* io, auto* request, auto done) {
      return Of(io).WhenDurable([=, s = GiveSnapshot(Of(io).log_[0])] { done(request, s, 0); });
    };
    fsm_.apply = [](raft_fsm* f, auto* write, void**) { return Sum(f) += NumberIn(*write), 0; };
    fsm_.restore = [](raft_fsm* f, auto* s) {
      return Sum(f) = NumberIn(*s), raft_free(s->base), 0;
    };
    fsm_.snapshot = [](raft_fsm* f, raft_buffer** buffers, unsigned* count) {
      return *buffers = Give(raft_buffer{Give(Sum(f)), 8}), *count = 1, 0;
    };
    io_.version = fsm_.version = 1, io_.impl = this, fsm_.data = &sum;
  }

  void ConnectNetworkAndClock() {
    io_.start = [](raft_io* io, unsigned period, raft_io_tick_cb tick, raft_io_recv_cb receive) {
      Of(io).node_.Every(Milliseconds(period), [=] { Of(io).InLoop([=] { tick(io); }); });
      Of(io).node_.On<Message>([=](NodeId from, const Message& message) {
        const std::string address = ToString(from);
        auto [m, records] = message;
        m.server_id = from.value(), m.server_address = address.c_str();
        if (m.type == RAFT_IO_APPEND_ENTRIES) m.append_entries.entries = GiveEntries(records);
        if (m.type == RAFT_IO_INSTALL_SNAPSHOT) {
          m.install_snapshot.conf = GiveConfiguration({records[0].data, records[0].size});
          m.install_snapshot.data.base = Give(records[0].sum);
        }
        Of(io).InLoop(std::bind(receive, io, &m));
      });
      return 0;
    };
    io_.send = [](raft_io* io, raft_io_send* request, const raft_message* m, raft_io_send_cb done) {
      std::vector<Record> records;
      if (auto a = m->append_entries; m->type == RAFT_IO_APPEND_ENTRIES)
        for (unsigned i = 0; i < a.n_entries; ++i) records.push_back(RecordOf(a.entries[i], 0));
      if (auto s = m->install_snapshot; m->type == RAFT_IO_INSTALL_SNAPSHOT)
        records = {RecordOf({s.last_index, s.last_term, s.conf, s.conf_index, &s.data, 1})};
      if (m->server_id == 0) return Sim::Current()->Fail(kHasReceiver, "its id is 0"), RAFT_BADID;
      Of(io).node_.Send(NodeId(static_cast<uint32_t>(m->server_id)), Message{*m, records});
      Of(io).node_.Spawn([=] { Of(io).InLoop([=] { done(request, 0); }); });
      return 0;
    };
    io_.time = [](raft_io* io) { return raft_time(Of(io).node_.clock().Now().ns / 1'000'000); };
    io_.random = [](raft_io* io, int min, int max) {
      return min + int(Of(io).node_.Draw("election timeout").Below(uint64_t(max - min)));
    };
  }

  Node& node_;
  raft_io io_ = {};
  raft_fsm fsm_ = {};
  // Puts libraft's own trace into the story, with its source lines.
  raft_tracer tracer_{&node_, node_.tracing(),
                      [](raft_tracer* tracer, const char* file, int line, const char* text) {
                        static_cast<Node*>(tracer->impl)->Log(text, file, line);
                      }};
  Mutex loop_;
  raft_term term_ = 0;
  std::vector<Record> log_;                     // the next contents of the file "log"
  std::vector<std::function<void()>> waiting_;  // the requests that wait for its next write
};

// The nodes, three clients that write, and the oracles.
class Cluster {
 public:
  Cluster(Sim& sim, uint32_t size, unsigned snapshot_every = 1024) : sim_(sim) {
    ids_ = sim.Nodes(size, [=](Node& node) {
      Server& server = node.Make<Server>(node, size);
      raft_set_snapshot_threshold(&server.raft, snapshot_every);
      raft_set_snapshot_trailing(&server.raft, snapshot_every / 2);
    });
    sim.Clients(3, [this](Client& client) {
      const auto value = static_cast<uint64_t>(client.Unique());
      Ask<struct raft_apply>(client, Text("write ", value), [=](raft* r, auto* request, auto done) {
        return raft_apply(r, request, std::array{raft_buffer{Give(value), 8}}.data(), 1, done);
      });
    });
    sim.Always("committed entries", [this] {  // CheckNewCommits names the promise that is broken.
      return std::ranges::for_each(ids_, [this](NodeId id) { CheckNewCommits(id); }), true;
    });
    sim.AfterHealing(kSameState, Seconds(40), [this] {  // libraft resends a snapshot after 30 s.
      const auto sum = [this](NodeId id) { return Find(id) == nullptr ? 0 : Find(id)->sum; };
      return std::ranges::all_of(ids_, [&](NodeId id) { return sum(id) == sum(ids_[0]); });
    });
  }

  // Asks the leader to change a random node's role to voter or standby. The leader keeps its own.
  void ChangeRole(Client& client) {
    const raft_id id = client.Pick(ids_).value();
    const int role = client.Chance(2, 3) ? RAFT_VOTER : RAFT_STANDBY;
    const std::string command = Text("make n", id, role == RAFT_VOTER ? " a voter" : " a standby");
    Ask<raft_change>(client, command, [=](raft* r, auto* request, auto done) {
      return id == r->id ? RAFT_BADID : raft_assign(r, request, id, role, done);
    });
  }

 private:
  Server* Find(NodeId id) { return sim_.Find<Server>(id); }

  // Submits a request on a node that considers itself the leader, and waits for the callback.
  template <typename Request>
  void Ask(Client& client, const std::string& command, auto submit) {
    std::vector<NodeId> ids = ids_;
    std::erase_if(ids, [&](NodeId id) { return !Find(id) || Find(id)->raft.state != RAFT_LEADER; });
    if (ids.empty()) return;
    Node& node = sim_.node(client.Pick(ids));
    const auto ask = [&]() -> std::optional<std::string> {
      Server& server = *node.Find<Server>();
      int *status = new int(-1), error = 0;  // The callback may come after the timeout.
      const auto done = [](Request* r, int code, auto...) { *static_cast<int*>(r->data) = code; };
      Request* const request = new Request();
      request->data = status;
      server.InLoop([&] { error = submit(&server.raft, request, done); });
      if (error != 0) return client.Refused();
      node.WaitUntil([&] { return *status != -1; }, Milliseconds(500));
      return *status == 0 ? std::optional("ok") : std::nullopt;
    };
    if (client.Record(command, [&] { return client.RunOn(node, ask); }))
      acknowledged_[command] = Text(node.name(), " has acknowledged at ", ToString(sim_.now()));
  }

  // Compares each entry that a node has just committed with the first one committed at its index.
  void CheckNewCommits(NodeId id) {
    for (Server* s = Find(id); s != nullptr && s->checked < s->raft.commit_index;) {
      const raft_log& log = s->raft.log;
      const raft_index index = ++s->checked;
      if (index <= log.offset || index > raft_last_index(&s->raft)) continue;
      const raft_entry& entry = log.entries[(log.front + index - log.offset - 1) % log.size];
      auto& [first, first_term] = committed_[index];
      const auto command =
          entry.type == RAFT_COMMAND ? Text("write ", NumberIn(entry.buf)) : "a role change";
      if (first_term == entry.term && first == command) continue;
      const auto what =
          Text("n", id.value(), " commits ", command, " (term ", entry.term, ") at index ", index);
      if (first_term == 0) {
        first = command, first_term = entry.term;
        CheckDisks(s->raft.configuration, RecordOf(entry, index), what);
      } else {
        const bool acknowledged = acknowledged_.contains(first);
        sim_.Fail(acknowledged && s->raft.state == RAFT_LEADER ? kNeverReplaced : kSameEntries,
                  Text(what, " in place of ", first, " (term ", first_term, ")",
                       acknowledged ? ", which " + acknowledged_[first] : ""));
      }
    }
  }

  // Checks that a majority of the voters would still have `entry` after a power cut.
  void CheckDisks(const raft_configuration& nodes, const Record& entry, const std::string& what) {
    int voters = 0, copies = 0;
    for (const raft_server& node : std::span(nodes.servers, nodes.n)) {
      if (node.role != RAFT_VOTER) continue;
      const DiskModel& disk = sim_.node(ids_[node.id - 1]).disk_model();
      const auto log = ParseLog(disk.DurableContents("log", 0, UINT32_MAX).value_or(""));
      const auto same = [&](auto& r) { return r.index == entry.index && r.term == entry.term; };
      ++voters, copies += log[0].index >= entry.index || std::ranges::any_of(log, same);
    }
    if (copies <= voters / 2)
      sim_.Fail(kOnMajority, Text(what, ", which ", copies, " of ", voters, " voters have stored"));
  }

  Sim& sim_;
  std::vector<NodeId> ids_;
  std::map<raft_index, std::pair<std::string, raft_term>> committed_;  // the command and its term
  std::map<std::string, std::string> acknowledged_;  // who has acknowledged a command, and when
};

// Returns options for a slow network and slow disks. The run continues past the `known` failures.
Options Slow(uint64_t seeds, std::string expected, std::vector<std::string> known = {}) {
  return {.seeds = seeds,
          .thorough = true,
          .ordered_links = true,
          .link_latency = {Milliseconds(1), Milliseconds(100), {}, {}},
          .sync_latency = {Milliseconds(1), Milliseconds(15), {}, {}},
          .continue_past = known,
          .expect_failure = expected};
}

void RunWithFrequentFaults(Sim& sim) {
  Cluster cluster(sim, 3);
  sim.Faults({Crashes({Seconds(1)}), Partitions({Seconds(1)})}, Seconds(30));
  sim.Run();
}

}  // namespace

PAXSIM_TEST(Libraft, CommittedEntryOnNoMajority, Slow(200, kOnMajority)) {
  RunWithFrequentFaults(sim);
}

PAXSIM_TEST(Libraft, AcknowledgedWriteIsReplaced,
            Slow(5000, kNeverReplaced, {kOnMajority, kSameEntries, kSameState})) {
  RunWithFrequentFaults(sim);
}

PAXSIM_TEST(Libraft, CrashInMembershipRollback,
            Slow(1000, "at membershipRollback", {kOnMajority})) {
  Cluster cluster(sim, 5, /*snapshot_every=*/16);
  sim.Clients(1, std::bind_front(&Cluster::ChangeRole, &cluster), Milliseconds(300));
  const FaultRate rate{Seconds(2), Milliseconds(50), Seconds(3)};
  sim.Faults({Crashes(rate), Partitions(rate)}, Seconds(30));
  sim.Run();
}

// The control has fast links and disks, and its faults cause few elections.
PAXSIM_TEST(Libraft, SurvivesMildFaults, {.seeds = 50, .thorough = true, .ordered_links = true}) {
  Cluster cluster(sim, 3, /*snapshot_every=*/16);
  const FaultRate brief{Seconds(3), Milliseconds(50), Milliseconds(300)};
  const FaultRate outages_of_n1{Seconds(6), Seconds(4), Seconds(5), {}, {}, /*nodes=*/1};
  sim.Faults({Crashes(outages_of_n1), Pauses(brief), SlowDisks(brief), BadLinks(brief)});
  sim.Run();
}
