// SPDX-License-Identifier: GPL-3.0-or-later
// This file alone, since it calls JPlag. Nothing else in the repository does.

import de.jplag.JPlag;
import de.jplag.JPlagComparison;
import de.jplag.Language;
import de.jplag.exceptions.SubmissionException;
import de.jplag.options.JPlagOptions;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/// Compares submissions with JPlag, and prints a line for each pair: how much is the same, from 0 to 1, and
/// the two names, with tabs between them.
///
/// A program of its own. The grader starts it, and reads what it prints.
public final class Similar {
  private Similar() {}

  /// @param args a folder with a folder for each submission, and one with the code that all were given
  public static void main(String[] args) throws Exception {
    var java =
        (Language)
            new Newer().loadClass("de.jplag.java.JavaLanguage").getConstructor().newInstance();
    var options =
        new JPlagOptions(java, Set.of(new File(args[0])), Set.of())
            .withBaseCodeSubmissionDirectory(new File(args[1]));
    try {
      for (JPlagComparison pair : JPlag.run(options).getAllComparisons()) {
        System.out.printf(
            Locale.ROOT,
            "%.4f\t%s\t%s%n",
            pair.similarity(),
            pair.firstSubmission().getName(),
            pair.secondSubmission().getName());
      }
    } catch (SubmissionException fewerThanTwo) {
      // Nobody resembles anybody.
    }
  }

  /// JPlag 5.1.0 asks the compiler for Java 21 with its previews, which only JDK 21 has. Here it asks for
  /// the Java of the JDK that runs it.
  private static final class Newer extends ClassLoader {
    private static final String PACKAGE = "de.jplag.java.";

    Newer() {
      super(JPlag.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(PACKAGE)) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        String release = "--release=" + Runtime.version().feature();
        // As many letters as before, so that the rest of the class file stays true.
        byte[] bytes =
            new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                .replace("--release=21", release)
                .getBytes(StandardCharsets.ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
