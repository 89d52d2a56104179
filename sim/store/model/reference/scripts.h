// The Lua scripts that simulated clients send. The reference model interprets only scripts that
// use no keys. For each other script, scripts.cc has a hand-written equivalent.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_

#include <string_view>

namespace paxosstore::sim::reference {

// A Lua script that appends ARGV[1] to the key's string, or replaces the string if it has 40 bytes
// or more. It returns the old value.
inline constexpr std::string_view kAppendScript =
    "local was = redis.call('GET', KEYS[1]) or '' "
    "redis.call('SET', KEYS[1], #was < 40 and was .. ARGV[1] or ARGV[1]) return was";

// A Lua script that releases a lock by deleting its key, if the holder is ARGV[1].
inline constexpr std::string_view kUnlockScript =
    "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";
// A Lua script that sets a lock's time to live to ARGV[2] milliseconds, if the holder is ARGV[1].
inline constexpr std::string_view kExtendScript =
    "if redis.call('GET', KEYS[1]) == ARGV[1] then "
    "return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0";

// Two Lua scripts that write the key, with SET or HSET, and then fail with a type error. As in
// Redis, the write is not rolled back.
inline constexpr std::string_view kSetAndFailScript =
    "redis.call('SET', KEYS[1], ARGV[1]) return redis.call('LLEN', KEYS[1])";
inline constexpr std::string_view kHsetAndFailScript =
    "redis.call('HSET', KEYS[1], ARGV[1], ARGV[2]) return redis.call('LLEN', KEYS[1])";

// A Lua script that replaces a key of any type, and then exceeds a limit of the store that Redis
// does not have. The store rolls back the script's writes.
inline constexpr std::string_view kUndoneScript =
    "redis.call('DEL', KEYS[1]) redis.call('SADD', KEYS[1], ARGV[1]) "
    "return redis.call('SRANDMEMBER', KEYS[1], '-2000000')";

// Two Lua scripts that run any data command, which is given as ARGV, and return its reply.
inline constexpr std::string_view kCallScript = "return redis.call(unpack(ARGV))";
inline constexpr std::string_view kProtectedCallScript = "return redis.pcall(unpack(ARGV))";

// Like kCallScript, but in RESP3. The command must be a read with only one right reply.
inline constexpr std::string_view kResp3Script = "redis.setresp(3) return redis.call(unpack(ARGV))";

// A Lua script that runs KEYS, or a whole SCAN or HSCAN, which is given as ARGV without COUNT. It
// returns the keys, or the fields as "field=value", in sorted order.
inline constexpr std::string_view kScanScript = R"(
    local step = ({SCAN = 1, HSCAN = 2})[ARGV[1]]
    local found = step and {} or redis.call(unpack(ARGV))
    table.insert(ARGV, 'COUNT')
    table.insert(ARGV, 1 + math.floor((tonumber(redis.pcall('HLEN', KEYS[1])) or 0) / 3))
    while step do
      local cursor, page = unpack(redis.call(unpack(ARGV)))
      for i = 1, #page, step do table.insert(found, table.concat(page, '=', i, i + step - 1)) end
      if cursor == '0' then break end
      ARGV[step + 1] = tostring(tonumber(cursor))
    end
    table.sort(found)
    return found)";

// A Lua script that returns 1 if random picks from a collection find all its elements, or at least
// 12. ARGV has the command that counts the elements, and then the command that picks one.
inline constexpr std::string_view kPicksScript = R"(
    local seen, missing = {}, math.min(tonumber(redis.pcall(ARGV[1], KEYS[1])) or 0, 12)
    for i = 1, 800 do
      if missing == 0 then return 1 end
      local pick = cmsgpack.pack(redis.call(ARGV[2], KEYS[1], unpack(ARGV, 3)))
      if not seen[pick] then seen[pick], missing = true, missing - 1 end
    end)";

// A random script ends with one of these comments. The first marks a script for Interpret
// (interpreter.h), and the second one that must fail and have no effect. Its error must contain
// the text that follows the comment.
inline constexpr std::string_view kInterpretedMark = " -- uses no keys";
inline constexpr std::string_view kFailingMark = " -- must fail: ";

