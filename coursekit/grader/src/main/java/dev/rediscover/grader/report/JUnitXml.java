package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.StringWriter;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// JUnit's XML, which every continuous integration server reads: a suite for each exercise.
final class JUnitXml {
  private JUnitXml() {}

  static String of(Grades grades) {
    var text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuites");
      xml.writeAttribute("name", clean(grades.submission()));
      for (WeekGrade week : grades.weeks()) {
        for (ExerciseGrade exercise : week.exercises()) {
          // A CI server would take an empty suite for a success.
          var error =
              new TestResult("Grader#notGraded", Verdict.CRASHED, "", exercise.message(), 0);
          suite(xml, exercise, week.isUngraded() ? List.of(error) : exercise.results());
        }
      }
      xml.writeEndElement();
      xml.writeEndDocument();
      return text + "\n";
    } catch (XMLStreamException e) {
      throw new IllegalStateException("can't write XML into a text", e);
    }
  }

  private static void suite(XMLStreamWriter xml, ExerciseGrade exercise, List<TestResult> results)
      throws XMLStreamException {
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", "exercise " + exercise.exercise());
    xml.writeAttribute("tests", String.valueOf(results.size()));
    long wrong = results.stream().filter(test -> test.verdict() == Verdict.WRONG).count();
    long skipped = results.stream().filter(test -> test.verdict() == Verdict.SKIPPED).count();
    long errors = results.size() - exercise.passed() - wrong - skipped;
    xml.writeAttribute("failures", String.valueOf(wrong));
    xml.writeAttribute("errors", String.valueOf(errors));
    xml.writeAttribute("skipped", String.valueOf(skipped));
    for (TestResult test : results) {
      testCase(xml, test);
    }
    xml.writeEndElement();
  }

  private static void testCase(XMLStreamWriter xml, TestResult test) throws XMLStreamException {
    int hash = test.test().indexOf('#');
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", test.test().substring(0, hash));
    xml.writeAttribute("name", test.test().substring(hash + 1));
    if (test.verdict() != Verdict.PASSED) {
      xml.writeStartElement(
          switch (test.verdict()) {
            case WRONG -> "failure";
            case SKIPPED -> "skipped";
            default -> "error";
          });
      xml.writeAttribute("message", clean(test.message().lines().findFirst().orElse("")));
      if (test.verdict() != Verdict.SKIPPED) {
        xml.writeAttribute("type", test.verdict().name());
        xml.writeCharacters(clean(test.message()));
      }
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  /// XML has no way to write most control characters, and spreadsheets can't read them.
  static String clean(String text) {
    return text.replaceAll("[^\\t\\n\\r\\u0020-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]", "�");
  }
}
