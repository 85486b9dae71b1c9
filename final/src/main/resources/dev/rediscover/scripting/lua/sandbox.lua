-- Runs once in each new interpreter, before any script: builds what scripts see from what Lua and the server have.
--
-- Scripts share one interpreter, so none may leave anything behind for the next one. What they see is therefore
-- behind faces: empty tables that show the real ones and refuse to be changed.
--
-- The arguments are the server's functions by table, its version, the number of instructions between two calls of the
-- hook, the size limit of a chunk, and the internal functions of LuaMachine. The results are the table of globals, the
-- error handler, and the functions `insist`, `loads` and `watchHeap`.
--
-- This file is not rewritten by LuaRewriter, so a function here that uses `...` must have at most one fixed parameter.

local libraries, version, steps, MAX_SOURCE_BYTES, internals = ...
local tick, raised, rewrite = internals.tick, internals.raised, internals.loadstring

local G = _G
local debug, string, coroutine = debug, string, coroutine
local error, next, pairs, type, tostring, select = error, next, pairs, type, tostring, select
local pcall, rawget, rawset = pcall, rawget, rawset
local getmetatable, setmetatable = getmetatable, setmetatable
local loadstring, tonumber, unpack = loadstring, tonumber, unpack
local byte, concat, modf, sub = string.byte, table.concat, math.modf, string.sub
local find, gmatch, gsub, match = string.find, string.gmatch, string.gsub, string.match

local collectgarbage, newproxy, sethook = collectgarbage, newproxy, debug.sethook

-- A Java function cannot raise an error itself, so it asks for a return event: see ForeignLuaBinding. That restarts
-- the instruction count, which is why this event ticks too.
local function hook(event)
  if event == "return" then
    local why = raised()
    error(tick() or why, 0)
  end
  local why = tick()
  if why then
    error(why, 0)
  end
end

-- Keeps one unreachable object in the heap, whose finalizer reports each collection to LuaHeap. The finalizer cannot
-- run while the call stack is full, so this is also called wherever an error is caught.
local watchHeap = function() end

if internals.collected then
  local collected, prototype, pending = internals.collected, newproxy(true), setmetatable({}, {__mode = "v"})
  function watchHeap()
    if not pending[1] then
      pending[1] = newproxy(prototype)
      -- The arguments overwrite the copies of the object on the stack, which could keep it alive.
      collected(nil, nil, nil, nil, nil, nil, nil, nil)
    end
  end
  getmetatable(prototype).__gc = watchHeap
  watchHeap()
end

local MODIFIED = "Attempt to modify a readonly table"

-- From a face to the table behind it.
local behind = {}

local locked = {}

local atload = libraries.atload
libraries.atload = nil

local function refuse()
  error(MODIFIED, 2)
end

local function face(empty, shown)
  behind[empty] = shown
  return setmetatable(empty, {__index = shown, __newindex = refuse, __metatable = locked})
end

-- A function that writes to its first argument, but to no face.
local function guarded(write)
  return function(target, ...)
    if behind[target] then
      error(MODIFIED, 0)
    end
    return write(target, ...)
  end
end

local globals = {
  _VERSION = _VERSION, assert = assert, error = error, gcinfo = gcinfo,
  ipairs = ipairs, rawequal = rawequal, select = select, tonumber = tonumber, tostring = tostring, type = type,
}

-- LuaHeap cannot rely on a collector that the script controls.
function globals.collectgarbage(...)
  if internals.meter and ... ~= "count" then
    internals.meter()
  end
  return collectgarbage(...)
end

