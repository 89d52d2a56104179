#include "net/node/user_settings.h"

#include <set>
#include <string>

#include "core/model/key_prefixes.h"
#include "net/server/password_hash.h"
#include "net/server/users.h"

namespace paxosstore {
namespace {

void ReadUserRights(const settings::FieldReader& in, net::User* user) {
  in.Texts("key_prefixes", &user->key_prefixes);
  in.Check(user->key_prefixes.size() <= model::kKeyPrefixesMax, "key_prefixes",
           "a user has at most " + std::to_string(model::kKeyPrefixesMax) + "; use shorter ones");
  for (const std::string& prefix : user->key_prefixes) {
    in.Check(!prefix.empty(), "key_prefixes", "is empty; omit the field to allow all keys");
    in.Check(!prefix.ends_with('*'), "key_prefixes", "is a prefix, not a pattern; remove the *");
  }
  std::string role = user->key_prefixes.empty() ? "admin" : "write";
  in.Text("role", &role);
  in.Check(role == "admin" || role == "write" || role == "read", "role",
           "is not one of admin, write, read");
  in.Check(role != "admin" || user->key_prefixes.empty(), "key_prefixes",
           "cannot limit an administrator; give this user the role write or read");
  user->role = role == "admin"   ? net::UserRole::kAdmin
               : role == "write" ? net::UserRole::kWrite
                                 : net::UserRole::kRead;
}

}  // namespace

void ReadUsers(const settings::FieldReader& resp, std::vector<net::User>* users) {
  std::set<std::string> names;
  resp.Each("users", users, [&names](const settings::FieldReader& in, net::User* user) {
    user->name = "default";
    in.Text("name", &user->name);
    in.Check(!user->name.empty(), "name", "is empty; give the user a name");
    in.Check(names.insert(user->name).second, "name",
             "is also that of an earlier user; give each user its own name");
    in.Require("hash");
    in.Text("hash", &user->hash);
    in.Check(net::IsPasswordHash(user->hash), "hash",
             "is not a password hash; create one with paxosstored --hash-password");
    ReadUserRights(in, user);
  });
}

}  // namespace paxosstore
