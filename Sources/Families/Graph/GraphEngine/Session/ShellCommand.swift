import EngineAPI

/// cypher-shell's own words, which begin with a colon.
enum ShellCommand {
  case begin, commit, rollBack
  case schema
  case parameters
  case clearParameters
  /// `:param name => expression`
  case setParameter(String, [UInt8])
  case use(String)
  /// `:access-mode [read | write]`
  case accessMode(String)
  /// `:bookmark [BOOKMARK | none]`, which is Loupe's own.
  case bookmark(String)
  case play(String)
  /// What `\export` asks for: a form, and a query or a label.
  case export(GraphWriter.Form, String)
  case help

  /// - Returns: nil if the text is no such command.
  init?(_ text: [UInt8]) {
    guard text.first(where: { !ASCII.isSpace($0) }) == UInt8(ascii: ":") else { return nil }
    let line = String(decoding: text, as: UTF8.self).split(separator: "\n").joined(separator: " ")
    let trimmed = line.drop { $0.isWhitespace }
    guard trimmed.first == ":" else { return nil }
    var words = trimmed.dropFirst().split(separator: " ", maxSplits: 1).map(String.init)
    if words.count > 1, words[1].hasSuffix(";") { words[1].removeLast() }
    let name = words.first.map { $0.hasSuffix(";") ? String($0.dropLast()) : $0 }?.lowercased()
    let rest = words.count > 1 ? words[1] : ""
    switch name {
    case "auto": return nil
    case "begin": self = .begin
    case "commit": self = .commit
    case "rollback": self = .rollBack
    case "schema": self = .schema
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
    if text.isEmpty || text == "list" { return .parameters }
    if text == "clear" || text == "{}" { return .clearParameters }
    for arrow in ["=>", ":", " "] {
      guard let place = try? Texts.find(Array(arrow.utf8), in: Array(text.utf8), nil) else {
        continue
      }
      let name = Texts.trim(Array(text.utf8.prefix(place)), left: true, right: true)
      let value = Array(text.utf8.dropFirst(place + arrow.utf8.count))
      return .setParameter(CypherText.name(name[...]), value)
    }
    return .parameters
  }
}

extension GraphSession {
  func run(_ command: ShellCommand) throws(EngineError) -> Outcome {
    switch command {
    case .begin: return try begin()
    case .commit: return try commit()
    case .rollBack: return try rollBack()
    case .schema: return .rows(Listings.schema(database))
    case .parameters:
      let entries = parameters.entries.map { [$0.name, ValueText.text(of: $0.value)] }
      return .rows(Listings.rows(["name", "value"], entries))
    case .clearParameters:
      parameters = GraphMap()
      return .tag("OK", notices: [])
    case .setParameter(let name, let text):
      let value = try value(of: text)
      guard !value.isNested(deeperThan: Lists.depthMax) else { throw .tooDeep() }
      parameters.set(name, value)
      return .tag("OK", notices: [])
    case .accessMode(let mode): return try changeAccessMode(to: mode)
    case .bookmark(let text): return try changeBookmark(to: text)
    case .use(let name):
      guard ["neo4j", "system", ""].contains(name) else { throw .databaseNotFound(name) }
      return .tag("OK", notices: [])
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
        "UnknownCommand", .usage, "there is no such command",
        hint: "There are :begin, :commit, :rollback, :param, :params, :schema, :use, :play, "
          + ":access-mode, :bookmark.")
    }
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

  /// The value of an expression that needs no row.
  private func value(of text: [UInt8]) throws(EngineError) -> GraphValue {
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    var parser = try CypherParser(text, meter)
    let expression = try parser.expression()
    guard parser.isAtEnd else { throw parser.unexpected("the end of the value") }
    return try value(of: expression)
  }

  func value(of expression: Expression, random: SeededRandom? = nil) throws(EngineError)
    -> GraphValue
  {
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    let compiler = QueryCompiler(database.store, source: [], meter, database.environment.budget)
    let compiled = try compiler.compile(expression, in: Scope())
    let context = makeContext(parameters, GraphTransaction(database.store), random: random)
    return try compiled.evaluate(Frame(slotCount: compiler.slotCount, context))
  }
}
