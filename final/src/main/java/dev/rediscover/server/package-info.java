/// The outermost package of the server: its sockets, its event loop, and the wiring of all its parts.
///
/// Most state machines are in packages below and know no socket. Here each of them gets one, and the disk,
/// the clock and the engine. The table lists the main classes only; begin with the first of a row:
///
/// | subject | classes |
/// |---|---|
/// | the process | [Main], [CommandLineFlags], [Signals], [PidFile], [Shutdown], [LastHandover] |
/// | the server | [Server], [ServerParts], [ServerTable], [Cron], [BeforeSleep], [InfoSections] |
/// | who connects | [ClientPorts], [Listeners], [SocketFile], [Encryption], [Doors], [ConnectionAcceptor], [Transport] |
/// | settings that others follow | [EngineSettings], [CompactSettings], [LogWiring], [AdminWiring] |
/// | this node and its replicas | [Replicas], [ReplicaSockets], [ReplicaSnapshots], [FileSyncs], [FilePieces], [Failover] |
/// | this node and its primary | [Following], [Dialer], [PrimarySnapshot] |
/// | both | [Replication], [OwnStream], [StreamKeeper], [StreamPlace], [RoleRules] |
/// | a cluster | [ClusterBus], [BusSockets], [BusHandler], [ClusterEffects], [MapOnDisk], [NodesFile] |
/// | slots that move at once | [SlotMoves], [OutgoingSlots], [SlotLink], [IncomingSlots], [ComingSlots], [LeftKeys] |
/// | who has how many slots | [Rebalancing] |
/// | keys that move one by one | [Migrations], [TargetSockets] |
/// | Raft mode | [RaftMode], [RaftSession], [RaftDriver], [OpenLog], [RaftWatch] |
/// | many such groups | [RaftShards], [ShardRoutes], [ShardSettings] |
package dev.rediscover.server;
