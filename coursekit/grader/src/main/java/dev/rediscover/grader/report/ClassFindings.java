package dev.rediscover.grader.report;

import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.similarity.ReferenceSimilarity.Match;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// What a run found out about the class apart from the points.
///
/// @param uncounted the work of each student that may be missing from the grade
/// @param accepted the grades that the instructor has checked
/// @param copies the exercises that resemble the reference solution, by submission
/// @param leftOut the files that were not graded, each with the reason
/// @param warnings names in the instructor's files that match no student, and the reverse
/// @param excluded the tests that fail on the reference solution, each with its failure
/// @param sandbox what the sandbox blocked, or the empty string if no test ran
/// @param uncompared the submissions and files that the search for similar ones left out
@NullMarked
public record ClassFindings(
    Roster roster,
    Map<Student, List<Hold>> uncounted,
    Map<Student, Double> accepted,
    Map<String, List<Match>> copies,
    List<String> leftOut,
    List<String> warnings,
    List<String> excluded,
    Mistakes mistakes,
    String sandbox,
    List<Alike> alike,
    List<String> uncompared) {}
