package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.submission.Submission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// All students of a class, each matched with their submission.
///
/// @param students those on the roster in its order, and then the unlisted ones
/// @param header the header row of the roster; empty if there is no roster
/// @param pointsPossible the row of Canvas' export that has each assignment's maximum
/// @param warnings the rows and columns that were not used
@NullMarked
public record Roster(
    List<Student> students,
    List<String> header,
    List<String> pointsPossible,
    List<String> warnings) {
  /// A class that consists of the students who submitted.
  public static Roster of(List<Submission> submissions) {
    List<Student> students = submissions.stream().map(one -> Student.of(one, false)).toList();
    return new Roster(students, List.of(), List.of(), List.of());
  }

  /// Reads a roster and matches the submissions, first by ID and then by name.
  ///
  /// @throws IllegalArgumentException if the file is not a roster, or a match is ambiguous
  public static Roster read(Path file, List<Submission> submissions) {
    try {
      CsvTable table = CsvTable.read(file);
      var students = new ArrayList<Student>();
      var warnings = new ArrayList<>(UnreadColumns.warnInRoster(table));
      List<String> pointsPossible = List.of();
      List<Student> left = submissions.stream().map(one -> Student.of(one, true)).toList();
      for (CsvTable.Row row : table.rows()) {
        Student student = Student.of(row);
        if (row.all().stream().map(Names::key).anyMatch("pointspossible"::equals)) {
          pointsPossible = row.all();
        } else if (row.looksLikeSummary()
            && left.stream().noneMatch(one -> Names.isSameName(one.name(), row.label()))) {
          warnings.add(row.skipped(file));
        } else if (isNamed(student) && !isRepeated(student, students)) {
          students.add(student);
        }
      }
      if (students.isEmpty()) {
        throw new IllegalArgumentException("there are no students below the header row");
      }
      left = match(students, left, Roster::byId);
      left = match(students, left, Roster::byName);
      left.forEach(Roster::requireDecodedName);
      if (!left.isEmpty()) {
        warnings.addAll(garbledNames(file, table, students));
      }
      students.addAll(left);
      return new Roster(
          List.copyOf(students), table.header(), pointsPossible, List.copyOf(warnings));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  /// A code page without a name's letters leaves only question marks of it.
  private static boolean isNamed(Student student) {
    return !Names.key(student.name()).isEmpty() || student.name().contains("??");
  }

  /// The rows that may belong to an unmatched submission.
  private static List<String> garbledNames(Path file, CsvTable table, List<Student> students) {
    return table.rows().stream()
        .filter(row -> students.contains(Student.of(row)))
        .flatMap(row ->
            Names.encodingFault(Student.of(row).name()).stream()
                .map(fault -> file.getFileName() + ", line " + row.line() + ": " + fault))
        .toList();
  }

  private static boolean isRepeated(Student student, List<Student> earlier) {
    return !student.id().isEmpty()
        && earlier.stream().anyMatch(one -> one.fields().equals(student.fields()));
  }

  /// In an ASCII locale, Java replaces the other letters of a file name, so it matches no row.
  private static void requireDecodedName(Student submitter) {
    if (submitter.submissionName().indexOf('\uFFFD') >= 0) {
      throw Refusal.of(
          "the name of the submission %s cannot be decoded; set LC_ALL=C.UTF-8, or rename it",
          submitter.submissionName());
    }
  }

  /// Attaches submissions to the entries of `students`, and returns those that match no entry.
  private static List<Student> match(
      List<Student> students,
      List<Student> submitters,
      BiFunction<List<Student>, Student, List<Student>> candidates) {
    List<Student> before = List.copyOf(students);
    var left = new ArrayList<Student>();
    for (Student submitter : submitters) {
      List<Student> found = candidates.apply(before, submitter);
      if (found.isEmpty()) {
        left.add(submitter);
        continue;
      }
      if (found.size() > 1) {
        throw Refusal.of(
            "the submission %s matches %s; add its ID to the right row, or rename it",
            submitter.submissionName(), describe(found));
      }
      int index = before.indexOf(found.getFirst());
      Student entry = students.get(index);
      if (entry.submission().isPresent()) {
        throw Refusal.of(
            "the submissions %s and %s both match %s; add an ID to the row, or"
                + " remove one of them",
            entry.submissionName(), submitter.submissionName(), entry.name());
      }
      students.set(index, entry.with(submitter));
    }
    return left;
  }

  private static List<Student> byId(List<Student> students, Student submitter) {
    String id = submitter.id().isEmpty() ? submitter.submissionName() : submitter.id();
    List<Student> found =
        students.stream()
            .filter(entry -> entry.hasId(id) && !entry.conflicts(submitter, Column.CANVAS_ID))
            .toList();
    List<Student> named = byName(students, submitter);
    if (found.size() == 1 && found.getFirst().contradicts(submitter)) {
      if (named.isEmpty()) {
        requireDecodedName(submitter);
        Optional<String> fault = Names.encodingFault(found.getFirst().name());
        if (fault.isPresent()) {
          throw new IllegalArgumentException(fault.get());
        }
        throw Refusal.of(
            "the submission %s has the number of %s, but another name; if it is a group's,"
                + " replace it with a copy for each member, named after that member",
            submitter.submissionName(), describe(found));
      }
    } else if (named.isEmpty()
        || (found.size() == 1 && sharesPlatformId(found.getFirst(), submitter))) {
      return found;
    }
    // The roster's IDs may come from another system, and agree only by coincidence.
    return found.stream().filter(named::contains).toList();
  }

  private static boolean sharesPlatformId(Student entry, Student submitter) {
    return Column.IDS.stream().anyMatch(c -> Names.isSameId(entry.get(c), submitter.get(c)));
  }

  private static List<Student> byName(List<Student> students, Student submitter) {
    return students.stream()
        .filter(entry -> entry.submission().isEmpty())
        .filter(entry -> !entry.conflicts(submitter, Column.CANVAS_ID))
        .filter(entry -> Names.isSameName(entry.name(), submitter.name()))
        .toList();
  }

  static String describe(List<Student> students) {
    return students.stream().map(Student::describe).collect(Collectors.joining(" and "));
  }

  /// Whether the instructor provided a roster.
  public boolean isProvided() {
    return !header.isEmpty();
  }

  /// The students to whom a text may refer: a submission's name, an ID, or a student's name.
  public List<Student> find(String text) {
    return Stream.of(
            students.stream().filter(one -> one.submissionName().equals(text)),
            students.stream().filter(one -> hasEntryNamed(one.submission(), text)),
            students.stream().filter(one -> one.hasId(text)),
            students.stream().filter(one -> Names.isSameName(one.name(), text)))
        .map(Stream::toList)
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// Finds the students that a map in the grading file names.
  ///
  /// @param key the map's key in that file, for messages
  /// @param unknown receives each name that matches no student
  /// @throws IllegalArgumentException if a name is ambiguous
  public Map<Student, Double> resolve(
      String key, Map<String, Double> byName, Consumer<String> unknown) {
    var resolved = new HashMap<Student, Double>();
    byName.forEach((name, value) -> {
      List<Student> found = find(name);
      if (found.size() > 1) {
        throw Refusal.of("%s \"%s\" matches %s; use an ID", key, name, describe(found));
      }
      if (found.isEmpty()) {
        unknown.accept(name);
      } else {
        resolved.put(found.getFirst(), value);
      }
    });
    return resolved;
  }

  private static boolean hasEntryNamed(Optional<Submission> submission, String name) {
    return submission.filter(one -> one.entryNames().contains(name)).isPresent();
  }
}
