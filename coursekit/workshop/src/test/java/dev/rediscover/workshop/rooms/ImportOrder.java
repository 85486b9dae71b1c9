package dev.rediscover.workshop.rooms;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Layers in dependency order: each may import only earlier ones, and classes outside the list.
///
/// @param layers their names; `a.*` stands for all unlisted layers that start with `a.`
record ImportOrder(List<String> layers, Function<JavaClass, String> layerOf) {
  List<String> violations(JavaClass type) {
    String from = layerOf.apply(type);
    if (rank(from) < 0) {
      return List.of(from + " is missing from " + layers);
    }
    var found = new ArrayList<String>();
    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
      String to = layerOf.apply(dependency.getTargetClass().getBaseComponentType());
      if (!to.equals(from) && rank(to) >= rank(from)) {
        found.add(from + " must not import " + to + ": " + dependency.getDescription());
      }
    }
    return List.copyOf(found);
  }

  private int rank(String name) {
    return layers.indexOf(layers.contains(name) ? name : name.replaceFirst("\\..*", ".*"));
  }
}
