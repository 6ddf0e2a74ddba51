import EngineAPI

/// The help of the family: a page for each method, and for each line that is no JavaScript.
enum DocumentManual {
  static let manual = Manual(
    pages: shell + reading + writing + defining + cursor + bulk + database + transactions + values
      + scripts + files + replicaSet + sharding)

  /// A page's name without its prefix, what may follow it, and what it does.
  typealias Entry = (name: String, syntax: String, summary: String, examples: [(String, String)])

  static func pages(_ group: String, _ prefix: String, _ entries: [Entry]) -> [ManualPage] {
    entries.map { entry in
      ManualPage(
        prefix + entry.name + (prefix.isEmpty && !entry.syntax.hasPrefix("(") ? "" : "()"),
        group: group, syntax: entry.syntax, summary: entry.summary,
        examples: entry.examples.map { .init($0.0, $0.1) })
    }
  }

  private static let shell = pages(
    "shell", "",
    [
      (
        "use", "DATABASE",
        "Switches `db` to another database. The database is created by its first"
          + " write.", [("use shop", "switched to db shop")]
      ),
      ("show dbs", "", "Lists the databases and their sizes.", []),
      (
        "show collections", "", "Lists the collections in the current database.",
        [("db.pens.insertOne({_id: 1}).acknowledged", "true"), ("show collections", "pens")]
      ),
      ("show users", "", "Lists the users of the database.", []),
      ("show profile", "", "Shows recent operations that the profiler recorded.", []),
      ("it", "", "Shows the next batch of results from the last query.", []),
    ])

  private static let scripts = pages(
    "scripts", "",
    [
      (
        "print", "(value, …)",
        "Prints values on one line: strings unquoted, other values as mongosh formats them.",
        [("print('a', 1, {b: 2})", "a 1 { b: 2 }")]
      ),
      ("printjson", "(value)", "Prints one value.", []),
      ("load", "(file)", "Runs a script file. Its variables and functions stay defined.", []),
      (
        "sleep", "(milliseconds)", "Wait for the given time, unless the clock is virtual.",
        []
      ),
      (
        "EJSON.stringify", "(value, options)", "Converts a value to Extended JSON.",
        [("EJSON.stringify({a: Long('5')}, {relaxed: false})", #"{"a":{"$numberLong":"5"}}"#)]
      ),
      ("EJSON.parse", "(text)", "Parses Extended JSON.", []),
      (
        "connect", "(address)",
        "Returns the database named in a connection string, on this server.", []
      ),
    ])

  private static let values = pages(
    "values", "",
    [
      (
        "ObjectId", "(text)", "A 12-byte unique ID. With no argument, generates a new one.",
        [
          (
            "ObjectId('65a5f0e0c9e77c0001a1b2c3').getTimestamp()",
            "ISODate('2024-01-16T02:58:40.000Z')"
          )
        ]
      ),
      (
        "ISODate", "(text)", "A date and time. With no argument, the current time.",
        [("ISODate('2024-01-15')", "ISODate('2024-01-15T00:00:00.000Z')")]
      ),
      ("UUID", "(text)", "A 16-byte UUID. With no argument, generates a new one.", []),
      (
        "NumberLong", "(text)", "A 64-bit integer; `Long` is the same.",
        [("NumberLong('5') + 1", "6")]
      ),
      ("NumberInt", "(number)", "A 32-bit integer; `Int32` is the same.", []),
      (
        "NumberDecimal", "(text)",
        "A decimal with 34 digits of precision; `Decimal128` is the same.",
        [("NumberDecimal('1.10')", "Decimal128('1.10')")]
      ),
      ("Double", "(number)", "A 64-bit floating-point number, even for an integer value.", []),
      ("BinData", "(subtype, base64)", "Binary data.", []),
      ("Timestamp", "(seconds, increment)", "An oplog timestamp.", []),
      ("MinKey", "()", "Less than all other values.", []),
      ("MaxKey", "()", "Greater than all other values.", []),
      ("Code", "(text, scope)", "JavaScript code stored as a BSON value.", []),
      ("DBRef", "(collection, id, database)", "A reference to another document.", []),
    ])

  private static let replicaSet = pages(
    "replication", "rs.",
    [
      ("status", "()", "Returns each replica set member's state and last oplog position.", []),
      ("conf", "()", "Returns the configuration of the replica set.", []),
      (
        "stepDown", "(seconds, catchUpSeconds)",
        "Makes the primary a secondary, which cannot be elected for some seconds (default 60)."
          + " Needs `\\topology doc cluster`.", []
      ),
      (
        "printSecondaryReplicationInfo", "()",
        "Prints how far each secondary is behind the primary.", []
      ),
    ])

  private static let sharding = pages(
    "sharding", "sh.",
    [
      (
        "shardCollection", "(namespace, key)",
        "Distributes a collection by ranges of a field, `{city: 1}`, or by its hash,"
          + " `{city: 'hashed'}`. Needs `\\topology doc cluster shards=N`.", []
      ),
      ("status", "()", "Returns the shards, and the chunks of each sharded collection.", []),
      ("splitAt", "(namespace, key)", "Splits a chunk in two at a shard key value.", []),
      (
        "moveChunk", "(namespace, key, shard)",
        "Moves the chunk that contains a shard key value to another shard.", []
      ),
    ])

  private static let files = pages(
    "files", "GridFSBucket.",
    [
      (
        "upload", "(name, content, {metadata})",
        "Stores a string or bytes as a file, in chunks, and returns its ID."
          + " `new GridFSBucket(db, {bucketName: 'fs'})` opens a bucket.", []
      ),
      ("download", "(id)", "Returns the contents of a file.", []),
      ("find", "(filter)", "Returns the metadata documents of the matching files.", []),
      ("rename", "(id, name)", "Renames a file.", []),
      ("delete", "(id)", "Deletes a file and its chunks.", []),
      ("drop", "()", "Deletes all files in the bucket.", []),
    ])
}
