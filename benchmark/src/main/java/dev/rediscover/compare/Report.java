package dev.rediscover.compare;

import java.util.List;
import java.util.Map;

/// What a section found: Markdown for people, every figure for programs.
///
/// @param findings the paired measurements that `./compare report` can publish
record Report(
    String title,
    List<String> notes,
    Table table,
    Map<String, Object> figures,
    List<Finding> findings) {
  Report(String title, List<String> notes, Table table, Map<String, Object> figures) {
    this(title, notes, table, figures, List.of());
  }

  String markdown() {
    StringBuilder text = new StringBuilder("### ").append(title).append("\n\n");
    text.append(table.markdown()).append('\n');
    notes.forEach(note -> text.append("- ").append(note).append('\n'));
    return text.toString();
  }
}
