-- The libraries that Redis adds to Lua, for the reference model (interpreter.h). They raise an error
-- wherever a call is invalid, but with any text. Binary numbers are big-endian strings here.
local real_bytes, bytes_real = ...
dofile, loadfile, load, print = nil

local function number(x) return (assert(tonumber(x))) end
local function text(x) return x .. '' end
local function whole(x) return (math.modf(number(x))) end

local function integer_bytes(n, size)
  if size == 0 then return '' end
  return integer_bytes(math.floor(n / 256), size - 1) .. string.char(n % 256)
end

local function bytes_integer(bytes, signed)
  -- Each half is exact, so the sum is rounded only once.
  if #bytes > 4 then
    return bytes_integer(bytes:sub(1, -5), signed) * 2^32 + bytes_integer(bytes:sub(-4))
  end
  local n = 0
  for i = 1, #bytes do n = n * 256 + bytes:byte(i) end
  return signed and n >= 256^#bytes / 2 and n - 256^#bytes or n
end

-- The library `bit`

local function unsigned(x) return whole(x) % 2^32 end
local function signed(x) return (unsigned(x) + 2^31) % 2^32 - 2^31 end

-- Returns an operation that sets each bit for which `is_set(ones, operands)` is true.
local function bitwise(is_set)
  return function(...)
    local operands, result = {...}, 0
    for i = 1, math.max(select('#', ...), 1) do operands[i] = unsigned(operands[i]) end
    for place = 0, 31 do
      local ones = 0
      for i = 1, #operands do ones = ones + math.floor(operands[i] / 2^place) % 2 end
      if is_set(ones, #operands) then result = result + 2^place end
    end
    return signed(result)
  end
end

bit = {tobit = signed}
bit.band = bitwise(function(ones, operands) return ones == operands end)
bit.bor = bitwise(function(ones) return ones > 0 end)
bit.bxor = bitwise(function(ones) return ones % 2 == 1 end)
function bit.bnot(x) return signed(-1 - signed(x)) end
function bit.lshift(x, n) return signed(unsigned(x) * 2^(n % 32)) end
function bit.rshift(x, n) return signed(unsigned(x) / 2^(n % 32)) end
function bit.arshift(x, n) return math.floor(signed(x) / 2^(n % 32)) end
function bit.rol(x, n) return signed(bit.lshift(x, n) + whole(unsigned(x) / 2^(32 - n % 32))) end
function bit.ror(x, n) return bit.rol(x, -n) end
function bit.bswap(x) return bytes_integer(integer_bytes(unsigned(x), 4):reverse(), true) end
function bit.tohex(x, digits)
  digits = digits or 8
  return (digits < 0 and '%08X' or '%08x'):format(unsigned(x)):sub(math.max(9 - math.abs(digits), 1))
end

-- The library `struct`

local sizes = {b = 1, B = 1, h = 2, H = 2, i = 4, I = 4, l = 8, L = 8, T = 8, f = 4, d = 8, x = 1,
               c = 1, s = 0, ['!'] = 8, ['<'] = 0, ['>'] = 0, [' '] = 0}

-- Calls `visit(letter, size, offset, ordered)` for each field, and returns the offset of the end.
-- `ordered` converts the byte order. `visit` returns the size if that depends on the data.
local function each_field(format, offset, visit)
  local ordered, alignment = string.reverse, 1
  for letter, digits in format:gmatch('(.)(%d*)') do
    local size = tonumber(digits) or sizes[letter]
    assert(size < 2^31 and (digits == '' or letter:find('[c!]') or letter:find('[iI]') and size <= 32))
    if letter == '!' then
      alignment = assert(math.frexp(size) == 0.5 and size)
    elseif letter:find('[<>]') then
      ordered = letter == '>' and text or string.reverse
    elseif letter ~= ' ' then
      local unit = letter == 'c' and 1 or math.min(size, alignment)
      if unit > 1 then offset = offset + bit.band(unit - bit.band(offset, unit - 1), unit - 1) end
      offset = offset + (visit(letter, size, offset, ordered) or size)
    end
  end
  return offset
end

struct = {}

function struct.size(format)
  return each_field(format, 0, function(letter, size) assert(size > 0 or letter:find('[iI]')) end)
end

function struct.pack(format, ...)
  local values, packed = {...}, ''
  each_field(format, 0, function(letter, size, offset, ordered)
    local value, bytes = letter == 'x' and 0 or table.remove(values, 1)
    if letter:find('[cs]') then
      assert(#text(value) >= size)
      bytes = text(value):sub(1, size > 0 and size or -1) .. (letter == 's' and '\0' or '')
    elseif letter:find('[fd]') then
      bytes = ordered(real_bytes(number(value), size))
    else
      local n = whole(value) >= -2^63 and whole(value) < 2^64 and whole(value) or 0
      bytes = ordered(('\0'):rep(size - 8) .. integer_bytes(n, math.min(size, 8)))
    end
    packed = packed .. ('\0'):rep(offset - #packed) .. bytes
    return #bytes
  end)
  return packed
end

function struct.unpack(format, data, first)
  local values = {}
  assert(first == nil or first > 0)
  local last = each_field(format, (first or 1) - 1, function(letter, size, offset, ordered)
    if letter == 's' then size = data:find('\0', offset + 1, true) - offset end
    if letter == 'c' and size == 0 then size = number(table.remove(values)) end
    assert(size >= 0 and size <= #data - offset)
    local bytes = data:sub(offset + 1, offset + whole(size))
    if letter:find('[cs]') then
      table.insert(values, letter == 's' and bytes:sub(1, -2) or bytes)
    elseif letter:find('[fd]') then
      table.insert(values, bytes_real(ordered(bytes)))
    elseif letter ~= 'x' then
      table.insert(values, bytes_integer(ordered(bytes):sub(-8), letter:find('%l')))
    end
    return #bytes
  end)
  table.insert(values, last + 1)
  return unpack(values)
end

-- The library `cmsgpack`

-- The formats of MessagePack, with the preferred ones first. A row has a kind and a code. It then has
-- the size of the number or length after the code, or else the greatest one that is added to the code.
local formats = {
  {'unsigned', 0x00, 0, 127}, {'unsigned', 0xcc, 1}, {'unsigned', 0xcd, 2}, {'unsigned', 0xce, 4},
  {'unsigned', 0xcf, 8}, {'negative', 0xe0, 0, 31}, {'signed', 0xd0, 1}, {'signed', 0xd1, 2},
  {'signed', 0xd2, 4}, {'signed', 0xd3, 8}, {'real', 0xca, 4}, {'real', 0xcb, 8},
  {'string', 0xa0, 0, 31}, {'string', 0xd9, 1}, {'string', 0xda, 2}, {'string', 0xdb, 4},
  {'string', 0xc4, 1}, {'string', 0xc5, 2}, {'string', 0xc6, 4}, {'nil', 0xc0, 0, 0},
  {'array', 0x90, 0, 15}, {'array', 0xdc, 2}, {'array', 0xdd, 4}, {'boolean', 0xc2, 0, 1},
  {'map', 0x80, 0, 15}, {'map', 0xde, 2}, {'map', 0xdf, 4}}

local function header(wanted, n)
  for _, format in ipairs(formats) do
    local kind, code, size, most = unpack(format)
    if kind == wanted and most and n <= most then return string.char(code + n) end
    if kind == wanted and not most then
      local bytes = (kind == 'real' and real_bytes or integer_bytes)(n, size)
      local decoded = (kind == 'real' and bytes_real or bytes_integer)(bytes, kind == 'signed')
      if decoded == n then return string.char(code) .. bytes end
    end
  end
end

local function encode(x, depth)
  if type(x) == 'string' then return header('string', #x) .. x end
  if type(x) == 'boolean' then return header('boolean', x and 1 or 0) end
  if type(x) == 'number' then
    if x ~= whole(x) or x >= 2^63 or x < -2^63 then return header('real', x) end
    return x >= 0 and header('unsigned', x) or x < -32 and header('signed', x) or header('negative', x + 32)
  end
  if type(x) ~= 'table' or depth == 16 then return header('nil', 0) end
  local keys, length, bytes = 0, 0, ''
  for _ in pairs(x) do keys = keys + 1 end
  for i in ipairs(x) do length = i end
  for key, value in (keys == length and ipairs or pairs)(x) do
    bytes = bytes .. (keys == length and '' or encode(key, depth + 1)) .. encode(value, depth + 1)
  end
  return header(keys == length and 'array' or 'map', keys) .. bytes
end

-- Decodes one value from the bytes that `take(size)` yields.
local function decode(take)
  local byte, row = take(1):byte(), 1
  while byte < formats[row][2] or byte > formats[row][2] + (formats[row][4] or 0) do row = row + 1 end
  local kind, code, size = unpack(formats[row])
  if kind == 'real' then return bytes_real(take(size)) end
  local n = byte - code + bytes_integer(take(size), kind == 'signed')
  if kind == 'string' then return take(n) end
  if kind ~= 'array' and kind ~= 'map' then
    return ({unsigned = n, signed = n, negative = n - 32, boolean = n == 1})[kind]
  end
  local items = {}
  for key = 1, n do
    if kind == 'map' then key = decode(take) end
    items[key] = decode(take)
  end
  return items
end

cmsgpack = {}

function cmsgpack.pack(...)
  assert(select('#', ...) > 0)
  return encode(..., 0) .. (select('#', ...) > 1 and cmsgpack.pack(select(2, ...)) or '')
end

function cmsgpack.unpack_limit(data, limit, offset)
  local values, count, offset = {}, 0, offset or 0
  local function take(size)
    offset = offset + size
    return (assert(offset <= #data and data:sub(offset - size + 1, offset)))
  end
  assert(limit >= 0 and offset >= 0 and offset <= #data)
  while count < limit and offset < #data do
    count = count + 1
    values[count] = decode(take)
  end
  return offset == #data and -1 or offset, unpack(values, 1, count)
end

function cmsgpack.unpack_one(data, offset) return cmsgpack.unpack_limit(data, 1, offset) end
function cmsgpack.unpack(data) return select(2, cmsgpack.unpack_limit(data, math.huge)) end

-- The library `redis`, with the commands that need no keys

redis = {LOG_DEBUG = 0, LOG_WARNING = 3, REPL_ALL = 3, REDIS_VERSION = '7.0.15'}

function redis.pcall(...)
  local words, count = {...}, select('#', ...)
  for i, word in ipairs(words) do
    if type(word) == 'number' then words[i] = ('%.17g'):format(word) end
  end
  local name = tostring(words[1]):upper()
  if name == 'PING' and count == 1 then return {ok = 'PONG'} end
  local is_valid = (name == 'PING' or name == 'ECHO') and count == 2 and type(words[2]) == 'string'
  return is_valid and words[2] or {err = 'ERR'}
end

function redis.call(...)
  local reply = redis.pcall(...)
  return reply.err and error(reply) or reply
end

function redis.status_reply(...)
  return select('#', ...) == 1 and type(...) == 'string' and {ok = ...} or {err = 'ERR'}
end

function redis.error_reply(...)
  local message = (redis.status_reply(...).ok or ''):gsub('^-', '')
  return {err = message:find(' ') and message or 'ERR ' .. message}
end

function redis.setresp(...) protocol = assert(select('#', ...) == 1 and (... == 2 or ... == 3) and ...) end
function redis.log(...) assert(select('#', ...) >= 2) end
function redis.replicate_commands() return true end

-- Redis's pcall turns an error reply into its text.
local lua_pcall = pcall
local function with_error_text(ok, ...)
  if not ok and type(...) == 'table' and type((...).err) == 'string' then return false, (...).err end
  return ok, ...
end
function pcall(...) return with_error_text(lua_pcall(...)) end

-- This generator cycles through its range. So a script may depend only on which numbers can occur.
local draws = 0
function math.randomseed(seed) draws = seed end
function math.random(least, most)
  draws = draws + 1
  if least == nil then return draws % 8 / 8 end
  if most == nil then least, most = 1, least end
  return (assert(least <= most and least + draws % (most - least + 1)))
end

-- Replies

-- Returns the reply for a script's result, as a table with the fields `kind` and `value`, and its items.
local function reply_of(x, depth)
  if x == true or x == false and protocol == 3 then x = x and 1 or 0 end
  if type(x) == 'number' then return {kind = 'integer', value = math.abs(x) < 2^63 and x or -2^63} end
  if type(x) == 'string' then return {kind = 'bulk', value = x} end
  if type(x) ~= 'table' then return {kind = 'null'} end
  if depth > 32 then x = {err = 'ERR reached lua stack limit'} end
  if type(x.err) == 'string' then return {kind = 'error', value = x.err} end
  if type(x.ok) == 'string' then return {kind = 'simple', value = x.ok} end
  if type(x.big_number) == 'string' then return reply_of(x.big_number) end
  if type(x.double) == 'number' then return {kind = 'double', value = ('%.17g'):format(x.double)} end
  if type(x.verbatim_string) == 'table' then return reply_of(x.verbatim_string.string) end
  local reply = {kind = type(x.map) == 'table' and 'map' or type(x.set) == 'table' and 'set' or 'array'}
  for key, value in (reply.kind == 'array' and ipairs or pairs)(x[reply.kind] or x) do
    if reply.kind ~= 'array' then table.insert(reply, reply_of(key, depth + 1)) end
    if reply.kind ~= 'set' then table.insert(reply, reply_of(value, depth + 1)) end
  end
  return reply
end

-- The scripts of a history file must not load compiled code, which can read and write any memory.
local load_any = loadstring
function loadstring(source, name) return load_any(assert(source:byte() ~= 27 and source), name) end

-- This function runs a script and returns its reply.
return function(source)
  protocol, draws = 2, 0
  local ok, result = lua_pcall(assert(loadstring(source:gsub('^#![^\n]*', ''), '@user_script')))
  if not ok and type(result) ~= 'table' then result = {err = 'ERR ' .. tostring(result)} end
  return reply_of(result, 0)
end
