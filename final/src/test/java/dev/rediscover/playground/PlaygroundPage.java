package dev.rediscover.playground;

import dev.rediscover.acl.Visitors;
import dev.rediscover.web.Access;
import dev.rediscover.web.AdminPort;
import dev.rediscover.web.Routes;
import java.io.IOException;

/// Serves the playground's own HTTP routes without starting any node.
public final class PlaygroundPage {
  private PlaygroundPage() {}

  public static AdminPort listen(int port) throws IOException {
    Playground playground = new ClusterPlayground(PlaygroundOptions.parse("--cluster"));
    Routes routes = new Routes();
    Buttons.addTo(routes, new Controls(playground));
    Access access = new Access();
    access.visitors(Visitors.withPassword(""));
    return AdminPort.onLoopback(port, routes, access, playground.watch());
  }
}
