package dev.rediscover.simulator.disk;

import dev.rediscover.simulator.PowerLoss;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// What one power loss leaves of a disk.
public record PowerCut(SplittableRandom random, PowerLoss loss) {
  public Map<String, Inode> apply(Map<String, Inode> durableNames, List<NameChange> pending) {
    Map<String, Inode> left = names(durableNames, pending);
    left.values().stream().distinct().forEach(file -> file.becomes(content(file)));
    return left;
  }

  private Map<String, Inode> names(Map<String, Inode> durableNames, List<NameChange> pending) {
    Map<String, Inode> left = new TreeMap<>(durableNames);
    int kept = random.nextInt(pending.size() + 1);
    for (int i = 0; i < pending.size(); i++) {
      if (loss.reordersNames() ? random.nextBoolean() : i < kept) {
        pending.get(i).applyTo(left);
      }
    }
    return left;
  }

  private Bytes content(Inode file) {
    Bytes content = file.durable().twin();
    List<FileChange> pending = file.pending();
    int kept = random.nextInt(pending.size() + 1);
    for (int i = 0; i < pending.size(); i++) {
      FileChange change = pending.get(i);
      boolean isKept = loss.reordersWrites() ? random.nextBoolean() : i < kept;
      boolean isTorn = loss.tears() && (loss.reordersWrites() ? !isKept : i == kept);
      if (isKept) {
        change.applyTo(content);
      } else if (isTorn) {
        change.applyTo(content, random.nextInt(change.states()));
      }
    }
    return content;
  }
}
