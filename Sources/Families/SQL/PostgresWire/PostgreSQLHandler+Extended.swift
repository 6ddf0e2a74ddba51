import EngineAPI
import RemoteClient
import SQLEngine
import Server
import Workbench

/// Statements in steps: Parse, Bind, Describe, Execute, Close.
extension PostgreSQLHandler {
  func parse(_ reader: inout MessageReader) throws(EngineError) {
    let name = try reader.bytesOfText()
    let text = try reader.bytesOfText()
    let types = try reader.list { (reader) throws(EngineError) in try reader.integer(UInt32.self) }
    try reader.finish()
    let key = String(decoding: name, as: UTF8.self)
    do throws(EngineError) {
      guard let preparing else { return }
      let outline = try preparing.outline(of: text.span, parameterTypes: types)
      let driven = DriverText(
        text: text, types: outline.parameterTypes, columns: outline.columns,
        isEmpty: try preparing.statements(in: text.span).isEmpty, session: sessionIdentity)
      if !name.isEmpty, !driven.isEmpty { try keep(driven, under: key) }
      statements[key] = driven
    } catch { return fail(error, in: text) }
    MessageWriter.write("1", to: &connection.output)
  }

  /// The engine knows statements by their names, too: DEALLOCATE and EXECUTE name them.
  private func keep(_ statement: DriverText, under name: String) throws(EngineError) {
    let request = DriverRequest.prepare(name: name, text: statement.text, types: statement.types)
    if case .failure(let error)? = ask(request).result { throw error }
  }

  /// A statement that Parse or PREPARE has made.
  /// - Throws: 26000.
  private func statement(_ name: String) throws(EngineError) -> DriverText {
    let known = statements[name]
    if name.isEmpty {
      guard let known else {
        throw EngineError("26000", .reference, "unnamed prepared statement does not exist")
      }
      return known
    }
    if let prepared = preparing?.preparedStatement(named: name) {
      return known ?? DriverText(text: prepared.text, types: prepared.parameterTypes)
    }
    guard var known, known.isEmpty || known.session != sessionIdentity else {
      statements[name] = nil
      throw EngineError(
        "26000", .reference, "prepared statement \"\(name)\" does not exist")
    }
    // Going back in time has made a session that has not heard of it.
    if !known.isEmpty {
      try keep(known, under: name)
      known.session = sessionIdentity
      statements[name] = known
    }
    return known
  }

  /// Which of the engine's sessions it is.
  private var sessionIdentity: ObjectIdentifier? { session.map { ObjectIdentifier($0.session) } }

  func bind(_ reader: inout MessageReader) throws(EngineError) {
    let name = try reader.text()
    let source = try reader.text()
    let statement = try statement(source)
    guard name.isEmpty || portals[name] == nil else {
      throw EngineError("42P03", .reference, "cursor \"\(name)\" already exists")
    }
    let forms = ResultForms(areBinary: try formats(&reader))
    let values = try reader.list { (reader) throws(EngineError) -> [UInt8]? in
      let size = Int(try reader.integer(Int32.self))
      return size == -1 ? nil : Array(try reader.take(size))
    }
    let results = ResultForms(areBinary: try formats(&reader))
    try reader.finish()
    guard values.count == statement.types.count else {
      throw EngineError(
        "08P01", .usage,
        "bind message supplies \(values.count) parameters, but prepared statement \"\(source)\" "
          + "requires \(statement.types.count)")
    }
    let outline =
      try preparing?.outline(of: statement.text.span, parameterTypes: statement.types) ?? .nothing
    if !source.isEmpty, let before = statement.columns, outline.columns != before {
      throw EngineError("0A000", .unsupported, MessageWriter.stalePlan)
    }
    portals[name] = Portal(
      statement: statement, outline: outline,
      parameters: try parameters(values, statement.types, forms), forms: results)
    MessageWriter.write("2", to: &connection.output)
  }

  private func formats(_ reader: inout MessageReader) throws(EngineError) -> [Bool] {
    try reader.list { (reader) throws(EngineError) in
      let format = try reader.integer(Int16.self)
      guard (0...1).contains(format) else {
        throw EngineError("22023", .usage, "unsupported format code: \(format)")
      }
      return format == 1
    }
  }

  /// The values as the engine takes them: `$1::23` is the first one, of the type 23.
  private func parameters(_ values: [[UInt8]?], _ types: [UInt32], _ forms: ResultForms)
    throws(EngineError) -> Parameters
  {
    guard !values.isEmpty, let preparing else { return .none }
    var members: [JSON.Member] = []
    for (index, (value, type)) in zip(values, types).enumerated() {
      var json = JSON.null
      if let value {
        json = .string(
          try preparing.text(of: value.span, type: type, isBinary: forms.isBinary(at: index)))
      }
      members.append(JSON.Member("$\(index + 1)::\(type)", json))
    }
    return .named(members)
  }

