import EngineAPI
import SQLEngine
import SQLSyntax

/// ErrorResponse and NoticeResponse: lists of fields, each a code byte and a string.
///
/// **Source:** PostgreSQL 15, manual, "Error and Notice Message Fields".
extension MessageWriter {
  static let cancelled = "canceling statement due to user request"

  /// - Parameter text: the statement text, used to compute the error position.
  static func write(
    _ error: EngineError, severity: String = "ERROR", in text: [UInt8] = [],
    encoding: ClientEncoding? = nil, to output: inout [UInt8]
  ) {
    var fields = error.fields
    fields[.code] = state(of: error)
    fields[.message] =
      error.category == .interrupted && !isSQLState(error.code) ? cancelled : error.message
    (fields[.detail], fields[.hint], fields[.context]) = (error.detail, error.hint, error.context)
    if let start = error.span?.start, !text.isEmpty, start <= text.count {
      fields[.position] = "\(characterCount(text[..<start]) + 1)"
    } else if error.context == nil, let position = position(ofInternal: fields, in: text) {
      (fields[.position], fields[.internalPosition], fields[.internalQuery]) = (position, nil, nil)
    }
    write("E", severity: severity, fields, encoding, to: &output)
  }

  static func write(_ notice: Notice, encoding: ClientEncoding?, to output: inout [UInt8]) {
    var fields = notice.fields
    let generic: SQLState = notice.severity == .warning ? .warning : .successfulCompletion
    fields[.code] = notice.code ?? generic.rawValue
    (fields[.message], fields[.detail], fields[.hint]) = (
      notice.message, notice.detail, notice.hint
    )
    write("N", severity: notice.severity.rawValue, fields, encoding, to: &output)
  }

  private static func write(
    _ letter: Unicode.Scalar, severity: String, _ fields: DiagnosticFields,
    _ encoding: ClientEncoding?, to output: inout [UInt8]
  ) {
    write(letter, to: &output) { body in
      append("S" + severity, to: &body)
      append("V" + severity, to: &body)
      for (field, value) in fields.sorted {
        append(field.rawValue + value, encoding: encoding, to: &body)
      }
      body.append(0)
    }
  }

  private static func characterCount(_ text: ArraySlice<UInt8>) -> Int {
    text.count { $0 & 0xC0 != 0x80 }
  }

  /// An error in the body of a routine is shown in the statement that defines the routine, if the
  /// body is written there without escapes.
  private static func position(ofInternal fields: DiagnosticFields, in text: [UInt8]) -> String? {
    guard let body = fields[.internalQuery].map({ Array($0.utf8) }), body.count < text.count,
      let offset = fields[.internalPosition].flatMap({ Int($0) })
    else { return nil }
    let starts = (1...(text.count - body.count)).filter {
      "$'".utf8.contains(text[$0 - 1]) && text[$0...].starts(with: body)
    }
    return starts.count == 1 ? "\(characterCount(text[..<starts[0]]) + offset)" : nil
  }

  private static func isSQLState(_ code: String) -> Bool {
    code.utf8.count == 5
      && code.utf8.allSatisfy { (48...57).contains($0) || (65...90).contains($0) }
  }

  /// The error's SQLSTATE, or a generic one for its category if it has none.
  private static func state(of error: EngineError) -> String {
    if isSQLState(error.code) { return error.code }
    return genericState(of: error.category).rawValue
  }

  private static func genericState(of category: EngineError.Category) -> SQLState {
    switch category {
    case .syntax: .syntaxError
    case .reference: .undefinedObject
    case .constraint: .integrityConstraintViolation
    case .conflict: .serializationFailure
    case .corruption: .dataCorrupted
    case .device: .ioError
    case .limit: .programLimitExceeded
    case .unsupported: .featureNotSupported
    case .interrupted: .queryCanceled
    case .usage: .internalError
    }
  }
}
