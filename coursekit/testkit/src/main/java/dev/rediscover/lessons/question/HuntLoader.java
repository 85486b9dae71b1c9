package dev.rediscover.lessons.question;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/// Loads a learner's test together with a solution that isn't the learner's: packed classes first, any
/// other class of the course as it is, but loaded once more, so that it sees the packed ones.
///
/// Assertions are on, whatever the JVM was started with.
public final class HuntLoader extends ClassLoader {
  private static final String COURSE = "dev.rediscover.";
  private static final String LESSONS = COURSE + "lessons.";

  private final Map<String, byte[]> packed;
  private final ClassLoader learners;

  /// @param learners who has the test's own class
  public HuntLoader(Map<String, byte[]> packed, ClassLoader learners) {
    super(learners);
    this.packed = packed;
    this.learners = learners;
    setDefaultAssertionStatus(true);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(COURSE) || name.startsWith(LESSONS)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = packed.containsKey(name) ? packed.get(name) : learners(name);
    return defineClass(name, bytes, 0, bytes.length);
  }

  private byte[] learners(String name) throws ClassNotFoundException {
    String file = name.replace('.', '/') + ".class";
    try (InputStream in = learners.getResourceAsStream(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
