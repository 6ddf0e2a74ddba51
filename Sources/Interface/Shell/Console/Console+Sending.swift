import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Commands that follow a statement and decide how its result is used: `SELECT 3 AS c \gset`.
extension Console {
  static let sendingCommands = ["g", "gx", "gset", "gexec", "gdesc", "watch"]

  /// Whether a line that follows an unterminated statement sends it.
  static func sends(_ line: String) -> Bool {
    let word = line.dropFirst().prefix { !$0.isWhitespace }
    return sendingCommands.contains(String(word))
  }

  /// Runs a statement as the command after it specifies.
  func send(
    _ statement: Span<UInt8>, as line: String, in conversation: HostedSession, at place: Place?
  ) -> ExitStatus? {
    let words = MetaCall.words(of: variables.substituting(line))
    let argument = words.count > 1 ? words[1] : nil
    do throws(EngineError) {
      switch words.first ?? "" {
      case "\\g" where argument == nil: return run(statement, in: conversation, at: place)
      case "\\gx" where argument == nil:
        return inColumns { run(statement, in: conversation, at: place) }
      case "\\g": try write(statement, to: argument ?? "", in: conversation)
      case "\\gx":
        try inColumns { () throws(EngineError) in
          try write(statement, to: argument ?? "", in: conversation)
        }
      case "\\gset": try setVariables(from: statement, prefix: argument ?? "", in: conversation)
      case "\\gexec": return try runAnswers(of: statement, in: conversation, at: place)
      case "\\gdesc": try describe(statement, in: conversation)
      default:
        return try `repeat`(
          statement, every: argument ?? "2", in: conversation, at: place)
      }
      return nil
    } catch {
      return report(error, in: "", at: place)
    }
  }

  /// One line a column, where results are tables.
  private func inColumns<T, Failure>(_ work: () throws(Failure) -> T) throws(Failure) -> T {
    let before = presentation.format
    if [.aligned, .box, .tsv].contains(before) { presentation.format = .vertical }
    defer { presentation.format = before }
    return try work()
  }

  private func answer(_ statement: Span<UInt8>, in conversation: HostedSession)
    throws(EngineError) -> Outcome
  {
    guard comparison == nil else {
      throw .usage(
        "a comparison has several results, so none can be stored or written to a file",
        hint: "\\compare off ends the comparison.")
    }
    let text =
      variables.substituting(statement) ?? statement.withUnsafeBufferPointer { Array($0) }
    recorder?.record(text.span, in: conversation, of: self)
    do throws(EngineError) {
      defer { recorder?.note(success: true) }
      return try workbench.execute(text.span, in: conversation, files)
    } catch {
      recorder?.note(success: false)
      throw error
    }
  }

  private func rows(_ statement: Span<UInt8>, in conversation: HostedSession) throws(EngineError)
    -> any RowSource
  {
    guard case .rows(let source) = try answer(statement, in: conversation) else {
      throw .usage("the statement does not return rows")
    }
    return source
  }

  private func write(_ statement: Span<UInt8>, to path: String, in conversation: HostedSession)
    throws(EngineError)
  {
    guard !path.hasPrefix("|") else { throw .notThereYet("\\g into a program") }
    let outcome = try answer(statement, in: conversation)
    let file = try files.create(path)
    try renderCheckingFormulas(outcome, to: file)
    try file.finish()
  }

  private func setVariables(
    from statement: Span<UInt8>, prefix: String, in conversation: HostedSession
  ) throws(EngineError) {
    let source = try rows(statement, in: conversation)
    var values: [String?]?
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        guard values == nil else { throw .usage("more than one row returned for \\gset") }
        values = source.columns.indices.map { column in
          batch.cell(row: row, column: column).map { String(decoding: $0, as: UTF8.self) }
        }
      }
    }
    guard let values else { throw .usage("no rows returned for \\gset") }
    for (column, value) in zip(source.columns, values) {
      guard Variables.isName(prefix + column.name) else {
        throw .usage("invalid variable name: \"\(prefix + column.name)\"")
      }
      variables[prefix + column.name] = value
    }
  }

  /// Runs each value of the result as a statement.
  private func runAnswers(
    of statement: Span<UInt8>, in conversation: HostedSession, at place: Place?
  ) throws(EngineError) -> ExitStatus? {
    let source = try rows(statement, in: conversation)
    var texts: [[UInt8]] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        for column in source.columns.indices {
          if let cell = batch.cell(row: row, column: column) { texts.append(Array(cell)) }
        }
      }
    }
    var worst: ExitStatus?
    for text in texts {
      guard let failure = run(text.span, in: conversation, at: place) else { continue }
      worst = failure
      guard keepsGoing else { break }
    }
    return worst
  }

  private func describe(_ statement: Span<UInt8>, in conversation: HostedSession)
    throws(EngineError)
  {
    let source = try rows(statement, in: conversation)
    var batch = RowBatch(columnCount: 2)
    for column in source.columns {
      batch.append(column.name)
      batch.append(column.type)
    }
    let columns = ["Column", "Type"].map { Column($0, type: "text", kind: .text) }
    try render(.rows(RowList(columns: columns, batch: batch)), to: target)
  }

  /// Until Ctrl-C, a failure or a closed output.
  func `repeat`(
    _ statement: Span<UInt8>, every text: String, in conversation: HostedSession, at place: Place?
  ) throws(EngineError) -> ExitStatus? {
    guard let seconds = Double(text), seconds >= 0, seconds < 1e6 else {
      throw .usage("\\watch: incorrect interval value \"\(text)\"")
    }
    while !workbench.interrupt.isSet, !output.isClosed {
      if let failure = run(statement, in: conversation, at: place) { return failure }
      output.flush()
      sleep(Int(seconds * 1000))
      showIdleEvents()
    }
    return nil
  }
}
