import EngineAPI

/// A cypher-shell command. These commands start with a colon.
enum ShellCommand {
  case begin, commit, rollBack
  case schema
  /// Lists one parameter, or all.
  case parameters(named: String?)
  case clearParameters
  /// `:param name => expression`, or `:param {a: 1, b: 2}` without a name.
  case setParameter(String?, [UInt8])
  case use(String)
  /// `:access-mode [read | write]`
  case accessMode(String)
  /// `:bookmark [BOOKMARK | none]`, which is Loupe's own.
  case bookmark(String)
  case play(String)
  /// The request of `\export`: an output format, and a query or a label.
  case export(GraphWriter.Form, String)
  /// Restores a projected graph after a disk image.
  case restoreProjection(String)
  case help

  /// - Returns: nil if the text is not a shell command.
  init?(_ text: [UInt8]) {
    guard text.first(where: { !ASCII.isSpace($0) }) == UInt8(ascii: ":") else { return nil }
    var line = Texts.trim(text, left: true, right: true).dropFirst()
    while let last = line.last, last == UInt8(ascii: ";") || ASCII.isSpace(last) {
      line.removeLast()
    }
    let word = line.prefix { !ASCII.isSpace($0) && $0 != UInt8(ascii: "{") }
    let name = String(decoding: word, as: UTF8.self).lowercased()
    let rest = String(decoding: line[word.endIndex...].drop(while: ASCII.isSpace), as: UTF8.self)
    switch name {
    case "auto": return nil
    case "restore-projection": self = .restoreProjection(rest)
    case "begin" where rest.isEmpty: self = .begin
    case "commit" where rest.isEmpty: self = .commit
    case "rollback" where rest.isEmpty: self = .rollBack
    case "schema" where rest.isEmpty: self = .schema
    case "params", "param", "set":
      self = Self.parameter(rest)
    case "access-mode": self = .accessMode(rest.lowercased().filter { !$0.isWhitespace })
    case "bookmark": self = .bookmark(rest.filter { !$0.isWhitespace && $0 != "'" })
    case "use": self = .use(rest)
    case "play": self = .play(rest)
    case "export":
      let parts = rest.split(separator: " ", maxSplits: 1).map(String.init)
      guard parts.count == 2, let form = GraphWriter.Form(rawValue: parts[0]) else { fallthrough }
      self = .export(form, parts[1])
    default: self = .help
    }
  }

  private static func parameter(_ text: String) -> ShellCommand {
    if text.isEmpty || text == "list" { return .parameters(named: nil) }
    if text == "clear" || text == "{}" { return .clearParameters }
    let bytes = Array(text.utf8)
    if bytes[0] == UInt8(ascii: "{") { return .setParameter(nil, bytes) }
    let end = CypherLexer.tokensSoFar(of: bytes).first?.end ?? 0
    guard end > 0 else { return .help }
    let name = CypherText.name(bytes[..<end])
    var value = bytes[end...].drop(while: ASCII.isSpace)
    if value.isEmpty { return .parameters(named: name) }
    if let arrow = ["=>", ":"].first(where: { value.starts(with: $0.utf8) }) {
      value = value.dropFirst(arrow.count)
    }
    return .setParameter(name, Array(value))
  }
}

extension GraphSession {
  func run(_ command: ShellCommand) throws(EngineError) -> Outcome {
    switch command {
    case .begin: return try begin()
    case .commit: return try commit()
    case .rollBack: return try rollBack()
    case .schema: return Self.rows(["kind", "name", "on"], schemaRows)
    case .parameters(let name):
      if let name, parameters[name] == nil { throw .missingParameter(name) }
      let entries = parameters.entries.filter { name == nil || $0.name.isSameName(as: name) }
      return Self.rows(["name", "value"], entries.map { [$0.name, ValueText.text(of: $0.value)] })
    case .clearParameters:
      parameters = GraphMap()
      return .tag("OK", notices: [])
    case .setParameter(let name, let text):
      let value = try value(of: text)
      guard !value.isNested(deeperThan: Lists.depthMax) else { throw .tooDeep() }
      guard name != nil || value.typeName == "Map" else {
        throw .type("Expected a Map of parameters, not \(value.typeNameWithArticle)")
      }
      for entry in (name.map { [$0: value] } ?? GraphMap(value)).entries {
        parameters.set(entry.name, entry.value)
      }
      return .tag("OK", notices: [])
    case .restoreProjection(let text):
      try database.projections.restore(text)
      return .tag("OK", notices: [])
    case .accessMode(let mode): return try changeAccessMode(to: mode)
    case .bookmark(let text): return try changeBookmark(to: text)
    case .use(let name): return try changeDatabase(to: name)
    case .play(let name):
      guard let graph = BundledGraph(rawValue: name.lowercased()) else {
        let names = BundledGraph.allCases.map(\.rawValue)
        throw EngineError(
          "GuideNotFound", .reference, "there is no graph '\(name)'",
          hint: NearestName.hint(name, among: names)
            ?? "There is: :play \(names.joined(separator: ", "))")
      }
      return try run(Array(graph.statement.utf8), GraphMap())
    case .export(let form, let text): return try export(text, as: form)
    case .help:
      throw EngineError(
        "UnknownCommand", .usage, "there is no such command, or it takes other arguments",
        hint: "There are :begin, :commit, :rollback, :param, :params, :schema, :use, :play, "
          + ":access-mode, :bookmark.")
    }
  }

