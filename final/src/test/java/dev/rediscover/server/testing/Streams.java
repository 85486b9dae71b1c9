package dev.rediscover.server.testing;

import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// The receiving end of a gRPC stream, for tests that play a Raft member.
public final class Streams {
  private Streams() {}

  /// @param onEnd receives the failure, or null if the sender has completed the stream
  public static <T> StreamObserver<T> observer(Consumer<T> onMessage, Consumer<Throwable> onEnd) {
    return new StreamObserver<>() {
      @Override
      public void onNext(T message) {
        onMessage.accept(message);
      }

      @Override
      public void onError(Throwable failure) {
        onEnd.accept(failure);
      }

      @Override
      public void onCompleted() {
        onEnd.accept(null);
      }
    };
  }
}