  func describe(_ reader: inout MessageReader) throws(EngineError) {
    let kind = try reader.integer(UInt8.self)
    let name = try reader.text()
    try reader.finish()
    guard kind == UInt8(ascii: "S") else {
      if let portal = portals[name] { return describe(portal.outline.columns, portal.forms) }
      guard let columns = preparing?.columns(ofCursor: name) else { throw Self.noPortal(name) }
      return describe(columns, ResultForms())
    }
    let statement = try statement(name)
    let outline = try preparing?.outline(
      of: statement.text.span, parameterTypes: statement.types)
    MessageWriter.write("t", to: &connection.output) { body in
      body.append(bigEndian: Int16(truncatingIfNeeded: statement.types.count))
      for type in statement.types { body.append(bigEndian: type) }
    }
    describe(outline?.columns, ResultForms())
  }

  private func describe(_ columns: [Column]?, _ forms: ResultForms) {
    if let columns {
      MessageWriter.write(columns, forms, to: &connection.output)
    } else {
      MessageWriter.write("n", to: &connection.output)
    }
  }

  private static func noPortal(_ name: String) -> EngineError {
    EngineError("34000", .reference, "portal \"\(name)\" does not exist")
  }

  func execute(_ reader: inout MessageReader, before rest: Span<UInt8>) throws(EngineError) {
    let name = try reader.text()
    let rowCountMax = try reader.integer(Int32.self)
    try reader.finish()
    guard let portal = portals[name] else { throw Self.noPortal(name) }
    if portal.execution?.hasEnded == true, portal.outline.columns == nil {
      throw EngineError("55000", .usage, "portal \"\(name)\" cannot be run")
    }
    if !isGrouping, transactionState == .none, portal.execution == nil, !Self.isSync(next: rest) {
      isGrouping = true
      _ = ask(.group)
    }
    activity = PortalRun(portal, rowCountMax: max(0, Int(rowCountMax)), of: self)
  }

  /// Whether the next message that does anything is a Sync: then the statement before is alone.
  private static func isSync(next messages: Span<UInt8>) -> Bool {
    var start = 0
    while start + 5 <= messages.count {
      switch MessageKind(rawValue: messages[start]) {
      case .sync: return true
      case .close, .flush:
        start += 1 + (1..<5).reduce(0) { $0 << 8 | Int(messages[start + $1]) }
      default: return false
      }
    }
    return false
  }

  func close(_ reader: inout MessageReader) throws(EngineError) {
    let kind = try reader.integer(UInt8.self)
    let name = try reader.text()
    try reader.finish()
    if kind == UInt8(ascii: "S") {
      statements[name] = nil
      if !name.isEmpty { _ = ask(.deallocate(name: name)) }
    } else {
      portals[name] = nil
    }
    MessageWriter.write("3", to: &connection.output)
  }
}

/// A statement as a driver has sent it.
struct DriverText {
  var text: [UInt8]
  var types: [UInt32]
  /// What it gave when it was parsed; nil for no rows.
  var columns: [Column]?
  /// There is no statement in it.
  var isEmpty = false
  /// The engine's session that has heard of it.
  var session: ObjectIdentifier?
}

/// A statement with its parameters: what Execute runs, at once or some rows at a time.
final class Portal {
  let statement: DriverText
  let outline: StatementOutline
  let parameters: Parameters
  let forms: ResultForms
  /// From the first Execute on.
  var execution: Execution?

  init(
    statement: DriverText, outline: StatementOutline, parameters: Parameters, forms: ResultForms
  ) {
    self.statement = statement
    self.outline = outline
    self.parameters = parameters
    self.forms = forms
  }
}

/// An Execute.
final class PortalRun: Activity {
  private unowned let dialogue: PostgreSQLHandler
  private let portal: Portal
  private let execution: Execution

  init(_ portal: Portal, rowCountMax: Int, of dialogue: PostgreSQLHandler) {
    self.portal = portal
    self.dialogue = dialogue
    execution =
      portal.execution
      ?? Execution(
        portal.statement.text, portal.outline.transfer, parameters: portal.parameters,
        forms: portal.forms, describesRows: false, of: dialogue)
    portal.execution = execution
    execution.resume(rowCountMax: rowCountMax)
  }

  var intake: CopyLoader? { execution.intake }

  func interrupt() { execution.interrupt() }

  func proceed() -> ActivityProgress {
    switch execution.proceed() {
    case .waits: return .waits
    case .listens: return .listens
    case .ended, .suspended: return .done
    case .failed(let error):
      dialogue.fail(error, in: portal.statement.text)
      return .done
    }
  }
}
