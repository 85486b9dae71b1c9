/// What the course's tests are written with: the exercise's annotations and the checks. Clocks,
/// sockets and a real Redis are in [dev.rediscover.lessons.fixture].
///
/// ## Writing a test
///
/// ```java
/// import static dev.rediscover.lessons.Check.rule;
///
/// @Exercise(value = "2.1", points = 2)     // on the class, or on a method for that one alone
/// class ExpiryTest {
///   private final ManualClock clock = new ManualClock();
///
///   @Test
///   @Step(2)                               // if the page has steps; also on the class
///   @SeeHint(3)                            // the hint that a failure names; also on the class
///   void get_afterTheDeadline_findsNothing() {
///     store.set(grape, value, clock.getAsLong() + 100);
///     clock.advance(101);
///
///     rule("a key is dead once now is past its deadline, on every read path")
///         .did("SET grape 414 PX 100", "clock +101 ms", "GET grape")
///         .expect(null, "the key is gone")
///         .got(store.get(grape), "1 ms after its deadline");
///   }
/// }
/// ```
///
/// - `.expect(value)` compares with `equals`, arrays by content; the board adds the types where two
///   unequal values look the same.
/// - For lists, sets, maps and long strings, `.expect(value)` adds a `diff` row with the first
///   difference: `missing: "ack 5" (item 2)`. Pass raw strings; CRLF is printed as `\r\n`.
/// - `.expectThat("a TTL of 90 to 100", Long.class, ttl -> ttl >= 90 && ttl <= 100).got(ttl)`.
/// - `.measured(48, "bytes per key")` is `.got(48)` for a number with a unit.
/// - `.expectThrown(RespError.class, "ERR syntax error").by(() -> parse("SET"))`.
/// - `.holds(() -> assertThat(list).containsExactly(1, 2))` runs any AssertJ assertion under the rule.
/// - Keep a `Check` in a variable and call `did(…)` as a long scenario goes on: the last twelve
///   steps are shown.
/// - Plain AssertJ renders too: `assertThat(x).as("the rule").isEqualTo(y)`: the description is the
///   rule. So do jqwik's properties: the smallest counterexample is shown as `with`.
/// - The rule is the headline of a failure. Without one, the headline is `@DisplayName`, `@Label`
///   or the method's name in words.
///
/// An exercise that is not done throws `UnsupportedOperationException("exercise 2.1: …")`. Let it
/// through: never catch it, and bring it back from threads. Then the board can tell *not started*
/// from *wrong* and *waits for 2.1*.
///
/// Every test and property runs on its own thread with a limit of 30 s of CPU or blocked time, so an
/// endless loop is *timed out* and the rest still runs. `@Timeout` changes it for Jupiter. Tests that
/// use the simulator or Lincheck run after the exercise's other Jupiter tests.
/// `@SmallTests` lowers a class's limit to two CPU seconds, and `@LargeTest` exempts a method.
/// On a class, `@LargeTest` marks tests on real servers, which follow the other Jupiter tests.
package dev.rediscover.lessons;
