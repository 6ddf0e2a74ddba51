/// Workloads that are common in system design interviews.
extension Workload {
  static let chat = Workload(
    name: "chat", summary: "a chat history that is read by room, newest first",
    dominantCost: "appends, and short range reads in one room", losesNothing: true,
    readScaling: .cacheAndReplicas, isAppendOnly: true,
    companion: "Redis pub/sub for live delivery; a client that reconnects reads the history",
    candidates: [
      Candidate(
        system: .cassandra, fit: .best, reason: "a page of messages is one slice of a partition",
        caveat: "add a time bucket to the partition key, or a busy room grows without limit",
        setupStatements: [
          keyspace, "CREATE TABLE app.chat (room int, id int, body text, PRIMARY KEY (room, id))",
        ],
        write: "INSERT INTO app.chat (room, id, body) VALUES (1, #, 'hello')",
        read: "SELECT body FROM app.chat WHERE room = 1 ORDER BY id DESC LIMIT 3",
        count: "SELECT count(*) FROM app.chat"),
      Candidate(
        system: .postgreSQL, fit: .good, reason: "an index on room and ID finds a page directly",
        caveat: "paginate by the last ID, because OFFSET reads every skipped row",
        manualSharding: "shard by room",
        setupStatements: [
          "CREATE TABLE chat (room int, id int, body text, PRIMARY KEY (room, id))"
        ],
        write: "INSERT INTO chat VALUES (1, #, 'hello')",
        read: "SELECT body FROM chat WHERE room = 1 ORDER BY id DESC LIMIT 3",
        count: "SELECT count(*) FROM chat"),
    ])

  static let ledger = Workload(
    name: "ledger", summary: "transfers between accounts that must always balance",
    dominantCost: "atomic changes to two accounts", losesNothing: true, readScaling: .shardsOnly,
    candidates: [
      Candidate(
        system: .spanner, fit: .best,
        reason: "transfers cross any shard key, and distributed SQL keeps them serializable",
        caveat: "each commit waits for a majority, and clients must retry aborted transactions",
        isOnlyAtScale: true,
        setupStatements: ["CREATE TABLE moves (id int PRIMARY KEY, debit int, credit int, n int)"],
        write: "INSERT INTO moves VALUES (#, 1, 2, 50)", read: "SELECT n FROM moves WHERE id = #",
        count: "SELECT count(*) FROM moves"),
      Candidate(
        system: .postgreSQL, fit: .best,
        reason: "a debit and its credit commit together, and a unique key rejects a repeat",
        caveat: "check a balance under a row lock or at Serializable, or two transfers can race",
        manualSharding: "shard by account, with two-phase commit for transfers between shards",
        setupStatements: ["CREATE TABLE moves (id int PRIMARY KEY, debit int, credit int, n int)"],
        write: "INSERT INTO moves VALUES (#, 1, 2, 50)", read: "SELECT n FROM moves WHERE id = #",
        count: "SELECT count(*) FROM moves"),
      Candidate(
        system: .mongoDB, fit: .good, reason: "its transactions span documents and shards",
        caveat: "snapshot isolation allows write skew, so update each balance that you check",
        write: "db.moves.insertOne({_id: #, debit: 1, credit: 2, n: 50})",
        read: "db.moves.findOne({_id: #})", count: "db.moves.countDocuments()"),
    ])

  static let offline = Workload(
    name: "offline", summary: "notes that are edited at disconnected sites, and synced later",
    dominantCost: "reconciling concurrent edits", writesOffline: true, readScaling: .shardsOnly,
    candidates: [
      Candidate(
        system: .couchDB, fit: .best,
        reason: "every copy accepts writes, and replication keeps both sides of a conflict",
        caveat:
          "you must merge conflicts yourself, and there are no transactions or unique indexes",
        write: "db.notes.insertOne({_id: #, text: 'hello'})", read: "db.notes.findOne({_id: #})",
        count: "db.notes.countDocuments()"),
      Candidate(
        system: .postgreSQL, fit: .poor,
        reason: "only the primary accepts writes, so each site must queue its edits",
        caveat: "you must build the sync protocol, and a queued edit can be rejected later",
        setupStatements: ["CREATE TABLE notes (id int PRIMARY KEY, body text)"],
        write: "INSERT INTO notes VALUES (#, 'hello')", read: "SELECT body FROM notes WHERE id = #",
        count: "SELECT count(*) FROM notes"),
    ])

