/// Histories of clients, and whether they are *linearizable*: whether one server that does one command after the
/// other could have given the same answers, each at some moment between the question and the answer.
///
/// ```java
/// History history = new History();
/// History.Call call = history.ask(client, "INCR", "grape");
/// call.answered("5");         // or refused(): it surely did nothing. Neither: nobody knows
/// ...
/// assertThat(history.check(new Register())).isNull();
/// ```
///
/// Each key is judged alone, which is enough: if the history of each key has an order, all of them together have one.
/// So the second word of a command is its key. [Register] knows SET, GET, DEL, INCR, APPEND and CAS; other commands
/// take a [Model] of their own, a few lines.
///
/// A command whose answer never came may have happened at any later moment, or never. Both are tried.
///
/// What it does not find: a wrong answer that some order still explains, and anything about commands on several keys.
package dev.rediscover.history;
