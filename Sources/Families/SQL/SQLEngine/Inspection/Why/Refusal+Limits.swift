import EngineAPI

extension Refusal {
  /// A part of each error message about one of PostgreSQL's limits, and the explanation.
  private static let limits: [(message: String, words: String)] = [
    (
      "must be marked IMMUTABLE",
      "a stored key must not depend on the time or on a setting such as TimeZone; use a constant, "
        + "or name the zone with AT TIME ZONE"
    ),
    (
      "pending trigger events",
      "deferred constraints on the table have not been checked yet; run SET CONSTRAINTS ALL "
        + "IMMEDIATE first, or change the data and the schema in separate transactions"
    ),
    (
      "unsafe use of new value",
      "a rollback would leave the new enum value in indexes; commit the ALTER TYPE first"
    ),
    (
      "index row ",
      "a B-tree entry must fit in a third of an 8 kB page after compression; index a hash of the "
        + "value, or use a hash index"
    ),
    (
      "row is too big",
      "a row must fit in an 8 kB page, and TOAST moves only long values out of it; split the table"
    ),
    (
      "than 100 arguments",
      "max_function_args is fixed at 100; pass an array, or combine several calls"
    ),
    ("than 32 columns", "max_index_keys is fixed at 32; use fewer columns"),
    (
      "can have at most 16",
      "a tuple's header limits its number of columns; use fewer, or group them in arrays or jsonb"
    ),
    ("too long for tsvector", "a tsvector holds at most 1 MB; split or shorten the document"),
    ("only permanent tables", unloggedReference),
    ("logged because it references", unloggedReference),
    (
      "FULL JOIN is only",
      "a FULL JOIN needs an equality between its sides; otherwise, combine a LEFT JOIN and the "
        + "unmatched rows with UNION ALL"
    ),
    (
      "out of shared memory",
      "the lock table, sized by max_locks_per_transaction and max_connections, is full; lock "
        + "fewer objects at once, or raise either setting with ALTER SYSTEM"
    ),
    (
      "replication slots are in use",
      "max_replication_slots is reached; drop a slot, or raise the setting with ALTER SYSTEM"
    ),
    (
      "number of prepared transactions",
      "max_prepared_transactions is reached; end one, or raise the setting with ALTER SYSTEM"
    ),
  ]

  private static let unloggedReference =
    "a crash empties an unlogged table, which would break a logged table's foreign key; make both "
    + "tables logged or both unlogged"

  static func limit(in error: EngineError) -> String? {
    limits.first { error.message.firstRange(of: $0.message) != nil }?.words
  }
}
