/// A connection's state ([Client]), its buffers and their limits. Features that build on this
/// package keep their per-client state in a [ClientSlot].
///
/// ```
///   socket ─▶ ClientHandler ─▶ CommandReader ─▶ CommandRunner ─▶ engine.Engine
///             the bytes of      commands of      one command          │
///             one read          these bytes      at a time            ▼
///                                                              RespWriter: all replies of the read
///                                                                     │
///   socket ◀─ OutputBuffer ◀─ Outbox.flush, before the loop ◀── OutputPage: the replies to all
///             one write       sleeps                            clients in this iteration
/// ```
///
/// ## Sending large values
///
/// On Linux, a stored string or hash value above 64 KiB is sent from the store, unless the
/// connection uses TLS or an I/O thread.
///
/// 1. The reply borrows the value's array ([LentValue]). The bytes count as the client's output
///    until they are sent.
/// 2. The array goes to the kernel in slices of 256 KiB, one per event-loop iteration, so other
///    clients are served in between ([ValueTransfer]).
/// 3. A reply that fits in one slice and is the client's only output is instead copied to the
///    [OutputPage] just before it is written, so it takes one system call ([OutputBuffer#flush]).
/// 4. If the value is changed or freed first, the unsent bytes are copied off the heap
///    (`CellLoans`).
package dev.rediscover.connection;
