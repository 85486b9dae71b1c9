package dev.rediscover.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// When clients should not be sent to a node.
class HealthTest {
  private static String trouble(String info, String cluster) {
    return Health.trouble(NodeReport.of(info, cluster, ""));
  }

  @Test
  void primary_thatServes_isReady() {
    assertThat(trouble("loading:0\r\nrole:master\r\n", "")).isNull();
    assertThat(trouble("loading:0\r\nrole:master\r\n", "cluster_state:ok\r\n")).isNull();
  }

  @Test
  void nodeThatLoads_endsOrIsCutOff_isNot() {
    assertThat(trouble("loading:1\r\nrole:master\r\n", "")).contains("loading");
    assertThat(trouble("loading:0\r\nrole:master\r\nshutdown_in_milliseconds:9\r\n", ""))
        .contains("shutting down");
    assertThat(trouble("loading:0\r\nrole:slave\r\nmaster_link_status:down\r\n", ""))
        .contains("without a link");
    assertThat(trouble("loading:0\r\nrole:slave\r\nmaster_link_status:up\r\n", "")).isNull();
    assertThat(trouble("loading:0\r\nrole:master\r\n", "cluster_state:fail\r\n"))
        .contains("cluster is down");
  }

  @Test
  void loadingError_isTheReason() {
    assertThat(trouble("loading:0\r\nloading_error:The disk is full\r\nrole:slave\r\n", ""))
        .isEqualTo("The disk is full");
  }
}