  static let leaderboard = Workload(
    name: "leaderboard", summary: "a leaderboard that shows every player's exact rank",
    dominantCost: "finding a rank while scores change", fitsInMemory: true,
    candidates: [
      Candidate(
        system: .redis, fit: .best, reason: "a sorted set finds any rank in O(log N) steps",
        caveat: "if you show only the top scores, an index in PostgreSQL is enough",
        manualSharding: "use several sorted sets, because each is stored on one shard",
        companion: sourceOfTruth, write: "ZADD scores # player:#", read: "ZREVRANK scores player:#",
        count: "ZCARD scores"),
      Candidate(
        system: .postgreSQL, fit: .good, reason: "an index returns the top scores without a sort",
        caveat: "to find a rank, it must count all higher scores",
        setupStatements: [
          "CREATE TABLE scores (id int PRIMARY KEY, points int)", "CREATE INDEX ON scores (points)",
        ],
        write: "INSERT INTO scores VALUES (#, #)",
        read: "SELECT count(*) FROM scores WHERE points > #", count: "SELECT count(*) FROM scores"),
    ])

  static let vectors = Workload(
    name: "vectors", summary: "semantic search over embeddings",
    dominantCost: "approximate nearest neighbor search",
    candidates: [
      Candidate(
        system: .postgreSQL, fit: .best,
        reason: "pgvector adds an HNSW index, and the vectors commit with their rows",
        caveat: "filters apply after the index scan, so a query can return too few rows",
        setupStatements: [
          "CREATE EXTENSION vector", "CREATE TABLE items (id int PRIMARY KEY, v vector(2))",
          "CREATE INDEX ON items USING hnsw (v vector_cosine_ops)",
        ],
        write: "INSERT INTO items VALUES (#, '[#,99]')",
        read: "SELECT id FROM items ORDER BY v <=> '[#,99]' LIMIT 1",
        count: "SELECT count(*) FROM items"),
      Candidate(
        system: .elasticsearch, fit: .good,
        reason: "it shards its HNSW indexes, and combines them with filters and text search",
        caveat: "searches are fast only while the vectors fit in memory", companion: sourceOfTruth,
        setupStatements: [
          #"PUT /items {"mappings": {"properties": {"v": {"type": "dense_vector", "dims": 2}}}}"#
        ],
        write: #"PUT /items/_doc/# {"v": [#, 99]}"#,
        visibleWrite: #"PUT /items/_doc/#?refresh=true {"v": [#, 99]}"#,
        read: #"GET /items/_search {"knn": {"field": "v", "query_vector": [#, 99], "k": 1}}"#,
        count: "GET /items/_count"),
    ])

  static let analytics = Workload(
    name: "analytics", summary: "reports that aggregate a long history (OLAP)",
    dominantCost: "scanning a few columns of very many rows",
    candidates: [
      Candidate(
        system: .clickHouse, fit: .best,
        reason: "like other column stores, it reads only the columns that a query needs",
        caveat: "load it in batches, and avoid updates of single rows", companion: sourceOfTruth,
        write: "", read: "", count: ""),
      Candidate(
        system: .postgreSQL, fit: .good, reason: "SQL can aggregate the data where it already is",
        caveat: "a scan reads whole rows, so run large reports on a replica",
        setupStatements: ["CREATE TABLE sales (id int PRIMARY KEY, amount int)"],
        write: "INSERT INTO sales VALUES (#, 50)", read: "SELECT sum(amount) FROM sales",
        count: "SELECT count(*) FROM sales"),
    ])
}
