package dev.rediscover.prediction;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.question.HuntLoader;
import dev.rediscover.lessons.question.HuntPack;
import dev.rediscover.lessons.question.Prediction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Exercise("4.21")
class ReplicationPredictionsTest {
  /// Runs a check of this class on the compiled reference. An answer that was computed before
  /// exercise 4.8 existed calls code that is now part of it, and must still pass. A handout
  /// may lack the reference, and the check then runs on the learner's code.
  private static void onReference(String check) {
    Class<?> tests = ReplicationPredictionsTest.class;
    Map<String, byte[]> reference = HuntPack.ofModule(3).map(HuntPack::right).orElse(Map.of());
    try {
      var loader = new HuntLoader(reference, tests.getClassLoader());
      Method method = loader.loadClass(tests.getName()).getDeclaredMethod(check);
      method.setAccessible(true);
      method.invoke(null);
    } catch (InvocationTargetException e) {
      throw Unchecked.rethrown(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void goingOn_isWhatTheNodeAllows() {
    onReference("checkGoingOn");
  }

  static void checkGoingOn() {
    Prediction.of("4.21", ReplicationPredictions.goingOn())
        .inTheForm("five answers, each yes or no, such as yes yes no no yes", "((yes|no) ?){5}")
        .lookAgainAt(
            "a node remembers two replication IDs and the offset up to which the older"
                + " one is valid, and it can only send what its backlog holds")
        .is("eca99294fb3b0459");
  }

  @Test
  @Exercise("4.22")
  void waiting_countsWhoHasSaidSo() {
    onReference("checkWaiting");
  }

  static void checkWaiting() {
    Prediction.of("4.22", ReplicationPredictions.waiting())
        .inTheForm("five numbers, such as 2 2 1 0 1", "(\\d ){4}\\d")
        .lookAgainAt(
            "WAIT counts online replicas by their acknowledged offset, and REPLCONF ACK"
                + " is not the only message that reports an offset")
        .is("50bf4c593d78a0ae");
  }

  @Test
  @Exercise("4.23")
  void stream_hasWhatHappened() {
    Prediction.of("4.23", ReplicationPredictions.stream())
        .inTheForm("command names, such as SET SET DEL", "[a-z ]+")
        .lookAgainAt(
            "a primary replicates each command's effect in a deterministic form; a"
                + " command without an effect is not sent, but an expiration is")
        .is("da5f89286660321f");
  }
}
