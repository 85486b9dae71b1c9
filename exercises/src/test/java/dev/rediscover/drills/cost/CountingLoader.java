package dev.rediscover.drills.cost;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;

/// Loads a test and the drills again, and applies [CountingTransform] to the drills.
final class CountingLoader extends ClassLoader {
  private final String test;

  CountingLoader(Class<?> test) {
    super(test.getClassLoader());
    this.test = test.getName();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("dev.rediscover.drills.")
        || name.startsWith(CountingLoader.class.getPackageName() + ".")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = name.startsWith(test) ? file.readAllBytes() : instrument(file.readAllBytes());
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] instrument(byte[] bytes) {
    ClassHierarchyResolver types = ClassHierarchyResolver.ofClassLoading(getParent());
    ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(types));
    return files.transformClass(
        files.parse(bytes),
        ClassTransform.transformingMethodBodies(CodeTransform.ofStateful(CountingTransform::new)));
  }
}
