import DataFormats
import EngineAPI

/// COPY, and the cqlsh commands that the workbench handles.
extension WideColumnSession {
  /// The cqlsh commands that the workbench handles instead of the engine.
  private static let workbenchWords: Set<String> = [
    "?", "CAPTURE", "COPY", "EXIT", "EXPAND", "HELP", "QUIT", "SOURCE",
  ]

  func workbenchCommand(for statement: Span<UInt8>) -> String? {
    var start = 0
    while start < statement.count, statement[start] <= 0x20 { start += 1 }
    var end = start
    while end < statement.count, ASCII.isLetter(statement[end]) { end += 1 }
    if end < statement.count, statement[end] == UInt8(ascii: "?"), end == start { end += 1 }
    // Exit early: this runs for every statement, and few statements are commands.
    guard end - start <= "CAPTURE".utf8.count else { return nil }
    let word = statement.extracting(start..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    let name = word.uppercased()
    guard Self.workbenchWords.contains(name) else { return nil }
    let text = statement.extracting(end..<statement.count).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    var rest = text.drop(while: \.isWhitespace)
    while let last = rest.last, last == ";" || last.isWhitespace { rest.removeLast() }
    switch name {
    case "SOURCE" where !rest.isEmpty: return "\\run \(rest)"
    case "CAPTURE" where !rest.isEmpty: return rest.lowercased() == "off" ? "\\o" : "\\o \(rest)"
    case "EXPAND" where !rest.isEmpty: return "\\x \(rest.lowercased())"
    case "HELP", "?": return rest.isEmpty ? "\\help cql" : "\\help \(rest)"
    case "EXIT", "QUIT": return "\\quit"
    case "COPY" where !Self.usesStandardStreams(rest): return "\\copy\(text)"
    default: return nil
    }
  }

  /// Whether a COPY uses STDIN or STDOUT, so that its data is in the script or the result.
  private static func usesStandardStreams(_ text: Substring) -> Bool {
    let bytes = Array(text.utf8)
    return CQLLexer.tokens(of: bytes).contains {
      $0.kind == .word
        && ["STDIN", "STDOUT"].contains(
          String(decoding: bytes[$0.range], as: UTF8.self).uppercased())
    }
  }

  /// Parses `\copy table (columns) TO 'file' WITH …`.
  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? {
    let bytes = Array(text.utf8)
    let tokens = CQLLexer.tokens(of: bytes)
    func word(_ token: CQLToken) -> String {
      String(decoding: bytes[token.range], as: UTF8.self)
    }
    guard
      let index = tokens.firstIndex(where: {
        $0.kind == .word && ["FROM", "TO"].contains(word($0).uppercased())
      }), index + 1 < tokens.count, tokens[index + 1].kind == .string
    else {
      throw .syntax(
        "COPY needs FROM or TO and a quoted file name", at: nil,
        hint: "COPY t (id, v) TO 't.csv' WITH HEADER = TRUE;")
    }
    let file = tokens[index + 1]
    let isImport = word(tokens[index]).uppercased() == "FROM"
    let before = String(decoding: bytes[..<file.start], as: UTF8.self)
    var after = String(decoding: bytes[file.end...], as: UTF8.self)
    while let last = after.last, last.isWhitespace || last == ";" { after.removeLast() }
    return FileTransfer(
      isImport ? .intoSession : .intoFile, path: QuotedText.content(of: bytes[file.range]),
      statement: "COPY \(before)\(isImport ? "STDIN" : "STDOUT")\(after);")
  }

  func execute(
    _ copy: CopyStatement, _ context: StatementContext
  ) throws(EngineError) -> Outcome {
    let table = try engine.schema.table(copy.table, context)
    try Spelling.check(copy.columns ?? [], against: table.spellings)
    var names: [Identifier] = []
    let all = table.columns.map { Identifier(text: $0.name, span: copy.table.span) }
    for name in copy.columns ?? all {
      guard table.slot(of: name.text) != nil else { throw .undefinedColumn(name, in: table) }
      names.append(name)
    }
    try replicaRequirement?.check(table)
    if !copy.isExport, let batch = ImportBatch(attachedTo: copy.data) {
      let slots = names.compactMap { table.slot(of: $0.text) }
      try tracingWrite { () throws(EngineError) in
        try engine.modifications.execute(batch, into: table, slots: slots, context)
      }
      return outcome(ofWrite: nil)
    }
    guard copy.isExport else { return try importRows(copy, names, table, context) }
    let items = names.map {
      SelectItem(selector: Selector(kind: .column($0), span: $0.span), alias: nil)
    }
    let select = SelectStatement(
      isJSON: false, isDistinct: false, selection: .items(items), table: copy.table, relations: [],
      groupBy: [], orderBy: [], perPartitionLimit: nil, limit: nil, allowsFiltering: false)
    let plan = try SelectPlan(select, table: table, context: context)
    let trace = ReadTrace()
    let producer = try RowProducer(
      plan, engine.partitionReader, engine.systemTables, now: context.nowMilliseconds, trace: trace)
    let rows = SelectRows(plan, producer, context: context.evaluation, trace: trace)
    return .rows(CopiedRows(rows, names.map(\.text), plan.selection.outputs.map(\.type), copy))
  }

  // MARK: - FROM

  private func importRows(
    _ copy: CopyStatement, _ names: [Identifier], _ table: TableSchema,
    _ context: StatementContext
  ) throws(EngineError) -> Outcome {
    var lines = CSVReader(copy.data, copy.format.dialect)
    if copy.format.hasHeader { _ = lines.next() }
    for _ in 0..<copy.skippedRowCount { _ = lines.next() }
    let kept = names.indices.filter { !copy.skippedColumns.contains(names[$0].text) }
    var rowCount = 0
    while rowCount < copy.rowCountMax, let cells = lines.next() {
      if engine.environment.interrupt.isSet { throw .interrupted() }
      do throws(EngineError) {
        guard cells.count == names.count else {
          throw .invalidRequest("Invalid row length \(cells.count) should be \(names.count)")
        }
        var terms: [Term] = []
        for index in kept {
          let slot = table.slot(of: names[index].text) ?? 0
          terms.append(try term(cells[index], table.columns[slot].type, copy.format))
        }
        let modification = Self.modification(
          kept.map { names[$0] }, terms, table, copy)
        _ = try engine.modifications.execute(
          try engine.planner.plan(modification, context: context))
      } catch {
        var located = error
        located.span = nil
        located.message = "row \(rowCount + 1): \(error.message)"
        located.hint =
          rowCount > 0
          ? "the \(counted(rowCount, "row")) before it \(agreeing(rowCount, "was", "were")) "
            + "imported" : error.hint
        throw located
      }
      rowCount += 1
    }
    return .tag("\(counted(rowCount, "row")) imported", notices: [])
  }

  /// Builds an INSERT, or for a counter table an UPDATE that increments the counters.
  private static func modification(
    _ names: [Identifier], _ terms: [Term], _ table: TableSchema, _ copy: CopyStatement
  ) -> Modification {
    let attributes = Attributes(timestamp: nil, timeToLive: copy.timeToLive)
    guard table.isCounter else {
      return .insert(
        InsertStatement(
          table: copy.table, source: .values(columns: names, terms: terms), isConditional: false,
          attributes: attributes))
    }
    var statement = UpdateStatement(
      table: copy.table, attributes: attributes, assignments: [], relations: [], condition: .none)
    for (name, term) in zip(names, terms) {
      if table.slot(of: name.text).map({ table.columns[$0].isPrimaryKey }) == true {
        statement.relations.append(
          Relation(left: .column(name), comparison: .equal, value: .term(term), span: name.span))
      } else if term.kind != .null {
        statement.assignments.append(.init(column: name, change: .add(term)))
      }
    }
    return .update(statement)
  }

  private func term(
    _ cell: (value: [UInt8], isQuoted: Bool), _ type: CQLType, _ form: CopyStatement.CSVFormat
  ) throws(EngineError) -> Term {
    let text = String(decoding: cell.value, as: UTF8.self)
    let span = SourceSpan(0..<0)
    if text == form.null, !cell.isQuoted || !text.isEmpty { return Term(kind: .null, span: span) }
    let kind: Constant.Kind
    switch type {
    case .ascii, .text, .inet, .date, .time, .timestamp: kind = .string
    case .blob: kind = .hexadecimal
    case .boolean:
      let isTrue = text.lowercased() == form.booleans.yes.lowercased()
      guard isTrue || text.lowercased() == form.booleans.no.lowercased() else {
        throw .invalidRequest(
          "Boolean styles \(form.booleans.yes),\(form.booleans.no) don't have '\(text)'")
      }
      return Term(
        kind: .constant(Constant(kind: .boolean, text: isTrue ? "true" : "false")), span: span)
    case .uuid, .timeuuid: kind = .uuid
    case .duration: kind = .duration
    case .float, .double, .decimal: kind = .float
    case .list, .set, .map, .tuple, .user, .vector:
      var parser = CQLParser(cell.value)
      let term = try parser.term()
      if parser.token.kind != .end { throw parser.mismatch(expecting: "EOF") }
      return term
    default: kind = .integer
    }
    return Term(kind: .constant(Constant(kind: kind, text: text)), span: span)
  }
}

extension CopyStatement.CSVFormat {
  var dialect: CSVDialect {
    CSVDialect(
      delimiter: delimiter, quote: quote, escape: escape, escapesAnywhere: true,
      opensQuotesAnywhere: true)
  }
}
