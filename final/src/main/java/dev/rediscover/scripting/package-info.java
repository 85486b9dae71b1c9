/// Scripts: Lua 5.1 inside the server, what scripts may call there, and the rules they are held to (Redis'
/// `script.c`, `script_lua.c`, `eval.c`).
///
/// The interpreter is the real one, written in C; luajava brings it along for each system. It's loaded when the
/// first script comes. Java uses it through [dev.rediscover.scripting.lua.LuaStack], on top of a
/// [dev.rediscover.scripting.lua.LuaBinding].
///
/// ## Running a script
///
/// 1. The script's shebang flags determine which gates it must pass (`ScriptGate`).
/// 2. A new script is compiled and cached under its SHA-1 digest (`Scripts`).
/// 3. It runs atomically, in a sandbox with read-only globals (`LuaMachine`). `redis.call` executes
///    a command and converts the reply to a Lua value (`RedisLibrary`).
/// 4. The effects, not the script, are logged and replicated, inside MULTI and EXEC.
///
/// Functions use a separate interpreter. Their source is part of the data set, so it is saved and
/// replicated, and `Functions` compiles it on demand.
///
/// After `busy-reply-threshold`, an instruction hook polls the sockets from inside the script.
/// `BusyScriptHandler` answers most commands with BUSY and accepts those that stop the script.
/// `InputDeferral` holds the input of the script's caller and of other nodes.
package dev.rediscover.scripting;
