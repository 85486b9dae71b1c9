package dev.rediscover.scripting.lua;

import com.badlogic.gdx.utils.SharedLibraryLoader;
import dev.rediscover.resp.RespError;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import party.iroiro.luajava.lua51.Lua51;
import party.iroiro.luajava.lua51.Lua51Natives;

/// Loads Lua's native library from a private temporary directory.
///
/// Left alone, luajava unpacks it to a predictable path and trusts any file there that has the
/// right CRC-32, so another local user could replace it. This class unpacks it into a new directory
/// with a random name and mode 0700, loads it, and deletes it. After a failure the next call tries
/// again.
///
/// Thread: any.
@NullMarked
public final class LuaNativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(LuaNativeLibrary.class);
  private static final String NAME = "lua51";

  private static final String PREFIX = "rediscover-lua";

  private static boolean loaded;
  private static boolean warned;

  private LuaNativeLibrary() {}

  /// Loads the library unless it is loaded already, and prepares this thread to run it.
  ///
  /// @throws RespError if it cannot be loaded
  public static void require() {
    String error = tryLoad();
    if (error != null) {
      throw new RespError("ERR " + error);
    }
    NativeLocale.selectForThisThread();
  }

  /// Like [#require()], but returns false instead of throwing.
  public static boolean isAvailable() {
    return tryLoad() == null;
  }

  private static synchronized @Nullable String tryLoad() {
    if (loaded) {
      return null;
    }
    String temporary = System.getProperty("java.io.tmpdir");
    try {
      loadFrom(Files.createTempDirectory(Path.of(temporary).toAbsolutePath(), PREFIX + "-"));
      loaded = true;
      return null;
    } catch (IOException | LinkageError | RuntimeException failure) {
      String advice =
          NativeCalls.isSupported()
              ? "The directory must be writable and not mounted noexec; the JVM option"
                  + " -Djava.io.tmpdir selects another one."
              : "Scripting is supported on x86-64 and AArch64, but this processor is "
                  + System.getProperty("os.arch")
                  + ".";
      String error =
          String.format(
              Locale.ROOT,
              "Scripting is unavailable: cannot load the Lua library from the temporary directory"
                  + " %s (%s). %s",
              temporary,
              failure,
              advice);
      if (!warned) {
        warned = true;
        LOG.warn("{}", error);
      }
      return error;
    }
  }

  @SuppressWarnings("restricted") // The server runs with native access enabled.
  private static void loadFrom(Path directory) throws IOException {
    try {
      SharedLibraryLoader loader = new SharedLibraryLoader();
      String fileName = loader.mapLibraryName(NAME);
      byte[] library = read(fileName);
      Path file = Files.write(directory.resolve(fileName), library);
      if (!SharedLibraryLoader.isLoaded(NAME)) {
        System.load(installed(fileName, library).orElse(file).toString());
        SharedLibraryLoader.setLoaded(NAME);
      }
      bind(file);
    } finally {
      delete(directory.toFile());
    }
  }

  /// An identical copy on `java.library.path`, which works where temporary files are `noexec`.
  private static Optional<Path> installed(String fileName, byte[] library) throws IOException {
    for (String folder :
        System.getProperty("java.library.path", "").split(File.pathSeparator, -1)) {
      File copy = new File(folder, fileName);
      if (new File(folder).isAbsolute()
          && copy.canRead()
          && Arrays.equals(Files.readAllBytes(copy.toPath()), library)) {
        return Optional.of(copy.toPath());
      }
    }
    return Optional.empty();
  }

  private static byte[] read(String fileName) throws IOException {
    try (InputStream resource = Lua51.class.getResourceAsStream("/" + fileName)) {
      if (resource == null) {
        throw new IOException(fileName + " is not bundled for this platform");
      }
      return resource.readAllBytes();
    }
  }

  /// Does luajava's one-time initialization in its place, because it has no option for the path and
  /// would look for the file by the system properties `java.io.tmpdir` and `user.name`.
  @SuppressWarnings("unchecked") // The declared type of the field.
  private static void bind(Path file) throws IOException {
    try {
      Field field = Lua51Natives.class.getDeclaredField("loaded");
      Method initBindings = Lua51Natives.class.getDeclaredMethod("initBindings");
      field.setAccessible(true);
      initBindings.setAccessible(true);
      var path = (AtomicReference<@Nullable String>) field.get(null);
      synchronized (path) {
        if (path.get() == null && (int) initBindings.invoke(null) != 0) {
          throw new IOException("its JNI bindings cannot be initialized");
        }
        path.compareAndSet(null, file.toString());
      }
    } catch (ReflectiveOperationException changed) {
      throw new IOException("unsupported version of luajava", changed);
    }
  }

  /// Windows refuses to delete a loaded library, which then stays behind.
  private static void delete(File file) {
    File[] children = file.listFiles();
    if (children != null) {
      for (File child : children) {
        delete(child);
      }
    }
    if (!file.delete()) {
      LOG.debug("Cannot delete {}", file);
    }
  }
}
