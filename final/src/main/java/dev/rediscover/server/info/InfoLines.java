package dev.rediscover.server.info;

/// The text of INFO while it is written: `name:value` and a line end, again and again.
///
/// Thread: engine.
public final class InfoLines {
  private static final String UNITS = "KMGTP";

  private final StringBuilder text = new StringBuilder(1 << 13);

  /// Begins a section.
  void title(String title) {
    text.append(text.isEmpty() ? "" : "\r\n").append("# ").append(title).append("\r\n");
  }

  public InfoLines line(String name, Object value) {
    text.append(name).append(':').append(value).append("\r\n");
    return this;
  }

  public InfoLines line(String name, long value) {
    text.append(name).append(':').append(value).append("\r\n");
    return this;
  }

  /// Fields of one value that this server never has another one of.
  public InfoLines lines(Object value, String... names) {
    for (String name : names) {
      line(name, value);
    }
    return this;
  }

  /// A number of bytes, and `name_human` behind it: `used_memory:1064360`, `used_memory_human:1.02M`.
  public InfoLines bytes(String name, long bytes) {
    return line(name, bytes).line(name + "_human", human(bytes));
  }

  /// With two digits behind the point.
  public InfoLines real(String name, double value) {
    return line(name, fixed(value, 2));
  }

  public InfoLines excess(String name, MemoryFigures.Excess excess) {
    return real(name + "_ratio", excess.ratio()).line(name + "_bytes", excess.bytes());
  }

  /// Lines that are written already.
  public InfoLines raw(String lines) {
    text.append(lines);
    return this;
  }

  public static String human(long bytes) {
    if (bytes < 1 << 10) {
      return bytes + "B";
    }
    double value = bytes;
    int unit = -1;
    while (value >= 1024 && unit < UNITS.length() - 1) {
      value /= 1024;
      unit++;
    }
    return fixed(value, 2) + UNITS.charAt(unit);
  }

  /// Formats a number of up to 2^62 with 1 to 15 decimals, rounding half up. Every client
  /// waits during INFO, and both `String.format` and `BigDecimal` take milliseconds on first use.
  public static String fixed(double value, int digits) {
    double size = Math.abs(value);
    if (Double.isNaN(size) || size > 0x1p62) {
      throw new IllegalArgumentException("out of range for INFO: " + value);
    }
    long scale = (long) Math.pow(10, digits);
    long whole = (long) size;
    double fraction = size - (double) whole;
    long units = (long) (fraction * (double) scale);
    // A separately rounded product could turn a value just below a tie into one.
    if (Math.fma(fraction, (double) scale, -0.5 - (double) units) >= 0) {
      units++;
    }
    String sign = value < 0 && (whole > 0 || units > 0) ? "-" : "";
    return sign + (whole + units / scale) + "." + Long.toString(scale + units % scale).substring(1);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
