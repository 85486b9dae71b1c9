package dev.rediscover.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The objects that the page sends.
class JsonFieldsTest {
  @Test
  void flatObjects_areRead() {
    assertThat(JsonFields.of(" { \"slot\" : 12 , \"to\":\"ab\", \"none\": null } "))
        .isEqualTo(Map.of("slot", "12", "to", "ab"));
    assertThat(JsonFields.of("{}")).isEmpty();
    assertThat(JsonFields.of("{\"a\":\"\\u0041\"}")).isEqualTo(Map.of("a", "A"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{\"a\"}",
        "{\"a\":{}}",
        "{\"a\":1 \"b\":2}",
        "{a:1}",
        "{\"a\":true}",
        "{} {}"
      })
  void anythingElse_isRefused(String text) {
    assertThatThrownBy(() -> JsonFields.of(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
