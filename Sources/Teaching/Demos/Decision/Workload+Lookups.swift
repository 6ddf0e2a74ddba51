/// Workloads that find single records by key.
extension Workload {
  static let links = Workload(
    name: "links", summary: "a URL shortener that looks up a URL by its code",
    dominantCost: "point reads by a unique key", losesNothing: true, readScaling: .cacheAndReplicas,
    candidates: [
      Candidate(
        system: .postgreSQL, fit: .best,
        reason: "its primary key guarantees unique codes and finds each in a few page reads",
        caveat: "record clicks elsewhere, or every redirect becomes a write",
        setupStatements: ["CREATE TABLE links (code text PRIMARY KEY, target text)"],
        write: "INSERT INTO links VALUES ('#', 'https://example.org/page/#')",
        read: "SELECT target FROM links WHERE code = '#'", count: "SELECT count(*) FROM links"),
      Candidate(
        system: .cassandra, fit: .best,
        reason: "hashing the code spreads lookups evenly, and each reads one partition",
        caveat: "a duplicate code overwrites the first link unless you insert with IF NOT EXISTS",
        setupStatements: [keyspace, "CREATE TABLE app.links (code text PRIMARY KEY, target text)"],
        write: "INSERT INTO app.links (code, target) VALUES ('#', 'https://example.org/page/#')",
        read: "SELECT target FROM app.links WHERE code = '#'",
        count: "SELECT count(*) FROM app.links"),
      Candidate(
        system: .mongoDB, fit: .good,
        reason: "_id is a unique index, and it can be the shard key",
        caveat: "its flexible schema adds little for records of two fields",
        write: "db.links.insertOne({_id: '#', target: 'https://example.org/page/#'})",
        read: "db.links.findOne({_id: '#'})", count: "db.links.countDocuments()"),
      Candidate(
        system: .redis, fit: .good,
        reason: "a lookup is one hash table access",
        caveat: "it is better as a cache than as the only copy of the links",
        write: "SET link:# https://example.org/page/#", read: "GET link:#",
        count: "DBSIZE"),
    ])

  static let counters = Workload(
    name: "counters", summary: "view counters with very many simple reads and writes",
    dominantCost: "small updates of hot keys", fitsInMemory: true,
    candidates: [
      Candidate(
        system: .redis, fit: .best,
        reason: "INCR is one atomic operation in memory",
        caveat: "one hot key is always served by one node",
        write: "INCR views:page:#", read: "GET views:page:#", count: "DBSIZE"),
      Candidate(
        system: .cassandra, fit: .good,
        reason: "counter columns spread the updates over a cluster",
        caveat: "an increment is not idempotent, so a retry after a timeout can count twice",
        setupStatements: [keyspace, "CREATE TABLE app.views (page int PRIMARY KEY, n counter)"],
        write: "UPDATE app.views SET n = n + 1 WHERE page = #",
        read: "SELECT n FROM app.views WHERE page = #", count: "SELECT count(*) FROM app.views"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "an upsert increments a counter atomically",
        caveat: "updates of one row wait for each other, and each leaves a dead row version",
        setupStatements: ["CREATE TABLE views (page int PRIMARY KEY, n int)"],
        write: "INSERT INTO views VALUES (#, 1) ON CONFLICT (page) DO UPDATE SET n = views.n + 1",
        read: "SELECT n FROM views WHERE page = #", count: "SELECT count(*) FROM views"),
    ])

  static let sessions = Workload(
    name: "sessions", summary: "a cache or session store whose entries expire",
    dominantCost: "a low-latency lookup on every request", fitsInMemory: true,
    candidates: [
      Candidate(
        system: .redis, fit: .best,
        reason: "it serves keys from memory and expires them by TTL",
        caveat: "at maxmemory it evicts keys or rejects writes, depending on the policy",
        write: "SET session:# user-# EX 3600", read: "GET session:#", count: "DBSIZE"),
      Candidate(
        system: .cassandra, fit: .good,
        reason: "it finds a row by its key and expires it by TTL",
        caveat: "expired rows become tombstones until compaction removes them",
        setupStatements: [keyspace, "CREATE TABLE app.sessions (id int PRIMARY KEY, name text)"],
        write: "INSERT INTO app.sessions (id, name) VALUES (#, 'user-#') USING TTL 3600",
        read: "SELECT name FROM app.sessions WHERE id = #",
        count: "SELECT count(*) FROM app.sessions"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "a primary key lookup is fast, and needs no second database",
        caveat: "a scheduled job must delete expired rows",
        setupStatements: ["CREATE TABLE sessions (id int PRIMARY KEY, expires timestamptz)"],
        write: "INSERT INTO sessions VALUES (#, now() + interval '1 hour')",
        read: "SELECT id FROM sessions WHERE id = # AND expires > now()",
        count: "SELECT count(*) FROM sessions"),
    ])
}
