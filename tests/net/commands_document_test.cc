// docs/COMMANDS.md says what the tables of commands say. REWRITE_GOLDEN=1 writes it anew.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <map>
#include <string>

#include "core/model/command_table.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

constexpr char kDocument[] = "docs/COMMANDS.md";

constexpr char kIntroduction[] = R"(# Commands

Every command that a node knows, from the tables that it works with. Where nothing else is said, arguments, replies and
error texts are those of Redis 7.0, in RESP2 and RESP3. `COMMAND DOCS` tells the same to a client.

Each key, or all keys that share a `{tag}`, is one object, on which the nodes agree entry by entry. A command is atomic,
and linearizable: it sees every write that was answered before it began. A command on keys with different tags is refused
with `CROSSSLOT`, unless the table says otherwise. A [declared prefix or database](SINGLE_OBJECTS.md) is one object too, and
what this page says about a tag applies to it.

These differences from Redis concern several commands:

- **Pipelines** keep their order within each object. Commands on different objects run side by side, so other clients may
  see the later one first. For all clients that send before they read, a node buffers up to `resp.memory_max`.
- **After a failed `SELECT`,** the connection refuses commands on keys until a `SELECT` succeeds, or until `RESET`.
- **A subscriber is disconnected** when its node finds that messages from another node are missing, or loses its majority.
  Without a majority, `SUBSCRIBE`, `PSUBSCRIBE` and `SSUBSCRIBE` answer `CLUSTERDOWN` ([details](OPERATIONS.md#pubsub)).
- **`PUBLISH`, `SPUBLISH` and `PUBSUB` count the subscribers of all nodes**, as if the cluster were one Redis server
  ([details](OPERATIONS.md#counts-of-subscribers)).
- **`WATCH`** sees every write to a key, also one that was undone. In these cases `EXEC` fails without such a write, so retry it as usual:
  - The key is missing, and another key of its object is deleted. The chance is 1 in 16,384 for each deletion. It is certain if more
    than eight keys are deleted and the object is or becomes nearly empty.
  - The key is an object by itself, and a forwarded or named write to it changes nothing.
  - Some node still runs version 1.0, and any key of the object is written.
- **Cursors** of `SCAN`, `HSCAN`, `SSCAN` and `ZSCAN` are positions in the order of a hash function, below 2^53. They work
  at every node and for any time, but [`paxosctl move-keys`](SINGLE_OBJECTS.md#moving-existing-keys) ends the open `SCAN`s of database 0
  with an error. A scan ends, and returns each element that is there all the time exactly once. A number
  outside the command's range of cursors gets `ERR invalid cursor`.
- **Each call of `SCAN` reads all keys of a `{tag}`** that has more than 1,000. To limit that work, its pages grow beyond `COUNT`:
  from some 3,000 keys on, up to a sixteenth of them or 32 MiB. `HSCAN` does the same with a hash of version 1.0,
  [until it is converted](../storage/FORMAT.md#layouts-of-hashes-and-strings).
- **Malformed commands** are rejected before their keys are looked at, and some with another text, mostly those on streams.
- **Trimming a stream with `~`** removes only full blocks of 100 entries. Redis also removes the last block if none of it is to be kept.
- Inside `MULTI`, `BLMOVE` and `BRPOPLPUSH` on an empty list give RESP2 clients a null array instead of a null string.
- **`MULTI`** queues the commands that name their keys, except `HSCAN`. Of the others it queues only scripts, `PING`, `ECHO`, `TIME`,
  `PUBLISH`, `SPUBLISH`, `COMMAND`, `CONFIG`, `SLOWLOG`, `WAIT`, `UNWATCH`, `READONLY`, `READWRITE`, and `SELECT` of the same database.
- **Scripts** can call all commands on the keys of their object, and `PUBLISH`, `SPUBLISH`, `TIME`, `PING` and `ECHO`. A blocking
  command returns at once. `KEYS` and `SCAN` list only the script's object, so their pattern must begin with its `{tag}` or its
  declared prefix, unless the object is a whole database. A call of `SCAN` in a script reads all names and returns up
  to 4,096, or `COUNT` if that is more; its cursor, like that of `HSCAN`, is valid only in scripts. The libraries `cjson`, `cmsgpack`, `struct` and `bit`
  are there. `load`, `redis.acl_check_cmd` and the debugger are not, and `redis.log` writes nothing. RESP3 clients get a script's
  booleans as integers, and its big numbers and verbatim strings as plain strings.
- **The messages of a script or transaction** are sent by the client's node, once the entry is chosen. So `PUBLISH` in a script
  returns 0. A script can publish up to 10 MiB. If the reply is `UNKNOWN` or that node crashes, the writes may take effect
  without the messages. A retry with `CLIENT ONCE` that finds its writes done sends no messages. A script without keys,
  and a transaction without writes, are not remembered, so `CLIENT ONCE` refuses them if they publish. Messages count as part of a remembered reply,
  so large ones make the object forget requests sooner.
- **A script that one of this store's limits ends has no effect.** Inside `MULTI` its reply is the error, and the other
  commands take effect. This includes a script that ends at a key of another `{tag}`, or at a command such as `DBSIZE`
  that scripts cannot use here. After an error that the script raises itself, its earlier writes and messages stay, as in Redis.
- **Each script gets a fresh random seed and a time of its own.** `TIME` stands still within a script. Its microseconds
  strictly increase among the scripts on one object, at whichever node they run (from data format 13 on). For this the
  object stores the time, so a script that calls `TIME` counts as a write to the object, also for `WATCH` and also with
  `EVAL_RO`. Scripts without keys get strictly increasing times from their node's clock; inside `MULTI` they run when
  they are queued.
- **A blocking command** may answer `UNKNOWN` when a node fails or stalls. Then an element may be gone, as with a broken
  connection; `BLMOVE` and consumer groups keep it. A [planned stop](OPERATIONS.md#stopping-a-node) or a move of slots
  loses none. At a node that [loses its majority](OPERATIONS.md#a-node-without-a-majority), it ends with an error.
  After `CLIENT ONCE` it may answer nil before its time: go on with the next number.
)";

std::string Row(std::string_view name, std::string_view summary, std::string_view differs) {
  std::string upper(name);
  for (char& c : upper) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return "| `" + upper + "` | " + std::string(summary) + " | " + std::string(differs) + " |\n";
}

void AddServerCommands(std::span<const ServerCommand> commands, const std::string& prefix,
                       std::map<std::string, std::string>& groups) {
  for (const ServerCommand& command : commands) {
    const std::string name = prefix + std::string(command.name);
    if (command.handler != nullptr) {
      std::string_view summary = command.summary;
      if (summary.ends_with('.')) summary.remove_suffix(1);
      groups[std::string(command.group)] += Row(name, summary, "");
    }
    AddServerCommands(command.subcommands, name + " ", groups);
  }
}

std::string Document() {
  std::map<std::string, std::string> groups;
  for (const model::CommandSpec& spec : model::AllCommands()) {
    groups[std::string(ToString(spec.group))] += Row(spec.name, spec.summary, spec.differs);
  }
  AddServerCommands(AllServerCommands(), "", groups);
  std::string text = kIntroduction;
  for (const auto& [group, rows] : groups) {
    text +=
        "\n## " + group + "\n\n| command | what it does | unlike Redis |\n|---|---|---|\n" + rows;
  }
  return text;
}

TEST(CommandsDocument, SaysWhatTheTablesSay) {
  if (std::getenv("REWRITE_GOLDEN") != nullptr) std::ofstream(kDocument) << Document();
  std::ifstream file(kDocument);
  const std::string kept{std::istreambuf_iterator<char>(file), {}};
  EXPECT_TRUE(kept == Document())
      << "REWRITE_GOLDEN=1 ctest --test-dir build/dev -R net_server_test writes it anew";
}

}  // namespace
}  // namespace paxosstore::net
