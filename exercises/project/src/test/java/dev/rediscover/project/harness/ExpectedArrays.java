package dev.rediscover.project.harness;

import java.util.List;
import java.util.stream.IntStream;

/// Expected arrays whose elements are not all bulk strings.
public final class ExpectedArrays {
  private ExpectedArrays() {}

  public static Expected array(Expected... elements) {
    return array(List.of(elements));
  }

  /// An array with one element for each expectation, in this order.
  public static Expected array(List<Expected> elements) {
    List<String> descriptions = elements.stream().map(Expected::description).toList();
    Expected array =
        Expected.matching(
            elements.isEmpty() ? "an empty array" : "the array " + descriptions,
            reply ->
                reply.items() != null
                    && reply.items().size() == elements.size()
                    && IntStream.range(0, elements.size())
                        .allMatch(i -> elements.get(i).accepts().test(reply.items().get(i))));
    List<ServerReply> items =
        elements.stream().flatMap(element -> element.examples().stream().limit(1)).toList();
    return items.size() == elements.size() ? array.like(new ServerReply('*', null, items)) : array;
  }
}
