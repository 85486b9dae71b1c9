package dev.rediscover.tools.worker;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Loads the course's classes for one job: changed ones from memory, the others from the job's
/// folders, and everything that isn't the course's (JUnit, the JDK) from the worker.
///
/// The course's own classes are never taken from the worker's classpath, where the reference is.
final class JobLoader extends URLClassLoader {
  static {
    registerAsParallelCapable();
  }

  private final Map<String, byte[]> changed;
  private final String reloadedPackage;

  JobLoader(List<Path> classpath, Map<String, byte[]> changed, String reloadedPackage) {
    super(JavaCommand.urls(classpath), JobLoader.class.getClassLoader());
    this.changed = changed;
    this.reloadedPackage = reloadedPackage;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!isCourse(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = changed.get(name);
    return bytes == null ? super.findClass(name) : defineClass(name, bytes, 0, bytes.length);
  }

  /// The file of a class, for a bug hunt that loads it once more: of the course's the job's own.
  @Override
  public InputStream getResourceAsStream(String file) {
    String name = file.replace('/', '.').replaceFirst("\\.class$", "");
    if (!file.endsWith(".class") || !isCourse(name)) {
      return super.getResourceAsStream(file);
    }
    byte[] bytes = changed.get(name);
    if (bytes != null) {
      return new ByteArrayInputStream(bytes);
    }
    URL own = findResource(file);
    try {
      return own == null ? null : own.openStream();
    } catch (IOException e) {
      return null;
    }
  }

  private boolean isCourse(String name) {
    return name.startsWith(reloadedPackage + ".")
        && !name.startsWith("dev.rediscover.lessons.")
        && !name.startsWith("dev.rediscover.tools.")
        && !name.startsWith("dev.rediscover.simulator.")
        && !name.startsWith("dev.rediscover.history.")
        && !name.startsWith("dev.rediscover.grader.")
        && !name.startsWith("dev.rediscover.workshop.")
        && !isGivenRaftType(name);
  }

  /// The simulator uses these types too, but the project's own classes share their package.
  private boolean isGivenRaftType(String name) {
    return name.startsWith("dev.rediscover.project.raft.")
        && getParent().getResource(name.replace('.', '/') + ".class") != null;
  }
}