// Lua scripts that pass ARGV[1] through a library and back, check some other results of that
// library, and return ARGV[1].
inline constexpr std::string_view kLibraryScripts[] = {
    R"(local v = ARGV[1]
       local t = cjson.decode(cjson.encode({a = {#v, -1.5, true, cjson.null}, b = {c = v}}))
       assert(t.a[1] == #v and t.a[2] == -1.5 and t.a[3] == true and t.a[4] == cjson.null)
       assert(cjson.encode({1, 'a\n', {}}) == '[1,"a\\n",{}]' and not pcall(cjson.decode, '[1,'))
       assert(cjson.encode_max_depth(1) == 1 and cjson.encode_max_depth(1000) == 1000)
       assert(cjson.decode_max_depth() == 1000)
       return t.b.c)",
    R"(local function check(x, size)
         local bytes = cmsgpack.pack(x)
         local y = cmsgpack.unpack(bytes)
         assert(#bytes == size and (x == y or #x == #y and type(y) == 'table'))
         assert(size == 1 or not pcall(cmsgpack.unpack, bytes:sub(1, -2)))
       end
       for _, e in ipairs({{128, 1, 2}, {256, 2, 3}, {2^16, 3, 5}, {2^32, 5, 9}, {-32, 2, 1},
                           {-128, 3, 2}, {-2^15, 5, 3}, {-2^31, 9, 5}}) do
         check(e[1] - 1, e[2]) check(e[1], e[3])
       end
       check(0.5, 5) check(0.1, 9) check(true, 1) check(false, 1) check(nil, 1)
       local s = ('x'):rep(256)
       check(s:sub(1, 31), 32) check(s:sub(1, 32), 34) check(s:sub(2), 257) check(s, 259)
       check({s:byte(1, 15)}, 16) check({s:byte(1, 16)}, 19)
       local bytes = cmsgpack.pack(7, {a = {ARGV[1]}, [3] = 4})
       local at, first = cmsgpack.unpack_one(bytes)
       local rest, t = cmsgpack.unpack_limit(bytes, 1, at)
       assert(first == 7 and rest == -1 and t[3] == 4)
       return t.a[1])",
    R"(local form = '>bB<hH>i3lfdsxI4c0'
       local bytes = struct.pack(form, -1, 255, -2, 258, -3, 2^40, 0.5, 0.1, 'z', #ARGV[1], ARGV[1])
       local t = {struct.unpack(form, bytes)}
       assert(table.concat(t, ' ', 1, 9) == '-1 255 -2 258 -3 1099511627776 0.5 0.1 z')
       assert(bytes:sub(1, 9) == '\255\255\254\255\2\1\255\255\253' and t[11] == #bytes + 1)
       assert(struct.size('!4bi') == 8 and struct.size('bic3') == 8)
       assert(struct.unpack('c2', 'abcd', 3) == 'cd' and not pcall(struct.unpack, 'i', 'abc'))
       return t[10])",
    R"(local t = {bit.band(14, 7, 12), bit.bor(1, 2, 8), bit.bxor(5, 3), bit.bnot(0),
                  bit.lshift(1, 33), bit.rshift(-1, 28), bit.arshift(-32, 4), bit.rol(-2^31, 1),
                  bit.ror(4, 1), bit.tobit(2^32 + 5), bit.tohex(bit.bswap(171)), bit.tohex(171, -3)}
       assert(table.concat(t, ' ') == '4 11 6 -1 2 15 -2 1 2 5 ab000000 0AB')
       assert(redis.sha1hex(''):sub(1, 6) == 'da39a3' and redis.status_reply('a').ok == 'a')
       assert(redis.error_reply('A b').err == 'A b' and math.random(3, 3) == 3)
       return ARGV[1])",
    R"lua(local s = 'Key_1 = (a(b)c), 22;'
       local function check(expected, ...) assert(table.concat({...}, '|') == expected, expected) end
       check('Key_1|8|(a(b)c)', s:match('^(%u%l+[_%d]*)%s?=() (%b())'))
       check('18|20|2', s:find('(%d)%1%p$')) check('11|12', s:find('(b', -12, true))
       check('a(b|a(b)c', s:match('%((.-)%)'), s:match('%((.*)%)')) check('', s:find('^ey'))
       check('<K>ey_1 = (<a>(b)c), 22;|2', s:gsub('%f[%w]%a', '<%0>', 2))
       check('eabc|16', s:gsub('[^a-e]', '')) check('-a-b-|3', ('ab'):gsub('%c*', '-'))
       check('1b|2', ('ab'):gsub('%S', {a = 1})) check('b%a|1', ('ab'):gsub('(.)(.)', '%2%%%1'))
       local words = {}
       for word in s:gmatch('%w+') do table.insert(words, 1, word:upper()) end
       table.sort(words) check('1|22|A|B|C|KEY', unpack(words))
       assert(not pcall(s.find, s, '[a') and not pcall(s.match, s, '(K'))
       local hex = ARGV[1]:sub(1, 20):gsub('.', function(c) return ('%02x'):format(c:byte()) end)
       return hex:gsub('%x%x', function(h) return s.char(tonumber(h, 16)) end) .. ARGV[1]:sub(21))lua",
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_
