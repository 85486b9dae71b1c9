package dev.rediscover.project.raft.host;

import module java.base;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.Rpc.*;
import dev.rediscover.project.raft.host.PeerMessage.*;
import dev.rediscover.project.raft.host.PeerMessage.Extension;
import org.jspecify.annotations.NullMarked;

/// The bytes of messages and saved state. A record is its fields in order: a number has 8 bytes,
/// and a string or list starts with its length. A message also starts with a letter for its type.
@NullMarked
final class WireFormat {
  /// Starts every message, so that a Redis client on the wrong port is disconnected at once.
  private static final byte MAGIC = (byte) 0xAF;

  private WireFormat() {}

  static void writeEnvelope(DataOutputStream out, Envelope envelope) throws IOException {
    out.writeByte(MAGIC);
    write(out, Members.nameOf(envelope.from()), envelope.address());
    switch (envelope.message()) {
      case Consensus(RequestVote m) ->
          write(out, 'V', m.term(), m.candidateId(), m.lastLogIndex(), m.lastLogTerm());
      case Consensus(RequestVoteReply m) -> write(out, 'v', m.term(), m.voteGranted());
      case Consensus(AppendEntries m) -> {
        write(out, 'A', m.term(), m.leaderId(), m.prevLogIndex(), m.prevLogTerm());
        write(out, m.entries(), m.leaderCommit());
      }
      case Consensus(AppendEntriesReply m) -> {
        write(out, 'a', m.term(), m.success(), m.matchIndex());
        write(out, m.rejectedIndex(), m.conflictIndex(), m.conflictTerm());
      }
      case Consensus(InstallSnapshot m) -> write(out, 'S', m.term(), m.leaderId(), m.snapshot());
      case Consensus(InstallSnapshotReply m) -> write(out, 's', m.term(), m.matchIndex());
      case Extension m -> write(out, 'X', m.text());
      case Forward m -> write(out, 'F', m.term(), m.request().toString());
      case Result m -> write(out, 'f', m.requestId(), m.value());
    }
  }

  static Envelope readEnvelope(DataInputStream in) throws IOException {
    if (in.readByte() != MAGIC) {
      throw new ProtocolException("not a message from a Raft host");
    }
    return new Envelope(Members.parseId(readString(in)), readString(in), readMessage(in));
  }

  private static PeerMessage readMessage(DataInputStream in) throws IOException {
    char type = in.readChar();
    if (type == 'X') {
      return new Extension(readString(in));
    }
    long first = in.readLong();
    return switch (type) {
      case 'V' -> new Consensus(new RequestVote(first, readInt(in), in.readLong(), in.readLong()));
      case 'v' -> new Consensus(new RequestVoteReply(first, in.readBoolean()));
      case 'A' ->
          new Consensus(
              new AppendEntries(
                  first,
                  readInt(in),
                  in.readLong(),
                  in.readLong(),
                  readEntries(in),
                  in.readLong()));
      case 'a' ->
          new Consensus(
              new AppendEntriesReply(
                  first,
                  in.readBoolean(),
                  in.readLong(),
                  in.readLong(),
                  in.readLong(),
                  in.readLong()));
      case 'S' -> new Consensus(new InstallSnapshot(first, readInt(in), readSnapshot(in)));
      case 's' -> new Consensus(new InstallSnapshotReply(first, in.readLong()));
      case 'F' -> new Forward(first, ClientRequest.parse(readString(in)));
      case 'f' -> new Result(first, readString(in));
      default -> throw new ProtocolException("unknown message type " + (int) type);
    };
  }

  static void write(DataOutputStream out, Object... fields) throws IOException {
    for (Object field : fields) {
      switch (field) {
        case Character type -> out.writeChar(type);
        case Boolean flag -> out.writeBoolean(flag);
        case Number number -> out.writeLong(number.longValue());
        case String text -> {
          byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
          out.writeLong(bytes.length);
          out.write(bytes);
        }
        case List<?> list -> {
          out.writeLong(list.size());
          write(out, list.toArray());
        }
        case LogEntry(long term, String command) -> write(out, term, command);
        case LogSnapshot(long index, long term, String data) -> write(out, index, term, data);
        default -> throw new IllegalArgumentException("cannot encode a " + field.getClass());
      }
    }
  }

  static int readInt(DataInputStream in) throws IOException {
    return Math.toIntExact(in.readLong());
  }

  static List<LogEntry> readEntries(DataInputStream in) throws IOException {
    var entries = new ArrayList<LogEntry>();
    for (int count = readInt(in); count > 0; count--) {
      entries.add(new LogEntry(in.readLong(), readString(in)));
    }
    return entries;
  }

  static LogSnapshot readSnapshot(DataInputStream in) throws IOException {
    return new LogSnapshot(in.readLong(), in.readLong(), readString(in));
  }

  private static String readString(DataInputStream in) throws IOException {
    int length = readInt(in);
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("the input ends inside a string");
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
