package dev.rediscover.lessons.inspection;

import java.util.Map;
import java.util.Set;

/// What a submission may use of the JDK.
///
/// A list of what is allowed, not of what is forbidden: everything that a solution of a data structure, a
/// protocol or a state machine can want, and what our own solution of the module uses.
///
/// Names are as in class files: `java/util/List`.
final class Rules {
  private static final Set<String> PACKAGES =
      Set.of(
          "java/lang",
          "java/lang/annotation",
          "java/lang/runtime",
          "java/math",
          "java/nio",
          "java/nio/charset",
          "java/text",
          "java/time",
          "java/time/chrono",
          "java/time/format",
          "java/time/temporal",
          "java/time/zone",
          "java/util",
          "java/util/concurrent",
          "java/util/concurrent/atomic",
          "java/util/concurrent/locks",
          "java/util/function",
          "java/util/random",
          "java/util/regex",
          "java/util/stream",
          "java/util/zip",
          "org/apache/ratis/protocol/exceptions");

  /// Packages of which some solutions need everything, and the others nothing.
  private static final Set<String> WITH_THE_REFERENCE =
      Set.of("java/net", "java/nio/channels", "java/nio/file", "java/nio/file/attribute");

  private static final Set<String> CLASSES =
      Set.of(
          "dev/rediscover/lessons/inspection/Substitutes",
          "java/lang/invoke/LambdaMetafactory",
          "java/lang/invoke/MethodHandles",
          "java/lang/invoke/MethodHandles$Lookup",
          "java/lang/invoke/StringConcatFactory",
          "java/lang/invoke/VarHandle",
          "java/lang/ref/Reference",
          "java/lang/ref/ReferenceQueue",
          "java/lang/ref/SoftReference",
          "java/lang/ref/WeakReference",
          "java/lang/reflect/Array",
          "java/security/GeneralSecurityException",
          "java/security/MessageDigest",
          "java/security/NoSuchAlgorithmException",
          "java/security/SecureRandom",
          "java/util/logging/ConsoleHandler",
          "java/util/logging/Formatter",
          "java/util/logging/Handler",
          "java/util/logging/Level",
          "java/util/logging/LogRecord",
          "java/util/logging/Logger",
          "java/util/logging/SimpleFormatter",
          "org/slf4j/Logger",
          "org/slf4j/LoggerFactory");

  /// Part of an allowed package, but with a way to other people's classes, threads and processes.
  private static final Set<String> NOT_THESE =
      Set.of(
          "java/lang/ClassLoader",
          "java/lang/Module",
          "java/lang/ModuleLayer",
          "java/lang/Process",
          "java/lang/ProcessBuilder",
          "java/lang/ProcessHandle",
          "java/lang/SecurityManager",
          "java/lang/StackTraceElement",
          "java/lang/StackWalker",
          "java/lang/ThreadGroup",
          "java/net/Authenticator",
          "java/net/ContentHandlerFactory",
          "java/net/ProxySelector",
          "java/net/SocketImplFactory",
          "java/net/URLClassLoader",
          "java/net/URLStreamHandlerFactory",
          "java/util/ResourceBundle",
          "java/util/ServiceLoader",
          "java/util/zip/ZipFile",
          "org/apache/ratis/util/ExitUtils",
          "org/apache/ratis/util/JavaUtils",
          "org/apache/ratis/util/ReflectionUtils");

