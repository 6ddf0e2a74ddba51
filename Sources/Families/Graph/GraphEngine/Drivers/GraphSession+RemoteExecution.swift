import EngineAPI

/// Forwards statements to a real Neo4j server. A request is `begin`, `commit`, `rollback`, `use`
/// with a name, or `run` with a query and its PackStream parameters. The response to a query is a
/// list of PackStream values: a map with the column names, one list per row, and a summary map.
extension GraphSession: RemoteExecution {
  func relay(_ statement: Span<UInt8>, parameters: Parameters, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    let text = statement.withUnsafeBufferPointer { Array($0) }
    func ask(_ words: String...) throws(EngineError) -> Outcome {
      try server.sendRequest(words.map { Array($0.utf8) })
    }
    switch ShellCommand(text) ?? Self.transactionCommand(text) {
    case .begin: return try ask("begin")
    case .commit: return try ask("commit")
    case .rollBack: return try ask("rollback")
    case .use(let name): return try ask("use", name)
    case .schema: return try relay(query: Array("SHOW INDEXES".utf8), GraphMap(), to: server)
    case .export: throw .builtInOnly("writing a graph")
    case .accessMode: throw .builtInOnly(":access-mode")
    case .bookmark: throw .builtInOnly(":bookmark")
    case .play(let name):
      guard let graph = BundledGraph(rawValue: name.lowercased()) else {
        return try run(.play(name))
      }
      return try relay(query: Array(graph.statement.utf8), GraphMap(), to: server)
    case let command?: return try run(command)
    case nil: return try relay(query: text, mergedParameters(parameters), to: server)
    }
  }

  /// Recognizes transaction control statements, which Bolt sends as messages instead of queries.
  static func transactionCommand(_ text: [UInt8]) -> ShellCommand? {
    let word = text.filter { !ASCII.isSpace($0) && $0 != UInt8(ascii: ";") }.map(ASCII.lowercased)
    return ["begin": .begin, "commit": .commit, "rollback": .rollBack][
      String(decoding: word, as: UTF8.self)]
  }

  private func relay(query: [UInt8], _ parameters: GraphMap, to server: any RemoteServer)
    throws(EngineError) -> Outcome
  {
    var query = query
    while let last = query.last, ASCII.isSpace(last) || last == UInt8(ascii: ";") {
      query.removeLast()
    }
    // The prompt takes the first word of `CYPHER 5 …` or `CYPHER runtime=…` for the family's name.
    let start = query.drop(while: ASCII.isSpace)
    if start.first.map(ASCII.isDigit) == true
      || start.drop(while: ASCII.isLetter).first == UInt8(ascii: "=")
    {
      query = Array("CYPHER ".utf8) + query
    }
    var writer = PackStreamWriter(nil, .init())
    writer.write(.map(parameters))
    guard
      case .reply(.array(let parts)) = try server.sendRequest([
        Array("run".utf8), query, writer.bytes,
      ])
    else { throw .malformedResponse() }
    let entities = RelayedEntities(database.store)
    var values: [GraphValue] = []
    for case .bulk(let bytes) in parts {
      var reader = PackStreamReader(bytes, entities: entities)
      values.append(try reader.value())
    }
    guard values.count >= 2, case .map(let head)? = values.first,
      case .map(let summary)? = values.last, case .list(let names)? = head["fields"]
    else { throw .malformedResponse("it names no columns") }
    if let plan = summary["profile"] ?? summary["plan"] {
      return .printed(Self.lines(ofPlan: plan, depth: 0), then: nil)
    }
    return try outcome(names.map(ValueText.plain), values.dropFirst().dropLast(), summary)
  }

  private func outcome(_ names: [String], _ rows: ArraySlice<GraphValue>, _ summary: GraphMap)
    throws(EngineError) -> Outcome
  {
    var words = GraphTransaction.Counts(summary["stats"]).summary
    if case .map(let counters)? = summary["stats"] {
      for effect in SchemaChange.Effect.allCases {
        if case .integer(1)? = effect.counterName.flatMap({ counters[$0] }) {
          words = effect.message
        }
      }
    }
    guard !names.isEmpty else { return .tag(words.isEmpty ? "OK" : words, notices: []) }
    var batch = RowBatch(columnCount: names.count)
    var kinds = names.map { _ in ColumnKind() }
    var writer = ValueWriter(store: database.store)
    for row in rows {
      guard case .list(let values) = row, values.count == names.count else {
        throw .malformedResponse("a row does not fit its columns")
      }
      for (index, value) in values.enumerated() {
        writer.clear()
        writer.write(value)
        batch.append(value.isNull ? nil : writer.bytes)
        if !value.isNull { kinds[index].add(value) }
      }
    }
    let list = RowList(
      columns: zip(names, kinds).map { $1.column(named: $0) }, batch: batch,
      tag: words.isEmpty ? nil : words)
    return .rows(list)
  }

  /// Formats a plan with one operator per line and its inputs indented below it.
  private static func lines(ofPlan plan: GraphValue, depth: Int) -> String {
    guard case .map(let step) = plan else { return "" }
    var parts = [step["operatorType"].map(ValueText.plain) ?? ""]
    if case .map(let arguments)? = step["args"] {
      parts += [arguments["Details"].map(ValueText.plain)].compactMap { $0 }
      for name in ["EstimatedRows", "Rows", "DbHits"] {
        if let value = arguments[name] { parts.append("\(name)=\(ValueText.plain(value))") }
      }
    }
    var text = String(repeating: "  ", count: depth) + parts.joined(separator: "  ") + "\n"
    if case .list(let children)? = step["children"] {
      for child in children { text += lines(ofPlan: child, depth: depth + 1) }
    }
    return text
  }
}

extension GraphTransaction.Counts {
  /// - Parameter stats: a map keyed by Neo4j's counter names.
  fileprivate init(_ stats: GraphValue?) {
    func count(_ name: String) -> Int {
      guard case .map(let map)? = stats, case .integer(let count)? = map[name] else { return 0 }
      return Int(count)
    }
    self.init(
      nodesCreated: count("nodes-created"), nodesDeleted: count("nodes-deleted"),
      relationshipsCreated: count("relationships-created"),
      relationshipsDeleted: count("relationships-deleted"), propertiesSet: count("properties-set"),
      labelsAdded: count("labels-added"), labelsRemoved: count("labels-removed"))
  }
}
