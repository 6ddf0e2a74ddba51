/// The documented properties of a real system, which `\decide` checks against requirements.
struct SystemProperties: Sendable {
  /// A setting that syncs each write before it is acknowledged.
  struct SyncSetting: Sendable {
    /// The setting's name in the real system's configuration.
    var name: String
    /// The statement that applies the setting to Loupe's engine; nil if that engine always syncs.
    var statement: String?
  }

  var family: String
  var name: String
  var keepsDataInMemory = false
  /// Whether the system partitions data across machines automatically.
  var scalesOut = true
  /// How users can shard data manually, if the system does not scale out.
  var manualSharding: String?
  /// Whether the system is designed for clusters, so that its restrictions bring no benefit on one
  /// machine.
  var needsCluster = false
  /// Whether the system can filter and aggregate by fields that the data model did not anticipate.
  var hasAdHocQueries = true
  var hasLeader = true
  var servesReplicaReads = true
  /// Nil if the default configuration syncs.
  var syncSetting: SyncSetting?
  /// The setting that preserves acknowledged writes across a failover; nil if none guarantees that.
  var failoverSetting: String?
  /// How the measurement of Loupe's engine misrepresents the real system.
  var measurementNote: String?

  static let postgreSQL = SystemProperties(
    family: "sql", name: "PostgreSQL", scalesOut: false,
    manualSharding: "shard it with Citus or in the application",
    failoverSetting: "a synchronous standby")
  static let mongoDB = SystemProperties(
    family: "doc", name: "MongoDB", syncSetting: .init(name: "j: true"),
    failoverSetting: "w: \"majority\"")
  static let redis = SystemProperties(
    family: "kv", name: "Redis", keepsDataInMemory: true, hasAdHocQueries: false,
    syncSetting: .init(
      name: "appendonly yes, appendfsync always", statement: "CONFIG SET appendfsync always"))
  static let cassandra = SystemProperties(
    family: "cql", name: "Cassandra", needsCluster: true, hasAdHocQueries: false, hasLeader: false,
    syncSetting: .init(
      name: "commitlog_sync: batch",
      statement: "UPDATE system_views.settings SET value = 'batch' WHERE name = 'commitlog_sync'"),
    failoverSetting: "QUORUM writes")
  static let neo4j = SystemProperties(
    family: "cypher", name: "Neo4j", scalesOut: false, failoverSetting: "three primaries")
  static let elasticsearch = SystemProperties(
    family: "search", name: "Elasticsearch", failoverSetting: "a replica of each shard")
  static let kafka = SystemProperties(
    family: "stream", name: "Kafka", hasAdHocQueries: false, servesReplicaReads: false,
    syncSetting: .init(name: "replicas on separate power, or else flush.messages=1"),
    failoverSetting: "acks=all with min.insync.replicas=2",
    measurementNote: "Loupe syncs every stream record, but by default Kafka does not.")
  static let rabbitMQ = SystemProperties(
    family: "queue", name: "RabbitMQ", scalesOut: false, hasAdHocQueries: false,
    syncSetting: .init(name: "persistent messages with publisher confirms"),
    failoverSetting: "quorum queues")
}
