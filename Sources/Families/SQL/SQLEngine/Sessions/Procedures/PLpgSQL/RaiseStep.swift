import EngineAPI
import SQLSyntax

extension PLpgSQLCompiler {
  func raiseStep(_ raise: PLpgSQLStatement.Raise) throws(EngineError) -> any PLpgSQLStep {
    var state: String?
    var name: String?
    switch raise.condition {
    case .state(let code)?:
      state = code
      name = code
    case .named(let condition)?:
      state = try Self.states(named: condition.text).first
      name = condition.text
    case nil: break
    }
    return RaiseStep(
      raise, state: state, name: name, arguments: raise.arguments.map { code($0) },
      options: raise.options.map { ($0.option, code($0.value)) })
  }
}

/// A RAISE statement, which reports a message or throws an error.
final class RaiseStep: PLpgSQLStep {
  private let syntax: PLpgSQLStatement.Raise
  private let state: String?
  private let name: String?
  private let arguments: [PLpgSQLCode]
  private let options: [(option: PLpgSQLStatement.Raise.Option, value: PLpgSQLCode)]

  init(
    _ syntax: PLpgSQLStatement.Raise, state: String?, name: String?, arguments: [PLpgSQLCode],
    options: [(PLpgSQLStatement.Raise.Option, PLpgSQLCode)]
  ) {
    self.syntax = syntax
    self.state = state
    self.name = name
    self.arguments = arguments
    self.options = options.map { (option: $0.0, value: $0.1) }
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    if syntax.isRethrow {
      guard let handled = frame.handled.last else {
        throw .sql(
          .stackedDiagnosticsAccessedWithoutActiveHandler,
          "RAISE without parameters cannot be used outside an exception handler")
      }
      for line in handled.innerContext { frame.session.routines.addErrorContext(line) }
      (frame.line, frame.activity) = handled.location
      throw handled.error
    }
    var code = state
    var name = self.name
    var message = try syntax.format.map { (format) throws(EngineError) in
      try formatted(format, frame)
    }
    var texts: [PLpgSQLStatement.Raise.Option: String] = [:]
    for (option, value) in options {
      guard case .text(let bytes) = try frame.value(value, as: .text) else {
        throw .sql(.nullValueNotAllowed, "RAISE statement option cannot be null")
      }
      let text = String(decoding: bytes, as: UTF8.self)
      guard texts[option] == nil, option != .message || message == nil,
        option != .errcode || code == nil
      else {
        throw .sql(
          .syntaxError, "RAISE option already specified: \(option.rawValue.uppercased())")
      }
      texts[option] = text
      if option == .message { message = text }
      if option == .errcode { (code, name) = try Self.state(of: text) }
    }
    let fields: DiagnosticFields = [
      .schema: texts[.schema], .table: texts[.table], .column: texts[.column],
      .dataType: texts[.datatype], .constraint: texts[.constraint], .routine: "exec_stmt_raise",
      .file: #fileID, .line: "\(#line)",
    ]
    if syntax.level == .exception, code == nil { code = SQLState.raiseException.rawValue }
    let generic: SQLState = syntax.level == .warning ? .warning : .successfulCompletion
    let error = EngineError.sql(
      code: code ?? generic.rawValue,
      message ?? name ?? code ?? SQLState.successfulCompletion.rawValue,
      hint: texts[.hint], detail: texts[.detail]
    ).with(fields)
    if syntax.level == .exception { throw error }
    addNotice(error, to: frame.session)
    return .next
  }

  /// Resolves ERRCODE, which is either an SQLSTATE code or a condition name.
  private static func state(of text: String) throws(EngineError) -> (String, String) {
    let isState =
      text.utf8.count == 5
      && text.utf8.allSatisfy { byte in
        byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
          || byte >= UInt8(ascii: "A") && byte <= UInt8(ascii: "Z")
      }
    if isState { return (text, text) }
    guard let state = try PLpgSQLCompiler.states(named: text).first else {
      throw .sql(.undefinedObject, "unrecognized exception condition \"\(text)\"")
    }
    return (state, text)
  }

  private func addNotice(_ raised: EngineError, to session: SQLSession) {
    var notice = Notice(
      raised.message, severity: .init(rawValue: syntax.level.rawValue.uppercased()) ?? .notice,
      code: raised.code, detail: raised.detail, hint: raised.hint)
    guard session.settings.sends(notice: notice) else { return }
    if session.isDriver {
      notice.driverFields = raised.with([.context: session.routines.callStack]).driverFields
    }
    session.notices.append(notice)
  }

  /// Replaces each `%` in the format with an argument, and `%%` with a literal `%`.
  private func formatted(_ format: String, _ frame: PLpgSQLFrame) throws(EngineError) -> String {
    var result: [UInt8] = []
    var next = 0
    let bytes = Array(format.utf8)
    var index = 0
    while index < bytes.count {
      defer { index += 1 }
      guard bytes[index] == UInt8(ascii: "%") else {
        result.append(bytes[index])
        continue
      }
      if index + 1 < bytes.count, bytes[index + 1] == UInt8(ascii: "%") {
        result.append(UInt8(ascii: "%"))
        index += 1
        continue
      }
      guard next < arguments.count else { continue }
      let (value, type) = try frame.typedValue(arguments[next])
      next += 1
      result +=
        value.isNull
        ? Array("<NULL>".utf8)
        : try TextForm.printed(value, as: type, &frame.session.evaluation)
    }
    return String(decoding: result, as: UTF8.self)
  }
}
