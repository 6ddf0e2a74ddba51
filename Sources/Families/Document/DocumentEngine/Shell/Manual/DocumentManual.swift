import EngineAPI

/// The help of the family: a page for each method, and for each line that is no JavaScript.
enum DocumentManual {
  static let manual = Manual(
    pages: shell + reading + writing + defining + cursor + bulk + database + transactions + values
      + scripts + files)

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
        "Makes another database the one that `db` is. It is there from its first"
          + " document on.", [("use shop", "switched to db shop")]
      ),
      ("show dbs", "", "Lists the databases and what they take.", []),
      (
        "show collections", "", "Lists the collections of the database.",
        [("db.pens.insertOne({_id: 1}).acknowledged", "true"), ("show collections", "pens")]
      ),
      ("show users", "", "Lists the users of the database.", []),
      ("show profile", "", "Shows the slowest operations of late, once profiling is on.", []),
      ("it", "", "Shows the next documents of the last query.", []),
    ])

  private static let scripts = pages(
    "scripts", "",
    [
      (
        "print", "(value, …)",
        "Writes values on a line: texts as they are, all else as mongosh does.",
        [("print('a', 1, {b: 2})", "a 1 { b: 2 }")]
      ),
      ("printjson", "(value)", "Writes one value.", []),
      ("load", "(file)", "Runs a file as a script; its names stay.", []),
      ("sleep", "(milliseconds)", "Does nothing: time stands still while a statement runs.", []),
      (
        "EJSON.stringify", "(value, options)", "A value as Extended JSON.",
        [("EJSON.stringify({a: Long('5')}, {relaxed: false})", #"{"a":{"$numberLong":"5"}}"#)]
      ),
      ("EJSON.parse", "(text)", "The value that Extended JSON stands for.", []),
      ("connect", "(address)", "The database that an address ends with, on this server.", []),
    ])

  private static let values = pages(
    "values", "",
    [
      (
        "ObjectId", "(text)", "Twelve bytes that no other document has; a new one without a text.",
        [
          (
            "ObjectId('65a5f0e0c9e77c0001a1b2c3').getTimestamp()",
            "ISODate('2024-01-16T02:58:40.000Z')"
          )
        ]
      ),
      (
        "ISODate", "(text)", "A moment; without a text, now.",
        [("ISODate('2024-01-15')", "ISODate('2024-01-15T00:00:00.000Z')")]
      ),
      ("UUID", "(text)", "Sixteen bytes; new ones without a text.", []),
      (
        "NumberLong", "(text)", "An integer of 64 bits; `Long` is the same.",
        [("NumberLong('5') + 1", "6")]
      ),
      ("NumberInt", "(number)", "An integer of 32 bits; `Int32` is the same.", []),
      (
        "NumberDecimal", "(text)", "A decimal number of 34 digits; `Decimal128` is the same.",
        [("NumberDecimal('1.10')", "Decimal128('1.10')")]
      ),
      ("Double", "(number)", "A binary fraction, also where the number is whole.", []),
      ("BinData", "(subtype, base64)", "Bytes.", []),
      ("Timestamp", "(seconds, increment)", "A moment of the log of operations.", []),
      ("MinKey", "()", "Less than all other values.", []),
      ("MaxKey", "()", "More than all other values.", []),
      ("Code", "(text, scope)", "A function as a value.", []),
      ("DBRef", "(collection, id, database)", "Refers to a document elsewhere.", []),
    ])

  private static let files = pages(
    "files", "GridFSBucket.",
    [
      (
        "upload", "(name, content, {metadata})",
        "Stores a text or bytes as a file, in chunks, and gives its id."
          + " `new GridFSBucket(db, {bucketName: 'fs'})` is the bucket.", []
      ),
      ("download", "(id)", "The bytes of a file.", []),
      ("find", "(filter)", "The files' documents.", []),
      ("rename", "(id, name)", "Gives a file another name.", []),
      ("delete", "(id)", "Removes a file with its chunks.", []),
      ("drop", "()", "Removes all files of the bucket.", []),
    ])
}