-- Without an allocator of its own, the server checks the likeliest huge allocation beforehand.
if internals.reserve then
  local rep = string.rep
  function string.rep(...)
    local text, count = ...
    if (type(text) == "string" or type(text) == "number") and tonumber(count) then
      internals.reserve(#(text .. "") * count)
    end
    return rep(...)
  end
end

-- C's long has 32 bits on Windows, so LongConversions replaces Lua's two uses of it. Lua still checks the arguments.
if internals.format then
  local format = string.format
  function string.format(...)
    if type((...)) ~= "string" then
      return format(...)
    end
    local arguments, position = {...}, 1
    arguments[1] = gsub(arguments[1], "%%[-+ #%d.]*.?", function(conversion)
      if conversion ~= "%%" then
        position = position + 1
        local text = internals.format(conversion, arguments[position])
        if text then
          arguments[position] = text
          return "%s"
        end
      end
    end)
    return format(unpack(arguments, 1, select("#", ...)))
  end

  function globals.tonumber(...)
    local number, text, base = tonumber(...), ...
    return number and base and internals.tonumber(text, base) or number
  end
end

-- The table that a function wants as its first argument: the real one, if that's a face.
local function checked(name, count, t)
  if type(t) ~= "table" then
    local got = count == 0 and "no value" or type(t)
    error("bad argument #1 to '" .. name .. "' (table expected, got " .. got .. ")", 3)
  end
  return behind[t] or t
end

function globals.next(...)
  local t, key = ...
  return next(checked("next", select("#", ...), t), key)
end

function globals.pairs(...)
  local t = ...
  if checked("pairs", select("#", ...), t) ~= t then
    -- The real pairs would hand the writable table to the script.
    return globals.next, t, nil
  end
  return pairs(t)
end

function globals.rawget(t, key)
  return rawget(behind[t] or t, key)
end

globals.rawset = guarded(rawset)
globals.setmetatable = guarded(setmetatable)

-- Only the table of globals has one that can be seen.
function globals.getmetatable(value)
  if behind[value] and value ~= G then
    return nil
  end
  return getmetatable(value)
end

-- A C function starts its error message with its caller's position. Returns the rest if that is in this file.
local function withoutOwnPosition(why)
  return type(why) == "string" and match(why, "^sandbox:%d+: (.*)")
end

-- Errors of commands are tables. Scripts from before that was so look for a text.
local function outcome(ok, ...)
  if not ok then
    watchHeap()
    local why = ...
    local text = type(why) == "table" and why.err or withoutOwnPosition(why)
    if type(text) == "string" or type(text) == "number" then
      return false, text
    end
  end
  return ok, ...
end

function globals.pcall(...)
  return outcome(pcall(...))
end

-- LUAI_MAXCCALLS: Lua calls a handler that fails again, until the C stack is full.
local HANDLER_ATTEMPTS = 200

local function handled(handler, why)
  for _ = 1, type(handler) == "function" and HANDLER_ATTEMPTS or 0 do
    watchHeap()
    local ok
    ok, why = pcall(handler, why)
    if ok then
      return false, why
    end
  end
  watchHeap()
  return false, "error in error handling"
end

-- Lua's xpcall runs the handler where the error is raised. That may be inside the hook, where the handler could be
-- neither stopped nor told of errors of Java functions, so here it runs after the stack has been unwound.
function globals.xpcall(...)
  local body, handler = ...
  if select("#", ...) < 2 then
    error("bad argument #2 to 'xpcall' (value expected)", 2)
  end
  local function finish(ok, ...)
    if ok then
      return true, ...
    end
    return handled(handler, (...))
  end
  return finish(pcall(body))
end

-- Lua doesn't check compiled code, which could read and write anywhere in the process. With a blank before it, it's
-- taken for a text, and refused.
local function asText(code)
  if type(code) == "string" and byte(code) == 27 then
    return " " .. code
  end
  return code
end

-- The same checks as in LuaCompiler.
local function compile(code, name)
  if #code > MAX_SOURCE_BYTES then
    return nil, "chunk is too large"
  end
  -- Lua cuts the name at a NUL. This variable protects that very string from the collector (CVE-2025-49844).
  name = match(name, "^%Z*")
  local compiled, why = loadstring(asText(code), name)
  watchHeap()
  if not compiled then
    return nil, why
  end
  local ok, rewritten = pcall(rewrite, code)
  watchHeap()
  if not ok then
    return nil, rewritten
  elseif rewritten then
    compiled, why = loadstring(rewritten, name)
    watchHeap()
    if not compiled then
      return nil, why
    end
  end
  return compiled
end

local function stringArgument(name, position, value)
  if type(value) ~= "string" and type(value) ~= "number" then
    error("bad argument #" .. position .. " to '" .. name .. "' (string expected, got " .. type(value) .. ")", 3)
  end
  return value .. ""
end

function globals.loadstring(code, name)
  code = stringArgument("loadstring", 1, code)
  return compile(code, stringArgument("loadstring", 2, name or code))
end

-- The syntax error in the start of a chunk, if no further text could repair it.
local function definiteError(start, name)
  local _, why = compile(match(start, "^.*[%s(),;{}]") or "", name)
  return why and not find(why, "'<eof>'$") and why
end

-- Reads the whole chunk first, because a reader that runs during parsing can make the collector free the parser's
-- objects (CVE-2025-49844). An endless reader is stopped by a syntax error or by the size limit.
function globals.load(read, name)
  name = stringArgument("load", 2, name or "=(load)")
  if type(read) ~= "function" then
    error("bad argument #1 to 'load' (function expected, got " .. type(read) .. ")", 2)
  end
  local pieces, size, nextCheck = {}, 0, 4096
  while size <= MAX_SOURCE_BYTES do
    local ok, piece = pcall(read)
    watchHeap()
    if not ok then
      return nil, piece
    elseif piece == nil or piece == "" then
      return compile(concat(pieces), name)
    elseif type(piece) ~= "string" and type(piece) ~= "number" then
      return nil, "reader function must return a string"
    end
    pieces[#pieces + 1] = piece
    size = size + #(piece .. "")
    if size >= nextCheck and size <= MAX_SOURCE_BYTES then
      pieces, nextCheck = {concat(pieces)}, 2 * size
      local why = definiteError(pieces[1], name)
      if why then
        return nil, why
      end
    end
  end
  return nil, "chunk is too large"
end

-- LUAI_MAXCSTACK: a C function cannot return more values.
local MAX_RESULTS = 8000

-- Converts a number as luaL_checkint does on x86-64.
local function toInt(number)
  if number > -2 ^ 63 and number < 2 ^ 63 then
    return (modf(number) % 2 ^ 32 + 2 ^ 31) % 2 ^ 32 - 2 ^ 31
  end
  return 0
end

-- Lua's unpack computes the size of the range in an int, which can overflow (CVE-2025-46817). It only gets ranges far
-- from the limits of an int, or arguments that it rejects before that computation.
function globals.unpack(...)
  local t, i, j = ...
  if i == nil and j == nil or type(t) ~= "table" then
    return unpack(...)
  end
  local first, last = tonumber(i == nil and 1 or i), tonumber(j == nil and #t or j)
  if not first or not last then
    return unpack(...)
  elseif first > -2 ^ 29 and first < 2 ^ 29 and last > -2 ^ 29 and last < 2 ^ 29 then
    return unpack(t, first, last)
  end
  first, last = toInt(first), toInt(last)
  if last - first >= MAX_RESULTS then
    error("too many results to unpack", 2)
  end
  local values = {}
  for index = first, last do
    values[index - first + 1] = rawget(t, index)
  end
  return unpack(values, 1, last < first and 0 or last - first + 1)
end

-- Lua's pattern matcher recurses in C, without a limit, once for each item with ?, *, + or -. EngineThreads sizes the
-- stack for this many. Such an item takes at least two bytes, so short patterns need no check.
local MAX_QUANTIFIERS = 250000
local SHORT_PATTERN = 2 * MAX_QUANTIFIERS

-- The position after the set that opens at this position.
local function afterSet(pattern, at)
  at = at + (sub(pattern, at + 1, at + 1) == "^" and 2 or 1)
  repeat
    at = at + (sub(pattern, at, at) == "%" and 2 or 1)
  until at > #pattern or sub(pattern, at, at) == "]"
  return at + 1
end

-- Counts every quantifier character that is not escaped, in a set, or an argument of %b.
local function checkPattern(pattern)
  local count = 0
  local at = find(pattern, "[%%[?*+-]")
  while at do
    local symbol = sub(pattern, at, at)
    if symbol == "%" then
      at = at + (sub(pattern, at + 1, at + 1) == "b" and 4 or 2)
    elseif symbol == "[" then
      at = afterSet(pattern, at)
    elseif count < MAX_QUANTIFIERS then
      at, count = at + 1, count + 1
    else
      error("pattern too complex", 3)
    end
    at = find(pattern, "[%%[?*+-]", at)
  end
end

-- Four separate functions, because Lua's error messages name the variable that a C function was called through.
function string.find(...)
  local _, pattern, _, plain = ...
  if type(pattern) == "string" and #pattern > SHORT_PATTERN and not plain then
    checkPattern(pattern)
  end
  return find(...)
end

function string.match(...)
  local _, pattern = ...
  if type(pattern) == "string" and #pattern > SHORT_PATTERN then
    checkPattern(pattern)
  end
  return match(...)
end

function string.gmatch(...)
  local _, pattern = ...
  if type(pattern) == "string" and #pattern > SHORT_PATTERN then
    checkPattern(pattern)
  end
  return gmatch(...)
end

function string.gsub(...)
  local _, pattern = ...
  if type(pattern) == "string" and #pattern > SHORT_PATTERN then
    checkPattern(pattern)
  end
  return gsub(...)
end

string.gfind = string.gmatch

-- The debug library keeps the hook of each coroutine in this table, and never removes one.
local hooks

sethook(hook, "", steps)
for key, value in pairs(debug.getregistry()) do
  if type(key) == "userdata" and type(value) == "table" and select(2, next(value)) == hook then
    hooks = value
  end
end

local mainKey, running = next(hooks), coroutine.running
local started, untilPruning = setmetatable({}, {__mode = "k"}), 100

-- Removes the hooks of collected coroutines. A key is the coroutine's address, which tostring reveals.
local function pruneHooks()
  local alive, count = {}, 0
  for thread in next, started do
    alive[match(tostring(thread), " .*")], count = true, count + 1
  end
  for key in next, hooks do
    if key ~= mainKey and not alive[match(tostring(key), " .*")] then
      hooks[key] = nil
    end
  end
  untilPruning = 100 + count
end

-- A coroutine has a hook of its own.
local function watched(name, body)
  if type(body) ~= "function" then
    error("bad argument #1 to '" .. name .. "' (Lua function expected)", 3)
  end
  untilPruning = untilPruning - 1
  if untilPruning < 0 then
    pruneHooks()
  end
  return function(...)
    started[running()] = true
    sethook(hook, "", steps)
    return body(...)
  end
end

local create, resume, wrap = coroutine.create, coroutine.resume, coroutine.wrap

local function resumed(ok, ...)
  if not ok then
    watchHeap()
  end
  return ok, ...
end

function coroutine.resume(...)
  return resumed(resume(...))
end

local tables = {math = math, string = string, table = table, coroutine = coroutine}

function coroutine.create(body)
  return create((watched("create", body)))
end

function coroutine.wrap(body)
  return wrap((watched("wrap", body)))
end

for _, name in pairs({"insert", "remove", "sort"}) do
  table[name] = guarded(table[name])
end

for name, functions in pairs(libraries) do
  tables[name] = tables[name] or {}
  for key, value in pairs(functions) do
    tables[name][key] = value
  end
end

local cjson, redis = tables.cjson, tables.redis
cjson.null = cjson.decode("null")
cjson._NAME, cjson._VERSION = "cjson", "2.1.0"

redis.LOG_DEBUG, redis.LOG_VERBOSE, redis.LOG_NOTICE, redis.LOG_WARNING = 0, 1, 2, 3
redis.REPL_NONE, redis.REPL_AOF, redis.REPL_SLAVE, redis.REPL_REPLICA, redis.REPL_ALL = 0, 1, 2, 2, 3
redis.REDIS_VERSION = version
local major, minor, patch = string.match(version, "(%d+)%.(%d+)%.(%d+)")
redis.REDIS_VERSION_NUM = major * 65536 + minor * 256 + patch

for name, shown in pairs(tables) do
  globals[name] = face({}, shown)
end

globals._G = G
getmetatable("").__metatable = face({}, {__index = globals.string})

for name in pairs(G) do
  G[name] = nil
end
face(G, globals)
face(locked, {})

-- The library that connects Lua and Java keeps a bug of ours under this name.
local BUG = "__jthrowable__"

debug.getmetatable(G).__newindex = function(_, name)
  if name ~= BUG then
    error(MODIFIED, 2)
  end
end

local function missing(_, name)
  if name ~= BUG then
    error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
  end
end

-- Globals that Redis lacks, so pairs(_G) does not list them: one for rewritten code, and Valkey's name for redis.
local hidden = setmetatable({__select = select, server = globals.redis}, {__index = missing})

setmetatable(globals, {__index = hidden})

local function loads(yes)
  debug.getmetatable(G).__index = yes and atload or globals
end

if atload then
  for name, value in pairs(redis) do
    if type(value) ~= "function" and string.sub(name, 1, 4) ~= "REPL" or name == "log" then
      atload[name] = value
    end
  end
  local api = face({}, setmetatable(atload, {__index = missing}))
  atload = setmetatable({redis = api, server = api}, {__index = hidden})
end

-- Rewords the error of a wrapped C function as if the script at this place had called it directly.
local function relocated(message, place, isMethod)
  local position, name, reason = match(message, "^bad argument #(%d+) to ('.-') (.*)")
  if position and isMethod then
    message = position == "1" and "calling " .. name .. " on bad self " .. reason
      or "bad argument #" .. position - 1 .. " to " .. name .. " " .. reason
  end
  return place and place.currentline > 0 and place.short_src .. ":" .. place.currentline .. ": " .. message or message
end

-- Notes the line of the script: not that of a function of ours, nor of one in C, which the script has called.
local function whence(why)
  local raiser = debug.getinfo(3, "f")
  local level = raiser and raiser.func == hook and 4 or 2
  local place = debug.getinfo(level, "Sl")
  if place and place.what == "C" then
    level = level + 1
    place = debug.getinfo(level, "Sl")
  end
  while place and (place.source == "=sandbox" or place.what == "tail") do
    level = level + 1
    place = debug.getinfo(level, "Sl")
  end
  local message = withoutOwnPosition(why)
  if message then
    why = relocated(message, place, debug.getinfo(level - 1, "n").namewhat == "method")
  end
  if type(why) ~= "table" then
    why = {err = "ERR " .. tostring(why)}
  end
  if place and not behind[why] then
    rawset(why, "source", place.source)
    rawset(why, "line", place.currentline)
  end
  return why
end

local function insist(yes)
  if yes then
    sethook(hook, "l")
  else
    sethook(hook, "", steps)
  end
end

return globals, whence, insist, loads, watchHeap
