#include "sim/store/nodes/mistakes/setups.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"

namespace paxosstore::sim {
namespace {

constexpr char kFirstSpareKey[] = "key one of one simulated cluster",
               kSecondSpareKey[] = "key two of one simulated cluster";

struct SetupVariant {
  std::string cause;
  std::map<std::string, std::string> parts;
  std::string public_file = {};
};

std::string SetupNode(size_t id, const std::string& more = "",
                      const std::string& host = "127.0.0.1") {
  return absl::StrFormat("{ id: %u host: '%s' peer_port: %u resp_port: %u %s }", id, host,
                         kPeerPort + 3 * (id - 1), kClientPort + id - 1, more);
}

// Returns a variant with one node for each character of `zones`. A space stands for no zone.
SetupVariant WithZones(const std::string& cause, const std::string& zones) {
  std::vector<std::string> nodes;
  for (const char zone : zones)
    nodes.push_back(
        SetupNode(nodes.size() + 1, zone == ' ' ? "" : absl::StrFormat("zone: '%c'", zone)));
  return {cause, {{"nodes", absl::StrJoin(nodes, " nodes ")}, {"initial_members", ""}}};
}

// Returns a variant with three nodes, of which the last has the `fields`.
SetupVariant WithThirdNode(const std::string& cause, const std::string& fields) {
  SetupVariant variant = WithZones(cause, "  ");
  variant.parts["nodes"] += " nodes { " + fields + " }";
  variant.parts["shards"] = ": 2";
  variant.parts[kSecretFile] = kFirstSpareKey;
  return variant;
}

void AddNodeVariants(std::vector<SetupVariant>& all) {
  const auto three_zones = [](size_t size) {
    return std::string(size, 'a') + std::string(size, 'b') + std::string(size, 'c');
  };
  all.push_back(WithZones("", three_zones(52)));
  all.push_back(WithZones("a cluster has", three_zones(53)));
  for (const char* zones : {"  ", "abcd", "aabbccc"})
    all.push_back(WithZones("a cluster has", zones));
  for (const char* zones : {"aab", "ab ", "aaaaa"})
    all.push_back(WithZones("different `zone`", zones));
  for (const char* zones : {"      ", "aabb  ", "aaabbc", "aaabbb"})
    all.push_back(WithZones("three zones", zones));
  constexpr std::pair<const char*, const char*> kPorts[] = {
      {"", "peer_port: 65534 resp_port: 8003"},
      {"consecutive", "peer_port: 65535 resp_port: 1"},
      {"in use", "peer_port: 8005 resp_port: 1"},
      {"in use", "peer_port: 8000 resp_port: 1"},
      {"in use", "peer_port: 1 resp_port: 7001 metrics_port: 9"},
      {"in use", "peer_port: 1 resp_port: 9 metrics_port: 8002"},
      {"nodes[2].resp_port: is missing", "peer_port: 1"},
      {"nodes[2].zone", "peer_port: 1 resp_port: 9 zone: '\\n'"}};
  for (const auto& [cause, ports] : kPorts)
    all.push_back(WithThirdNode(cause, absl::StrCat("id: 3 host: '127.0.0.1' ", ports)));
  all.push_back(WithThirdNode("occurs twice", "id: 2 host: 'h' peer_port: 1 resp_port: 9"));

  const auto add_hosts = [&](const char* cause, const char* own, const char* other,
                             const char* removed) {
    SetupVariant variant{cause,
                         {{"nodes", SetupNode(1, "", own) + " nodes " + SetupNode(2, "", other)},
                          {"initial_members", ": [1, 2, 3]"},
                          {kSecretFile, kFirstSpareKey}}};
    variant.parts[removed] = "";
    all.push_back(variant);
  };
  add_hosts("", "10.9.9.9", "localhost", kSecretFile);
  add_hosts("", "127.0.0.1", "10.9.9.9", "peers");
  add_hosts("", kLoopbackHost, "10.9.9.9", "tls");
  add_hosts("", kLoopbackHost, "unknown", "peers");
  add_hosts("", "unknown", "10.9.9.9", "peers");
  for (const char* other : {"10.9.9.9", "unknown"})
    add_hosts("not on loopback", "127.0.0.1", other, kSecretFile);
  for (const char* block : {"resp", "peers"})
    add_hosts("could not reach", kLoopbackHost, "10.9.9.9", block);
}

// Each row has the expected cause, a part and its text. HASH stands for a valid field `hash`.
constexpr const char* kSinglePartVariants[][3] = {
    {"cluster: is missing", "cluster", ""},
    {"data_dir: is missing", "data_dir", ""},
    {"nodes: is missing", "nodes", ""},
    {"self: is missing", "self", ""},
    {"there is no node 200", "self", ": 200"},
    {"initial_members", "initial_members", ": [1, 2]"},
    {"initial_members", "initial_members", ": [1, 2, 3, 3]"},
    {"initial_members", "initial_members", ": [0, 1, 2]"},
    {"It is initial_members", "founders", ": 1"},
    {"It is consensus.anti_entropy_every", "sweep_every", ": '1s'"},
    {"It is store.free_min", "free_min", ": '1'"},
    {"no longer supported", "groups", ": 2"},
    {"named \"host\".\n", "host", ": 'h'"},
    {"no field of this name", "a0123", ": 1"},
    {"no field of this name", "abcdefabcdefabcdefabcdefabcdefab", ": 1"},
    {"Merge them", "log", "{ } log { }"},
    {"Expected integer", "threads", ": 'the key of one simulated cluster'"},
    {"", "resp", "{ users { HASH role: 'admin' } users { name: 'a' HASH role: 'write' } }"},
    {"", "resp", "{ users { HASH role: 'read' key_prefixes: ['a', 'b'] } }"},
    {"users[1].name", "resp", "{ users { HASH } users { name: 'default' HASH } }"},
    {"users[0].name", "resp", "{ users { name: '' HASH } }"},
    {"hash: is missing", "resp", "{ users { } }"},
    {"not a password hash", "resp", "{ users { hash: 'thirteenbytes' } }"},
    {"not a password hash", "resp", "{ users { hash: '$1$node1$short' } }"},
    {"users[0].role", "resp", "{ users { HASH role: 'root' } }"},
    {"key_prefixes", "resp", "{ users { HASH role: 'admin' key_prefixes: 'a' } }"},
    {"key_prefixes", "resp", "{ users { HASH key_prefixes: '' } }"},
    {"key_prefixes", "resp", "{ users { HASH key_prefixes: 'a*' } }"},
    {"", "single_objects", "{ prefixes: ['ab', 'ac'] databases: [1, 10, 15] }"},
    {"is empty", "single_objects", "{ prefixes: '' }"},
    {"plain text", "single_objects", "{ prefixes: '{a}' }"},
    {"overlaps", "single_objects", "{ prefixes: ['a', 'ab'] }"},
    {"overlaps", "single_objects", "{ prefixes: ['ab', 'a'] }"},
    {"overlaps", "single_objects", "{ prefixes: 'a' databases: 0 }"},
    {"overlaps", "single_objects", "{ databases: [2, 2] }"},
    {"from 0 to 15", "single_objects", "{ databases: 16 }"},
    {"prefix: is missing", "engines", "{ rules { engine: 'lsm' } }"},
    {"engine: is missing", "engines", "{ rules { prefix: 'a' } }"},
    {"already has a rule", "engines", "{ rules { prefix: 'a' } rules { prefix: 'a' } }"},
    {"", "tls", "{ clients: 'off' peers: 'off' }"},
    {"", "tls", "{ peers: 'off' certificate_file: 'node.crt' key_file: 'node.key' }"},
    {"ca_file: is missing", "tls", "{ certificate_file: 'node.crt' key_file: 'node.key' }"},
    {"expected a path", "tls", "{ key_file: '-----BEGIN PRIVATE KEY-----' }"},
    {"cannot be read", "peers", "{ secret_file: 'absent' }"},
    {"cannot be read", "peers", "{ secret_file: '/a/long/path/that/leads/to/no/file' }"},
    {"not the key", "peers", "{ secret_file: 'key one of one simulated cluster' }"},
    {"has no key", kSecretFile, "# a comment that is as long as a key\n"},
    {":2: a key has at least", kSecretFile, "\nthis key is one character short"},
};

std::vector<SetupVariant> AllSetupVariants() {
  std::vector<SetupVariant> all;
  const std::string hash = "hash: '" + PasswordHash("", NodeId(1)) + "'";
  const auto add = [&](const char* cause, const char* part, const std::string& text) {
    all.push_back({cause, {{part, absl::StrReplaceAll(text, {{"HASH", hash}})}}});
  };
  for (const auto& [cause, part, text] : kSinglePartVariants) add(cause, part, text);
  for (const size_t excess : {0u, 1u}) {
    std::string list = "['a'";
    for (size_t i = 1; i < 64 + excess; ++i) absl::StrAppend(&list, ", '", i, ":'");
    add(excess > 0 ? "at most 64" : "", "resp", "{ users { HASH key_prefixes: " + list + "] } }");
    add(excess > 0 ? "at most 64" : "", "single_objects", "{ prefixes: " + list + "] }");
    add(excess > 0 ? "longer than" : "", "single_objects",
        "{ prefixes: '" + std::string(256 + excess, 'a') + "' }");
  }
  add("more than two keys", kSecretFile,
      absl::StrJoin({kFirstSpareKey, kSecondSpareKey, kFirstSpareKey}, "\n"));
  for (const std::string path : {"'own.secret'", "'/etc/paxosstore/own.secret'"})
    all.push_back({"",
                   {{"peers", "{ secret_file: " + path + " }"},
                    {"own.secret", kFirstSpareKey},
                    {kSecretFile, "short"}}});
  all.push_back({"accessible to all", {{kSecretFile, kFirstSpareKey}}, kSecretFile});

  const std::string tls = "{ certificate_file: 'node.crt' key_file: 'node.key' ca_file: 'ca.crt' ";
  all.push_back({"accessible to all", {{"tls", tls + "}"}}, kKeyFile});
  for (const char* file : {kCertificateFile, kKeyFile, kCaFile})
    all.push_back({"cannot be read", {{"tls", tls + "}"}, {file, ""}}});
  // A certificate needs the node's id only for peers, and its host only for clients.
  const auto add_certificate = [&](const char* uri, const char* host, const char* needed_by) {
    const std::string text =
        SimCertificate{kFirstCa, NodeCertificates().Of(NodeId(1)).key, uri, host}.Text();
    all.push_back({"the certificate", {{"tls", tls + "}"}, {kCertificateFile, text}}});
    all.push_back({"", {{"tls", tls + needed_by + ": 'off' }"}, {kCertificateFile, text}}});
  };
  for (const char* uri :
       {"urn:paxosstore:node:2", "urn:paxosstore:node:01", "urn:otherstore:node:1"})
    add_certificate(uri, "*", "peers");
  add_certificate("urn:paxosstore:node:1", "elsewhere", "clients");
  AddNodeVariants(all);
  return all;
}

void DrawSetupNodes(RandomStream& random, NodeSetup& setup) {
  constexpr uint32_t kSizes[] = {1, 1, 3, 3, 5, 6, 9};
  std::vector<uint32_t> ids;
  for (uint32_t id = kSizes[random.Below(std::size(kSizes))]; id > 0; --id)
    ids.insert(ids.begin() + static_cast<ptrdiff_t>(random.Below(ids.size() + 1)), id);
  const bool names_zones = ids.size() > 5 || random.Below(2) == 1;
  const bool lists_members = ids.size() > 1 && random.Below(3) == 2;
  std::vector<std::set<uint32_t>> zones(ids.size() > 5 ? 3 : ids.size());
  std::vector<std::string> nodes;
  for (size_t i = 0; i < ids.size(); ++i) {
    zones[i % zones.size()].insert(ids[i]);
    std::string more = ids[i] == 1 ? absl::StrCat("metrics_port: ", kMetricsPort) : "";
    if (names_zones) absl::StrAppend(&more, " zone: 'z", i % zones.size(), "'");
    const bool is_remote = ids[i] == 3 && setup.parts.contains(kSecretFile);
    if (!lists_members || ids[i] != 2)
      nodes.push_back(SetupNode(ids[i], more, is_remote ? kThirdHost : "127.0.0.1"));
  }
  std::ranges::sort(zones);
  for (const std::set<uint32_t>& zone : zones)
    setup.members.insert(setup.members.end(), zone.begin(), zone.end());
  setup.parts["nodes"] = absl::StrJoin(nodes, " nodes ");
  if (lists_members)
    setup.parts["initial_members"] =
        ": [" + absl::StrJoin(ids.size() > 5 ? setup.members : ids, ", ") + "]";
}

}  // namespace

FileTree NodeSetup::Files() const {
  FileTree files;
  for (const auto& [name, text] : parts) {
    if (text.empty()) continue;
    const bool is_file = name.find('.') != name.npos;
    files[is_file ? name : kConfigFile] += is_file ? text : name + " " + text + "\n";
  }
  return files;
}

size_t NodeSetup::LastLineOf(const std::string& name) const {
  NodeSetup first;
  first.parts = {parts.begin(), parts.upper_bound(name)};
  return static_cast<size_t>(std::ranges::count(first.Files()[kConfigFile], '\n'));
}

NodeSetup DrawSetup(RandomStream& random) {
  constexpr const char* kModes[] = {"off", "optional", "required"};
  NodeSetup setup;
  setup.shards = static_cast<uint32_t>(1 + random.Below(3));
  setup.parts = NodeCertificates().FilesOf(NodeId(1));
  setup.parts.insert(
      {{"cluster", ": 'spare'"},
       {"self", ": 1"},
       {"data_dir", absl::StrCat(": '", kDataDirectory, random.Below(2) == 0 ? "'" : "/'")},
       {"shards", absl::StrCat(": ", setup.shards)},
       {"resp", "{ listen: '0.0.0.0' protected_mode: false }"},
       {"peers", "{ listen: '0.0.0.0' }"}});
  setup.keys = {kFirstSpareKey, kSecondSpareKey};
  setup.keys.resize(random.Below(3));
  setup.accepts_unproven = random.Below(3) == 2;
  for (const std::string& key : setup.keys)
    setup.parts[kSecretFile] += "# a key\n\n " + key + "\r\n";
  if (setup.accepts_unproven) setup.parts[kSecretFile] += "unproven";
  DrawSetupNodes(random, setup);
  if (random.Below(2) == 0) return setup;
  setup.client_tls = kModes[random.Below(3)];
  setup.peer_tls = kModes[random.Below(3)];
  setup.parts["tls"] = absl::StrFormat(
      "{ certificate_file: '%s' key_file: '%s' ca_file: '%s' clients: '%s' peers: '%s' }",
      kCertificateFile, kKeyFile, kCaFile, setup.client_tls, setup.peer_tls);
  return setup;
}

void VarySetup(RandomStream& random, NodeSetup* setup) {
  static const auto& all = *new std::vector(AllSetupVariants());
  const SetupVariant& variant = all[random.Below(all.size())];
  for (const auto& [name, text] : variant.parts) setup->parts[name] = text;
  setup->public_file = variant.public_file;
  setup->cause = variant.cause;
}

}  // namespace paxosstore::sim