  private static func rows(_ names: [String], _ rows: [[String]]) -> Outcome {
    var batch = RowBatch(columnCount: names.count)
    for row in rows { for cell in row { batch.append(cell) } }
    return .rows(RowList(columns: names.map { ColumnKind().column(named: $0) }, batch: batch))
  }

  /// Indexes and constraints, as `:schema` of Neo4j Browser lists them.
  private var schemaRows: [[String]] {
    func row(_ kind: String, _ name: String, _ labels: [String], _ keys: [String]) -> [String] {
      [kind, name, ":\(labels.joined(separator: "|"))(\(keys.joined(separator: ", ")))"]
    }
    let indexes = schema.indexes.filter { $0.constraint == nil }
      .map { row("INDEX", $0.name, $0.labels, $0.keys) }
    let constraints = schema.constraints.map { row($0.kind.name, $0.name, [$0.label], $0.keys) }
    return (indexes + constraints).sorted { $0[1] < $1[1] }
  }

  private func changeDatabase(to name: String) throws(EngineError) -> Outcome {
    guard ["neo4j", "system", ""].contains(name) else { throw .databaseNotFound(name) }
    guard transaction == nil || usesSystemDatabase == (name == "system") else {
      throw EngineError(
        "usage", .usage, "the database cannot change while a transaction is open",
        hint: "Run :commit or :rollback first.")
    }
    usesSystemDatabase = name == "system"
    return .tag("OK", notices: [])
  }

  private func changeAccessMode(to mode: String) throws(EngineError) -> Outcome {
    guard !mode.isEmpty else { return .tag(isInReadMode ? "read" : "write", notices: []) }
    guard mode == "read" || mode == "write" else {
      throw EngineError("usage", .usage, "usage: :access-mode [read | write]")
    }
    guard transaction == nil else {
      throw EngineError(
        "usage", .usage, "the access mode cannot change while a transaction is open",
        hint: "Run :commit or :rollback first.")
    }
    isInReadMode = mode == "read"
    return .tag("OK", notices: [])
  }

  private func changeBookmark(to text: String) throws(EngineError) -> Outcome {
    guard database.replication != nil else {
      throw EngineError(
        "unsupported", .unsupported, ":bookmark needs a Neo4j cluster",
        hint: "`\\topology cypher cluster` starts one.")
    }
    guard !text.isEmpty else {
      return .tag(bookmark.transactionID == 0 ? "none" : bookmark.description, notices: [])
    }
    bookmark =
      text.lowercased() == "none" ? Bookmark(transactionID: 0) : try Bookmark(parsing: text)
    return .tag("OK", notices: [])
  }

  /// Evaluates an expression that needs no input row.
  private func value(of text: [UInt8]) throws(EngineError) -> GraphValue {
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    var parser = try CypherParser(text, meter)
    let expression = try parser.expression()
    guard parser.isAtEnd else { throw parser.unexpected("the end of the value") }
    return try value(of: expression, parameters)
  }

  func value(of expression: Expression, _ parameters: GraphMap, random: SeededRandom? = nil)
    throws(EngineError)
    -> GraphValue
  {
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    let compiler = QueryCompiler(database.store, source: [], meter, database.environment.budget)
    let compiled = try compiler.compile(expression, in: Scope())
    let context = makeContext(parameters, GraphTransaction(database.store), random: random)
    return try compiled.evaluate(Frame(slotCount: compiler.slotCount, context))
  }
}
