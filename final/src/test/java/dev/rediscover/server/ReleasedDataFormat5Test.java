package dev.rediscover.server;

/// Files written by release 1.4.0 still open in full.
///
/// [ReleasedDataMaker] made the zip files in `src/test/resources/released/1.4.0` with that commit's
/// server. They hold the same data as those of format version 2, and each Raft folder also has a
/// `commit-mark`. Never regenerate them.
class ReleasedDataFormat5Test extends ReleasedDataFormat2Test {
  @Override
  Release release() {
    return Release.FORMAT_5;
  }
}
