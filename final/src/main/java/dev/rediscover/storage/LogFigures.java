package dev.rediscover.storage;

/// What INFO tells of the append only file.
///
/// @param isKept whether there is one, or one begins
/// @param isRewriting whether it's being made short
/// @param isScheduled whether that is to begin as soon as possible
/// @param lastRewriteSeconds how long the last rewrite took; -1 if there was none
/// @param lastRewriteBytes the most memory that the last rewrite took at a time
/// @param rewriteSeconds how long the one that is under way has taken; -1 if there is none
/// @param rewriteFailed whether the last one failed
/// @param rewrites since the start
/// @param failures of rewrites in a row
/// @param rewrittenKeys that the one under way has written
/// @param rewrittenKeysInAll that it has to write, about
/// @param refusesWrites whether the disk takes no writes at the moment
/// @param bytes of all its files
/// @param rewrittenBytes what they were after the last rewrite, or at the start
/// @param bufferedBytes that are in no file yet
/// @param isSyncing whether the disk makes bytes safe at the moment
/// @param delays how often clients had to wait because the disk did not follow
public record LogFigures(
    boolean isKept,
    boolean isRewriting,
    boolean isScheduled,
    long lastRewriteSeconds,
    long lastRewriteBytes,
    long rewriteSeconds,
    boolean rewriteFailed,
    long rewrites,
    long failures,
    long rewrittenKeys,
    long rewrittenKeysInAll,
    boolean refusesWrites,
    long bytes,
    long rewrittenBytes,
    long bufferedBytes,
    boolean isSyncing,
    long delays) {}
