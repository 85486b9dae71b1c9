package dev.rediscover.toy;

import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs test classes inside a test, without the course's own listeners.
public final class ToyLauncher {
  private ToyLauncher() {}

  public static void run(TestExecutionListener listener, Class<?>... toys) {
    var quiet = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
    var request =
        LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClasses(toys));
    LauncherFactory.create(quiet).execute(request.build(), listener);
  }
}