  /// Of these classes only these members.
  private static final Map<String, Set<String>> ONLY =
      Map.of(
          "java/lang/System",
          Set.of(
              "arraycopy",
              "currentTimeMillis",
              "err",
              "gc",
              "getLogger",
              "identityHashCode",
              "in",
              "lineSeparator",
              "nanoTime",
              "out"),
          "java/lang/Runtime",
          Set.of(
              "availableProcessors", "freeMemory", "gc", "getRuntime", "maxMemory", "totalMemory"),
          "java/lang/Class",
          Set.of(
              "cast",
              "desiredAssertionStatus",
              "equals",
              "getCanonicalName",
              "getEnumConstants",
              "getName",
              "getPackageName",
              "getSimpleName",
              "getTypeName",
              "hashCode",
              "isArray",
              "isAssignableFrom",
              "isInstance",
              "toString"),
          "java/lang/invoke/MethodHandles",
          Set.of(
              "arrayElementVarHandle",
              "byteArrayViewVarHandle",
              "byteBufferViewVarHandle",
              "lookup"),
          "java/lang/invoke/MethodHandles$Lookup",
          Set.of("findStaticVarHandle", "findVarHandle", "lookupClass"));

  /// Of any class none of these members: they change what all threads see, or read the stack as a text.
  private static final Set<String> NEVER =
      Set.of(
          "addHandler(Ljava/util/logging/Handler;)V",
          "enumerate([Ljava/lang/Thread;)I",
          "getAllStackTraces()Ljava/util/Map;",
          "getHandlers()[Ljava/util/logging/Handler;",
          "printStackTrace(Ljava/io/PrintStream;)V",
          "printStackTrace(Ljava/io/PrintWriter;)V",
          "setDefaultUncaughtExceptionHandler(Ljava/lang/Thread$UncaughtExceptionHandler;)V",
          "setDefault(Ljava/util/Locale;)V",
          "setDefault(Ljava/util/Locale$Category;Ljava/util/Locale;)V",
          "setDefault(Ljava/util/TimeZone;)V");

  /// A formatter prints the stack trace of a log record, so a submission must never hold one. It
  /// could create one with these constructors, or receive one in a subclass of the logger.
  private static final Set<String> NOT_CONSTRUCTED =
      Set.of("java/util/logging/LogRecord", "java/util/logging/Logger");

  /// These open a file by its name.
  private static final Set<String> OPENERS =
      Set.of("java/io/PrintStream", "java/io/PrintWriter", "java/util/Formatter");

  private final ReferenceProfile reference;

  Rules(ReferenceProfile reference) {
    this.reference = reference;
  }

  /// True if a class of the JDK or of a library may be named.
  boolean allows(String type) {
    if (reference.usesClass(type)) {
      return true;
    }
    int slash = type.lastIndexOf('/');
    String home = slash < 0 ? "" : type.substring(0, slash);
    String outermost = type.contains("$") ? type.substring(0, type.indexOf('$')) : type;
    if (NOT_THESE.contains(outermost)) {
      return false;
    }
    return PACKAGES.contains(home)
        || CLASSES.contains(type)
        || home.equals("java/io") && allowsStream(outermost)
        || (WITH_THE_REFERENCE.contains(home) || !home.startsWith("java"))
            && reference.usesPackage(home);
  }

  /// Streams in memory are for everybody, files only where our solution has some.
  private boolean allowsStream(String type) {
    if (type.matches("java/io/(Object.*|FileDescriptor|Console|Externalizable)")) {
      return false;
    }
    return !type.matches("java/io/(File|RandomAccess).*") || reference.usesPackage("java/nio/file");
  }

  /// True if this member of an allowed class may be used.
  ///
  /// @param descriptor the member's type, as in class files
  boolean allows(String owner, String name, String descriptor) {
    if (name.equals("<init>") && NOT_CONSTRUCTED.contains(owner)) {
      return false;
    }
    Set<String> only = ONLY.get(owner);
    boolean opens =
        OPENERS.contains(owner)
            && name.equals("<init>")
            && descriptor.startsWith("(Ljava/lang/String;");
    // Dice that a test handed over would fall as the submission likes.
    return (only == null ? !name.equals("setSeed") : only.contains(name))
        && (!opens || reference.usesPackage("java/nio/file"));
  }

  /// True if nobody may use such a member, whatever class has it.
  boolean forbids(String name, String descriptor) {
    return NEVER.contains(name + descriptor);
  }
}
