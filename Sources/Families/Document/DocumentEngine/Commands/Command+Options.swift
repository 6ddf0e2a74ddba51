import EngineAPI

/// Reading a command's fields, including the generic arguments that any command may have.
///
/// **Source:** MongoDB 7.0 manual, "Database Commands", "Read Concern" and "Write Concern".
extension Command {
  private static let readLevels = ["local", "majority", "linearizable", "available", "snapshot"]

  /// Reads the command-specific fields with `body`, and rejects any field left unread.
  func read<Result>(_ body: (Options) throws(EngineError) -> Result) throws(EngineError) -> Result {
    try Options.read(document, of: name) { (options) throws(EngineError) in
      options.withField(name) { _ in }
      let result = try body(options)
      if !options.isFullyRead { try readGenericArguments(options) }
      return result
    }
  }

  /// Reads the options of a command whose remaining fields are data, such as the filter of
  /// `currentOp`.
  /// - Returns: the fields that `body` did not read, excluding generic arguments.
  func readData(_ body: (Options) throws(EngineError) -> Void) throws(EngineError) -> BSONDocument {
    try Options.read(document, of: name) { (options) throws(EngineError) in
      options.withField(name) { _ in }
      try body(options)
      try readGenericArguments(options)
      return options.remainder()
    }
  }

  /// Validates a command that accepts only the generic arguments.
  func readNoOptions() throws(EngineError) { try read { _ in } }

  /// Checks the arguments that sessions, transactions and replication act on.
  private func readGenericArguments(_ options: Options) throws(EngineError) {
    _ = try options.string("$db")
    try options.readSessionFields()
    _ = try options.integer("txnNumber", atLeast: 0)
    if options.isFullyRead { return }
    try options.ignoreHint("comment", .any)
    let autocommit = try options.bool("autocommit")
    if try options.bool("startTransaction") != nil, autocommit == nil {
      throw .server(
        .invalidOptions, "'startTransaction' field requires 'autocommit' field to also be specified"
      )
    }
    _ = try options.integer("stmtId")
    try readConcern(options)
    try writeConcern(options)
    if let limit = try options.wholeNumber("maxTimeMS", wrongType: .badValue) {
      guard (0...Int(Int32.max)).contains(limit) else {
        throw .server(.badValue, "\(limit) value for maxTimeMS is out of range [0, 2147483647]")
      }
    }
    let version = try options.choice("apiVersion", among: ["1"], invalid: 322)
    for name in ["apiStrict", "apiDeprecationErrors"] {
      if options.has(name), version == nil {
        throw .server(4_886_600, "Provided \(name) without passing apiVersion")
      }
      _ = try options.bool(name)
    }
  }

  private func readConcern(_ options: Options) throws(EngineError) {
    guard let concern = options.value("readConcern") else { return }
    let errors = Options.Errors.custom(
      noun: "option", unknown: .invalidOptions, wrongType: .typeMismatch)
    try Options.read(value: concern, of: "readConcern", errors: errors) {
      (options) throws(EngineError) in
      let level = try options.choice("level", among: Self.readLevels, invalid: .failedToParse)
      _ = try options.timestamp("afterClusterTime")
      try options.ignoreHint("provenance", .string)
      if try options.timestamp("atClusterTime") != nil, level != "snapshot" {
        throw .server(
          .invalidOptions, "atClusterTime field can be set only if level is equal to snapshot")
      }
      guard let level, level != "local" else { return }
      let isSupported =
        document["autocommit"] != nil
        ? level == "majority" || level == "snapshot"
        : name == "aggregate" || !document.isWriteCommand
      guard isSupported else {
        throw .server(.invalidOptions, "\(name) does not support the read concern '\(level)' here")
      }
    }
  }

  private func writeConcern(_ options: Options) throws(EngineError) {
    _ = try options.nested("writeConcern") { (concern) throws(EngineError) in
      if ["find", "count", "distinct"].contains(name) {
        throw .server(.invalidOptions, "Command does not support writeConcern")
      }
      if let copies = concern.value("w"), copies.text == nil,
        !(0...50).contains(copies.integer ?? -1)
      {
        throw .server(.failedToParse, "w has to be a string, or a number from 0 to 50")
      }
      let (journals, syncs) = (try concern.flag("j"), try concern.flag("fsync"))
      if journals == true, syncs == true {
        throw .server(.failedToParse, "fsync and j options cannot be used together")
      }
      _ = try concern.integer("wtimeout")
      try concern.ignoreHint("provenance", .string)
    }
  }

  /// Sets the command's collation to the requested one, or else to the collection's default.
  /// - Throws: `OptionNotSupportedOnView` if the request differs from a view's collation.
  func useCollation(_ requested: BSONDocument?, on collection: Collection?) throws(EngineError) {
    guard let requested, !requested.isEmpty else {
      context.collation = collection?.collation
      return
    }
    context.collation = try Collation(requested: requested)
    if let collection, collection.isView { try collection.checkCollation(context.collation) }
  }

  /// - Throws: `Unauthorized` outside the database `admin`.
  func requireAdminDatabase() throws(EngineError) {
    guard database != "admin" else { return }
    throw .server(.unauthorized, "\(name) may only be run against the admin database.")
  }
}

extension Options {
  /// Reads `hint`: an index name or a key pattern. An empty document is no hint.
  func indexHint() throws(EngineError) -> BSONValue? {
    let hint = try typed("hint", expected: "string or object", wrongType: .failedToParse) {
      $0.text != nil || $0.type == .document ? $0 : nil
    }
    return hint?.document?.isEmpty == true ? nil : hint
  }

  /// Reads `cursor: {batchSize: …}`.
  func cursorBatchSize() throws(EngineError) -> Int? {
    try nested("cursor") { (cursor) throws(EngineError) in
      try cursor.integer("batchSize", atLeast: 0)
    } ?? nil
  }

  func timestamp(_ name: String) throws(EngineError) -> BSONTimestamp? {
    try typed(name, expected: "timestamp") {
      if case .timestamp(let time) = $0 { time } else { nil }
    }
  }
}
