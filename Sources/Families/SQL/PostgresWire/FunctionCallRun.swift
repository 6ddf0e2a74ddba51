import EngineAPI
import SQLEngine
import SQLSyntax
import Server
import Workbench

/// The FunctionCall message, with which libpq and pgjdbc call the functions of large objects.
///
/// The call runs as the statement `SELECT f($1::type, …)`, so it is authorized, journaled and
/// replayed like any other.
///
/// **Source:** PostgreSQL 15, manual, "Frontend/Backend Protocol", "Function Call".
final class FunctionCallRun: Activity {
  private unowned let handler: PostgreSQLHandler
  private let pending: PendingStatementResult

  private static let regprocedure: UInt32 = 2202

  init(_ reader: inout MessageReader, of handler: PostgreSQLHandler) throws(EngineError) {
    self.handler = handler
    let function = Array(try reader.take(4))
    let formats = try handler.formats(&reader)
    let values = try reader.list { (reader) throws(EngineError) -> [UInt8]? in
      let size = Int(try reader.integer(Int32.self))
      return size == -1 ? nil : Array(try reader.take(size))
    }
    let format = try reader.integer(Int16.self)
    try reader.finish()
    guard (0...1).contains(format) else {
      throw EngineError(.invalidParameterValue, .usage, "unsupported format code: \(format)")
    }
    let signature = try handler.preparer?.text(
      of: function.span, type: Self.regprocedure, isBinary: true)
    let text = try Self.statement(calling: signature ?? "")
    let types = try handler.preparer?.outline(of: text.span, parameterTypes: []).parameterTypes
    guard let types, types.count == values.count,
      [1, types.count].contains(formats.areBinary.count)
    else {
      throw EngineError(
        .protocolViolation, .usage,
        "function call message contains \(values.count) arguments but function requires "
          + "\(types?.count ?? 0)")
    }
    pending = handler.submit(
      text, try handler.parameters(values, types, formats),
      ResultFormats(areBinary: [format == 1]))
  }

  /// - Parameter signature: as `regprocedure` prints it, which is the bare OID if it is unknown.
  private static func statement(calling signature: String) throws(EngineError) -> [UInt8] {
    guard signature.hasSuffix(")") else {
      throw EngineError(
        .undefinedFunction, .reference, "function with OID \(signature) does not exist")
    }
    var text = Array("SELECT ".utf8)
    var (isQuoted, count) = (false, 0)
    for byte in signature.utf8 {
      text.append(byte)
      if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
      guard !isQuoted, "(,".utf8.contains(byte), !signature.hasSuffix("()") else { continue }
      count += 1
      text += "$\(count)::".utf8
    }
    return text
  }

  func proceed() -> ActivityProgress {
    guard let result = pending.result else { return .waiting }
    do throws(EngineError) {
      try respond(try result.get())
      handler.activity = SyncActivity(of: handler)
    } catch {
      handler.write(error)
      handler.activity = SyncActivity(of: handler, hasFailed: true)
    }
    return .done
  }

  private func respond(_ outcome: Outcome) throws(EngineError) {
    handler.write(notices: outcome.notices)
    var value: [UInt8]?
    if case .rows(let source) = outcome {
      while let batch = try handler.session?.next(of: source) {
        guard value == nil, batch.rowCount > 0 else { continue }
        value = batch.cell(row: 0, column: 0).map { Array($0) }
      }
    }
    MessageWriter.write("V", to: &handler.connection.output) { body in
      body.append(bigEndian: Int32(truncatingIfNeeded: value?.count ?? -1))
      body += value ?? []
    }
  }
}
