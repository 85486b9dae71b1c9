package dev.rediscover.scripting;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rewritten source and wrapped library functions behave as in Redis, error messages included.
@Timeout(60)
final class LuaGuardsDifferentialTest {
  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer().withMovingClock();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local function f(a,b,...) return {a,b,select('#',...),...} end"
            + " return {f(),f(1),f(1,2),f(1,2,3,nil),f(1,2,3,4,5)}",
        "local t={n=9} function t:m(a,...) return {self.n,a,...} end return {t:m(),t:m(1,2,3)}",
        "local function f(a,b,...) return {arg.n,arg[1]} end return f(1,2,3,4)",
        "local function f(a,arg,...) return {type(arg),...} end return f(1,2,3)",
        "local function f(select,b,...) return {select,...} end return f(1,2,3)",
        "local function f(_,_,...) return {_,(...)} end return f(1,2,3,4)",
        "local function f(a,b,...) local function g(...) return ... end"
            + " local function h(c,d,e,...) return c,... end return {g(7),h(...)} end"
            + " return f(1,2,3,4,5,6)",
        "local function f(a,b,...) if a then do end elseif b then end for i=1,2 do end"
            + " repeat until true while false do end return... end return {f(1,2,3),...}",
        "local function f(a, -- x,...)\nb --[==[ ]] end ]==] ,\n...\n)\nerror(...) end\nf(1,2,'e')",
        "local function f(a,b,...) return {'...\\'end',\"...\",[[...]],[=[]]...]=],...} end"
            + " return f(1,2,3)",
        "local function f(a,b,...) return 1e-1..a.. ... end return f(1,2,3,4)",
        "local function f(a,b,...) local x=...\n(function() x=x+1 end)() return x end"
            + " return f(1,2,3)",
        "local function f(n,a,...) if n==0 then return ... end return f(n-1,a,...) end"
            + " return f(50000,1,2)",
        "local function f(a,b,...) return b.x,... end f(1)",
        "local function f(a,b,...) return ... end end",
        "return loadstring('return function(a,b,...) return ...,\"\\255\" end')()(1,2,3)",
        "local s,i=('x=1 '):rep(3000):gsub('x','do local x'):gsub('1','1 end')..' return 5',0"
            + " return load(function() i=i+1 return s:sub(i,i) end)()",
        "return {select(2,loadstring('x x'))}",
        "return {string.find('a.b','.',1,true)}",
        "return {('k:12'):match('(%a):(%d+)')}",
        "local t={} for w in string.gfind('a b','%a') do t[#t+1]=w end return t",
        "return string.gsub('abc','%a',{a=1},2)",
        "if ARGV[1] then return ('a'):find('a'); else return unpack({4,5}) end",
        "return string.find('a','[')",
        "\nlocal at = string.find(nil,'a')",
        "return string.match('a')",
        "return ('a'):gsub(nil)",
        "return string.gsub('a','a',function()\nerror('inner') end)",
        "return {unpack({1,2,3},2)}",
        "return {unpack({1,2,3},nil,'2')}",
        "return {unpack({1,2,3},1.9,2.9)}",
        "return {unpack({1,2,3},2^32+1,2^32+2)}",
        "return unpack()",
        "return unpack({},'x')",
        "return unpack({},1,9000)",
        "local n=0 for name in pairs(coroutine) do n=n+1 end return n"
      })
  void script_repliesAsRedis(String script) {
    try (Wire ours = OURS.connect();
        Wire redis = Wire.to(REDIS.port())) {
      assertThat(ours.ask("EVAL", script, "0")).isEqualTo(redis.ask("EVAL", script, "0"));
    }
  }
}
