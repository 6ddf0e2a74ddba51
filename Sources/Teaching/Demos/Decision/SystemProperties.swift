/// The documented properties of a real system, which `\decide` checks against requirements.
struct SystemProperties: Sendable {
  /// A setting that syncs each write before it is acknowledged.
  struct SyncSetting: Sendable {
    /// The setting's name in the real system's configuration.
    var name: String
    /// The statement that applies the setting to Loupe's engine; nil if that engine always syncs.
    var statement: String?
  }

  /// Empty if Loupe has no engine for the system.
  var family: String
  var name: String
  /// The topology that models the system, if the family's engine imitates another one.
  var topology: String?
  var keepsDataInMemory = false
  /// Whether the system partitions data across machines automatically.
  var scalesOut = true
  /// How users can shard data manually, if the system does not scale out.
  var manualSharding: String?
  /// Whether the system is designed for clusters, so that its restrictions bring no benefit on one
  /// machine.
  var needsCluster = false
  var needsLargeData = false
  /// Whether the system can filter and aggregate by fields that the data model did not anticipate.
  var hasAdHocQueries = true
  var hasLeader = true
  var servesReplicaReads = true
  /// Nil if the default configuration syncs.
  var syncSetting: SyncSetting?
  /// The setting that preserves acknowledged writes across a failover; nil if none guarantees that.
  var failoverSetting: String?
  /// How to avoid stale reads even during a failover; nil if no setting guarantees that.
  var freshReadSetting: String?
  /// How the measurement of Loupe's engine misrepresents the real system.
  var measurementNote: String?

  static let postgreSQL = SystemProperties(
    family: "sql", name: "PostgreSQL", scalesOut: false,
    manualSharding: "shard it with Citus or in the application",
    failoverSetting: "a synchronous standby",
    freshReadSetting: "read from the primary, promote only a synchronous standby, and fence "
      + "the old primary first")
  static let mongoDB = SystemProperties(
    family: "doc", name: "MongoDB", syncSetting: .init(name: "j: true"),
    failoverSetting: "w: \"majority\"",
    freshReadSetting: "write with w: \"majority\", and read single documents from the primary "
      + "with read concern \"linearizable\"")
  static let redis = SystemProperties(
    family: "kv", name: "Redis", keepsDataInMemory: true, hasAdHocQueries: false,
    syncSetting: .init(
      name: "appendonly yes, appendfsync always", statement: "CONFIG SET appendfsync always"))
  static let cassandra = SystemProperties(
    family: "cql", name: "Cassandra", needsCluster: true, hasAdHocQueries: false, hasLeader: false,
    syncSetting: .init(
      name: "commitlog_sync: batch",
      statement: "UPDATE system_views.settings SET value = 'batch' WHERE name = 'commitlog_sync'"),
    failoverSetting: "QUORUM writes",
    freshReadSetting: "read and write at QUORUM (linearizability also needs lightweight "
      + "transactions and SERIAL reads)")
  static let neo4j = SystemProperties(
    family: "cypher", name: "Neo4j", scalesOut: false, failoverSetting: "three primaries",
    freshReadSetting: "pass the writer's bookmark to the reader")
  static let elasticsearch = SystemProperties(
    family: "search", name: "Elasticsearch", failoverSetting: "a replica of each shard")
  static let kafka = SystemProperties(
    family: "stream", name: "Kafka", hasAdHocQueries: false, servesReplicaReads: false,
    syncSetting: .init(name: "replicas on separate power, or else flush.messages=1"),
    failoverSetting: "acks=all with min.insync.replicas=2",
    freshReadSetting: "produce with acks=all (a consumer can lag, but skips no record)",
    measurementNote: "Loupe syncs every stream record, but by default Kafka does not.")
  static let rabbitMQ = SystemProperties(
    family: "queue", name: "RabbitMQ", scalesOut: false, hasAdHocQueries: false,
    syncSetting: .init(name: "quorum queues with publisher confirms"),
    failoverSetting: "quorum queues", freshReadSetting: "consume from quorum queues",
    measurementNote: "Loupe syncs a classic queue before it confirms, but RabbitMQ 4 does not.")
  static let spanner = SystemProperties(
    family: "sql", name: "Spanner", topology: "spanner",
    failoverSetting: "its default replication to a majority",
    freshReadSetting: "use strong reads, which are the default",
    measurementNote: "sql spanner is Loupe's model of Spanner; its size includes three replicas.")
  static let couchDB = SystemProperties(
    family: "doc", name: "CouchDB", topology: "multileader",
    measurementNote: "doc multileader is Loupe's model of CouchDB; its size includes three nodes.")
  static let clickHouse = SystemProperties(
    family: "", name: "ClickHouse", needsLargeData: true,
    syncSetting: .init(name: "fsync_after_insert and fsync_part_directory"),
    failoverSetting: "insert_quorum",
    measurementNote: "Loupe has no ClickHouse engine to measure; see \\learn column-storage.")
}
