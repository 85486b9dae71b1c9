package dev.rediscover.lessons.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonPageTest {
  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void read_pageSavedOnWindows_isUnchanged(Charset charset, boolean hasMark, @TempDir Path folder)
      throws IOException {
    String text = "# 1.1 Größe\n\nTime: about 120 minutes (optional)\n";
    byte[] bytes = ((hasMark ? "\uFEFF" : "") + text.replace("\n", "\r\n")).getBytes(charset);
    LessonPage page = LessonPage.read(Files.write(folder.resolve("page.md"), bytes));
    assertThat(page.text()).isEqualTo(text);
    assertThat(page.time()).contains(new LessonPage.Time(120, "optional"));
  }

  @Test
  void read_pageInLatin1_losesOnlyItsOtherLetters(@TempDir Path folder) throws IOException {
    String text = "# 1.1 Café\n\nTime: about 120 minutes (optional)\n";
    LessonPage page = LessonPage.read(Files.writeString(folder.resolve("a.md"), text, ISO_8859_1));
    assertThat(page.title()).isEqualTo("1.1 Caf\uFFFD");
    assertThat(page.time()).contains(new LessonPage.Time(120, "optional"));
  }
}
