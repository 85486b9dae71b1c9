package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.lua.LuaBinding;
import dev.rediscover.scripting.lua.LuaError;
import dev.rediscover.scripting.lua.LuaLibrary;
import dev.rediscover.scripting.lua.LuaStack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The functions of the table `redis`, for scripts and for functions.
///
/// Thread: engine.
final class RedisLibrary {
  /// Where what scripts log goes.
  private static final Logger LOG = LoggerFactory.getLogger("scripts");

  private static final Level[] LEVELS = {Level.DEBUG, Level.DEBUG, Level.INFO, Level.WARN};

  private final ScriptCalls calls;
  private final ScriptRunner runner;
  private final CommandArguments arguments;

  RedisLibrary(ScriptCalls calls, ScriptRunner runner) {
    this.calls = calls;
    this.runner = runner;
    arguments = new CommandArguments(calls);
  }

  /// What scripts and functions have in common.
  LuaLibrary make() {
    return new LuaLibrary("redis")
        .add("call", lua -> call(lua, true))
        .add("pcall", lua -> call(lua, false))
        .add("log", RedisLibrary::log)
        .add("setresp", this::setProtocol)
        .add("sha1hex", RedisLibrary::digest)
        .add("error_reply", RedisLibrary::errorReply)
        .add("status_reply", RedisLibrary::statusReply)
        .add("set_repl", this::setPropagation)
        .add("acl_check_cmd", this::checkCommand);
  }

  private ScriptRun running(String function) {
    ScriptRun run = runner.running();
    if (run == null) {
      throw LuaError.reply("ERR " + function + " can only be called inside a script invocation");
    }
    return run;
  }

  private int call(LuaStack lua, boolean raises) {
    ScriptRun run = running("redis.call/pcall");
    lua.checkQuota();
    String interruption = runner.interruptionOfCall();
    if (interruption != null) {
      throw LuaError.reply(interruption);
    }
    byte[] reply;
    try {
      reply = calls.call(run, arguments.read(lua));
    } catch (RespError unfit) {
      return fail(lua, unfit.getMessage(), raises);
    } catch (OutOfMemoryError full) {
      return fail(lua, RequestAdmission.NO_MEMORY, raises);
    }
    lua.size(0);
    RepliesToLua.push(lua, reply);
    return raises && reply[0] == '-' ? LuaBinding.RAISE : 1;
  }

  private static int fail(LuaStack lua, String error, boolean raises) {
    if (raises) {
      throw LuaError.reply(error);
    }
    return answer(lua, "err", Slice.of(error));
  }

  private static int answer(LuaStack lua, String field, Slice value) {
    lua.newTable(0, 1);
    lua.push(value);
    lua.set(-2, field);
    return 1;
  }

  private static int log(LuaStack lua) {
    int count = lua.size();
    if (count < 2) {
      throw LuaError.reply("ERR redis.log() requires two arguments or more.");
    }
    if (!lua.isNumber(1)) {
      throw LuaError.reply("ERR First argument must be a number (log level).");
    }
    int level = (int) lua.number(1);
    if (level < 0 || level >= LEVELS.length) {
      throw LuaError.reply("ERR Invalid log level.");
    }
    StringBuilder line = new StringBuilder();
    for (int i = 2; i <= count; i++) {
      if (lua.type(i) == LuaStack.STRING || lua.type(i) == LuaStack.NUMBER) {
        line.append(i == 2 ? "" : " ").append(Slice.of(lua.bytes(i)));
      }
    }
    LOG.atLevel(LEVELS[level]).log(line.toString());
    return 0;
  }

  private int setProtocol(LuaStack lua) {
    ScriptRun run = running("redis.setresp");
    if (lua.size() != 1) {
      throw LuaError.reply("ERR redis.setresp() requires one argument.");
    }
    int version = (int) lua.number(1);
    if (version != 2 && version != 3) {
      throw LuaError.reply("ERR RESP version must be 2 or 3.");
    }
    run.session().useProtocol(version);
    return 0;
  }

  private static int digest(LuaStack lua) {
    if (lua.size() != 1) {
      throw LuaError.reply("ERR wrong number of arguments");
    }
    lua.push(Digest.of(Slice.of(lua.bytes(1))));
    return 1;
  }

  private static boolean isOneString(LuaStack lua) {
    return lua.size() == 1 && lua.type(1) == LuaStack.STRING;
  }

  private static int errorReply(LuaStack lua) {
    if (!isOneString(lua)) {
      return answer(lua, "err", Slice.of("ERR wrong number or type of arguments"));
    }
    String line = Slice.of(lua.bytes(1)).untilNul().toString();
    line = line.startsWith("-") ? line.substring(1) : line;
    int blank = line.indexOf(' ');
    String code = blank < 0 ? "ERR" : line.substring(0, blank);
    String text = blank < 0 ? line : line.substring(blank + 1);
    return answer(lua, "err", Slice.of(code + " " + trimmed(text)));
  }

  /// Without the ends of lines around it.
  private static String trimmed(String text) {
    return text.replaceAll("^[\r\n]+|[\r\n]+$", "");
  }

  private static int statusReply(LuaStack lua) {
    return isOneString(lua)
        ? answer(lua, "ok", Slice.of(lua.bytes(1)))
        : answer(lua, "err", Slice.of("ERR wrong number or type of arguments"));
  }

  private int setPropagation(LuaStack lua) {
    running("redis.set_repl");
    if (lua.size() != 1) {
      throw LuaError.reply("ERR redis.set_repl() requires one argument.");
    }
    int who = (int) lua.number(1);
    if ((who & ~Propagation.ALL) != 0) {
      throw LuaError.reply(
          "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    runner.propagate(who);
    return 0;
  }

  /// Whether whoever runs the script may run a command.
  private int checkCommand(LuaStack lua) {
    ScriptRun run = running("redis.acl_check_cmd");
    Words words;
    try {
      words = arguments.read(lua);
    } catch (RespError unfit) {
      throw LuaError.reply(unfit.getMessage());
    }
    try {
      lua.push(calls.mayCall(run, words));
    } catch (RespError unknown) {
      throw LuaError.reply("ERR Invalid command passed to redis.acl_check_cmd()");
    }
    return 1;
  }
}
