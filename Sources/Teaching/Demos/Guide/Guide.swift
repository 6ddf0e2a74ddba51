/// The course material of `\guide`. Each entry links to the lesson, view or demo that shows it.
package struct Guide {
  /// The lesson, view or demo that demonstrates an entry.
  package enum GuideLink: Equatable {
    /// A lesson, by name.
    case lesson(String)
    /// A view, qualified by its family, such as `kv.wal`.
    case view(String)
    case demonstration(String)
    /// The simulated cluster of a family's real system.
    case cluster(String, settings: [String] = [])

    /// The command that opens the lesson, view or demo.
    package var text: String {
      switch self {
      case .lesson(let name): "\\learn \(name)"
      case .view(let name): "\\view \(name)"
      case .demonstration(let name): "\\demo \(name)"
      case .cluster(let family, let settings):
        (["\\topology", family, "cluster"] + settings).joined(separator: " ")
      }
    }
  }

  package struct Cell {
    package var text: String
    package var link: GuideLink?

    init(_ text: String, _ link: GuideLink? = nil) {
      self.text = text
      self.link = link
    }
  }

  /// A use case, the family that fits it best, and the reason.
  package struct UseCase {
    package var need: String
    package var family: String
    /// The arguments for which `\decide` recommends the same family.
    package var decision: [String]
    package var reason: Cell
  }

  /// A real system, described by the aspects that `\guide systems` compares.
  package struct System {
    package var family: String
    package var name: String
    /// The real system's behavior in a network partition, and the settings that control it.
    package var partitionBehavior: String
    /// One cell per entry of ``Guide/aspects``, in the same order.
    package var cells: [Cell]
  }

  package static let aspects = ["data", "replication", "consistency", "scaling", "queries"]

  package static let uses = [
    UseCase(
      need: "money, orders", family: "sql", decision: ["orders"],
      reason: Cell("ACID transactions", .lesson("orders-and-transfers"))),
    UseCase(
      need: "varied records", family: "sql", decision: ["catalog"],
      reason: Cell("jsonb with indexes", .lesson("interview-questions"))),
    UseCase(
      need: "documents at scale", family: "doc", decision: ["catalog", "machines=many"],
      reason: Cell("built-in sharding", .lesson("one-seat-two-machines"))),
    UseCase(
      need: "counters, ranks", family: "kv", decision: ["counters"],
      reason: Cell("in-memory data", .lesson("leaderboard"))),
    UseCase(
      need: "readings at scale", family: "cql", decision: ["readings", "machines=many"],
      reason: Cell("append-only writes", .lesson("sensor-readings"))),
    UseCase(
      need: "multi-hop queries", family: "cypher", decision: ["friends"],
      reason: Cell("fast traversals", .lesson("friends-of-friends"))),
    UseCase(
      need: "full-text search", family: "search", decision: ["texts"],
      reason: Cell("an inverted index", .lesson("product-search"))),
    UseCase(
      need: "events to replay", family: "stream", decision: ["events"],
      reason: Cell("a replayable log", .lesson("events-and-groups"))),
    UseCase(
      need: "background jobs", family: "queue", decision: ["jobs"],
      reason: Cell("acks and redelivery", .lesson("task-queue"))),
    UseCase(
      need: "caches, sessions", family: "kv", decision: ["sessions"],
      reason: Cell("keys that expire", .lesson("cache-with-a-bound"))),
  ]

  package static let systems = [
    System(
      family: "sql", name: "PostgreSQL",
      partitionBehavior:
        "By default, the primary keeps accepting writes and standbys serve stale reads, so "
        + "promoting a standby can lose commits. With synchronous_standby_names, a commit waits "
        + "until the required standbys are reachable.",
      cells: [
        Cell("tables", .lesson("tables-and-constraints")),
        Cell("async", .lesson("split-brain")),
        Cell("ACID", .lesson("isolation-levels")),
        Cell("replicas", .cluster("sql")),
        Cell("SQL, joins", .lesson("joins-and-groups")),
      ]),
    System(
      family: "doc", name: "MongoDB",
      partitionBehavior:
        "Only the side with a majority of the voting members can elect a primary. Writes "
        + "acknowledged with w: \"majority\" survive a failover, but writes with w: 1 can be "
        + "rolled back. Reads can be stale on a secondary, and on a primary that has been "
        + "replaced, unless they use read concern \"linearizable\" on the primary.",
      cells: [
        Cell("documents", .lesson("documents")),
        Cell("majority", .cluster("doc")),
        Cell("tunable", .lesson("write-concern")),
        Cell("shards", .cluster("doc", settings: ["shards=2"])),
        Cell("pipelines", .lesson("documents")),
      ]),
    System(
      family: "kv", name: "Redis",
      partitionBehavior:
        "Replication is asynchronous, so a failover can lose acknowledged writes, even with "
        + "WAIT. In Redis Cluster, a primary on the minority side accepts writes until cluster-"
        + "node-timeout expires.",
      cells: [
        Cell("structures", .lesson("strings-and-ttl")),
        Cell("async", .cluster("kv")),
        Cell("atomic command", .lesson("watch-and-exec")),
        Cell("hash slots", .lesson("redis-cluster")),
        Cell("by key", .view("kv.keyspace")),
      ]),
    System(
      family: "cql", name: "Cassandra",
      partitionBehavior:
        "The consistency level of each request decides. At ONE, any side with a replica "
        + "serves the request, and reads can be stale. At QUORUM, only a side with a majority "
        + "of the key's replicas does.",
      cells: [
        Cell("wide rows", .lesson("sensor-readings")),
        Cell("leaderless", .cluster("cql")),
        Cell("tunable", .lesson("quorums")),
        Cell("token ring", .lesson("the-ring")),
        Cell("by partition", .view("cql.partition")),
      ]),
    System(
      family: "cypher", name: "Neo4j",
      partitionBehavior:
        "A clustered database accepts writes only on the side with a majority of its "
        + "primaries. Reads from other servers can be stale. A bookmark guarantees that a "
        + "client reads its own writes.",
      cells: [
        Cell("graph", .lesson("friends-of-friends")),
        Cell("majority", .cluster("cypher")),
        Cell("ACID", .view("cypher.wal")),
        Cell("replicas", .cluster("cypher")),
        Cell("paths", .lesson("friends-of-friends")),
      ]),
    System(
      family: "search", name: "Elasticsearch",
      partitionBehavior:
        "Only the side with a majority of the master-eligible nodes can elect a master. With "
        + "the default cluster.no_master_block, the other side rejects writes but serves "
        + "searches, which can be stale.",
      cells: [
        Cell("inverted index", .lesson("product-search")),
        Cell("in-sync set", .cluster("search")),
        Cell("near real time", .lesson("search-segments")),
        Cell("shards", .cluster("search")),
        Cell("full text", .lesson("product-search")),
      ]),
    System(
      family: "stream", name: "Kafka",
      partitionBehavior:
        "With acks=all, a write fails if fewer than min.insync.replicas replicas are in sync. "
        + "With acks=1, or with unclean leader election enabled, a failover can lose "
        + "acknowledged writes.",
      cells: [
        Cell("logs", .lesson("events-and-groups")),
        Cell("in-sync set", .lesson("kafka-acks")),
        Cell("per partition", .lesson("events-and-groups")),
        Cell("partitions", .cluster("stream")),
        Cell("by offset", .lesson("events-and-groups")),
      ]),
    System(
      family: "queue", name: "RabbitMQ",
      partitionBehavior:
        "A quorum queue works only on the side with a majority of its replicas, and keeps the "
        + "messages that it confirmed to publishers. A classic queue is not replicated (since "
        + "RabbitMQ 4.0), so it is available only on the side with its node.",
      cells: [
        Cell("queues", .lesson("task-queue")),
        Cell("majority", .lesson("quorum-queues")),
        Cell("per queue", .lesson("task-queue")),
        Cell("more queues", .cluster("queue")),
        Cell("next message", .lesson("task-queue")),
      ]),
  ]

  /// A concept or a design, with the lesson or demo that covers it.
  package struct Idea {
    package var name: String
    package var summary: String
    package var link: GuideLink

    init(_ name: String, _ summary: String, _ link: GuideLink) {
      (self.name, self.summary, self.link) = (name, summary, link)
    }
  }

  /// The concepts, ordered from one machine to clusters to combinations of databases.
  package static let ideas = [
    Idea("ACID", "atomic, consistent, isolated, durable", .lesson("orders-and-transfers")),
    Idea("isolation levels", "what concurrent transactions see", .lesson("isolation-levels")),
    Idea("write-ahead log", "log a change before applying it", .lesson("inside-the-log")),
    Idea("LSM tree", "append-only writes", .lesson("inside-the-lsm-tree")),
    Idea("B+tree", "any row in a few page reads", .lesson("inside-the-btree")),
    Idea("replication", "what a failover can lose", .lesson("a-leader-dies")),
    Idea("Raft", "a majority agrees on a log", .lesson("an-election")),
    Idea("Paxos", "consensus on a single value", .lesson("paxos")),
    Idea("gossip", "nodes exchange state with peers", .lesson("gossip")),
    Idea("CAP", "consistency or availability", .lesson("nobody-leads")),
    Idea("BASE", "eventual consistency", .lesson("conflicts")),
    Idea("multi-leader", "every site accepts writes", .lesson("multi-leader")),
    Idea("quorums", "R + W > N", .lesson("quorums")),
    Idea("TrueTime", "wait out clock uncertainty", .lesson("clocks")),
    Idea("DynamoDB", "a managed key-value store", .lesson("dynamodb")),
    Idea("Spanner", "serializable SQL across shards", .lesson("spanner")),
    Idea("shard keys", "keep related rows together", .lesson("one-seat-two-machines")),
    Idea("consistent hashing", "a new node moves few keys", .lesson("the-ring")),
    Idea("hot shards", "one key overloads its shard", .lesson("a-shard-is-split")),
    Idea("two-phase commit", "atomic commit across shards", .demonstration("2pc")),
    Idea("sagas", "compensate instead of locking", .lesson("sagas")),
    Idea("fencing tokens", "reject an expired lease", .lesson("fencing-tokens")),
    Idea("connection pools", "share a few connections", .lesson("connection-pools")),
    Idea("caches", "fast, but sometimes stale", .lesson("a-cache-in-front")),
    Idea("TTL and eviction", "how entries leave a cache", .demonstration("cache")),
    Idea("change capture", "stream a table's changes (CDC)", .lesson("changes-that-travel")),
    Idea("log or trigger", "two ways to capture changes", .demonstration("capture")),
    Idea("dual writes", "why you need an outbox", .lesson("two-writes")),
    Idea("event sourcing", "derive state from events", .lesson("what-happened")),
    Idea("delivery", "at-least-once plus idempotency", .lesson("idempotency")),
    Idea("queue or stream", "tasks or events", .lesson("queue-or-stream")),
    Idea("a URL shortener", "one key, many clicks", .lesson("short-links")),
    Idea("notifications", "one event, many readers", .lesson("notifications")),
    Idea("group chat", "one partition per room", .lesson("group-chat")),
    Idea("moving a database", "write both, compare, cut over", .lesson("moving-house")),
    Idea("an online shop", "one source of truth", .lesson("a-shop-in-five")),
    Idea("a social network", "fan-out on write or on read", .lesson("a-social-network")),
    Idea("which database?", "requirements come first", .lesson("which-one")),
  ]
}
