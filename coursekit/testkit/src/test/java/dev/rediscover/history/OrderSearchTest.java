package dev.rediscover.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/// The search beside one that simply tries every order.
class OrderSearchTest {
  private static final List<String> COMMANDS =
      List.of("GET k", "SET k 1", "SET k 2", "INCR k", "DEL k", "APPEND k 1", "CAS k 1 2");

  /// Some that are often wrong, but not always. The last one is none.
  private static final List<String> LIES = List.of("0", "1", "2", "3", "11", "OK", "(nil)", "");

  /// @param happens the moment at which it takes effect, if it was answered truly
  /// @param lie which answer it gets instead; a true one if there is no such lie
  private record Plan(int command, int from, int happens, int to, int lie) {}

  @Provide
  Arbitrary<List<Plan>> plans() {
    Arbitrary<Integer> length = Arbitraries.integers().between(0, 12);
    return Combinators.combine(
            Arbitraries.integers().between(0, COMMANDS.size() - 1),
            Arbitraries.integers().between(0, 30),
            length,
            length,
            Arbitraries.integers().between(0, 40))
        .as((command, from, wait, way, lie) ->
            new Plan(command, from, from + wait, from + wait + way, lie))
        .list()
        .ofMinSize(1)
        .ofMaxSize(8);
  }

  private static List<Operation> history(List<Plan> plans) {
    var model = new Register();
    String value = model.first();
    Map<Plan, String> answers = new HashMap<>();
    for (Plan plan : plans.stream().sorted(Comparator.comparingInt(Plan::happens)).toList()) {
      var step = model.run(value, words(plan));
      value = step.value();
      answers.put(plan, step.answer());
    }
    List<Operation> history = new ArrayList<>();
    for (int i = 0; i < plans.size(); i++) {
      Plan plan = plans.get(i);
      String answer = plan.lie() < LIES.size() ? LIES.get(plan.lie()) : answers.get(plan);
      // No two moments are the same.
      history.add(
          answer.isEmpty()
              ? new Operation(i, words(plan), null, plan.from() * 100 + i, Operation.NEVER)
              : new Operation(
                  i, words(plan), answer, plan.from() * 100 + i, plan.to() * 100 + 50 + i));
    }
    return history;
  }

  private static List<String> words(Plan plan) {
    return List.of(COMMANDS.get(plan.command()).split(" "));
  }

  private static boolean hasOrder(String value, List<Operation> left) {
    if (left.stream().noneMatch(Operation::isAnswered)) {
      return true;
    }
    long firstAnswer = left.stream().mapToLong(Operation::to).min().orElseThrow();
    for (Operation next : left) {
      var step = new Register().run(value, next.command());
      boolean fits = !next.isAnswered() || next.answer().equals(step.answer());
      if (next.from() < firstAnswer && fits) {
        List<Operation> others = new ArrayList<>(left);
        others.remove(next);
        if (hasOrder(step.value(), others)) {
          return true;
        }
      }
    }
    return false;
  }

  @Property(tries = 5_000)
  void search_findsAnOrder_whereverThereIsOne(@ForAll("plans") List<Plan> plans) {
    List<Operation> history = history(plans);
    boolean hasOrder = hasOrder(null, history);
    assertThat(new OrderSearch<>(new Register(), history).succeeds())
        .as(history.toString())
        .isEqualTo(hasOrder);
    Statistics.collect(hasOrder);
    Statistics.coverage(coverage -> coverage.check(false).percentage(share -> share > 20));
    if (!hasOrder) {
      isShortest(History.check(history, new Register()));
    }
  }

  private static Operation told(Operation one, String answer) {
    return new Operation(one.client(), one.command(), answer, one.from(), one.to());
  }

  private static void isShortest(Anomaly anomaly) {
    List<Operation> others = new ArrayList<>(anomaly.operations());
    assertThat(hasOrder(null, others)).as(anomaly.toString()).isFalse();
    others.remove(anomaly.wrong());
    others.add(anomaly.wrong().asOf(anomaly.wrong().from()));
    assertThat(hasOrder(null, others)).as("without the last answer: " + anomaly).isTrue();
    others.removeLast();
    for (String answer : anomaly.possible()) {
      List<Operation> right = new ArrayList<>(others);
      right.add(told(anomaly.wrong(), answer));
      assertThat(hasOrder(null, right)).as("with " + answer + ": " + anomaly).isTrue();
    }
  }
}
