import EngineAPI

/// Errors and notices: fields, each a letter and a text.
///
/// **Source:** PostgreSQL 15, manual, "Error and Notice Message Fields".
extension MessageWriter {
  /// - Parameter text: of the statement, for the place of the error.
  static func write(
    _ error: EngineError, severity: String = "ERROR", in text: [UInt8] = [],
    to output: inout [UInt8]
  ) {
    for notice in error.notices { write(notice: notice, to: &output) }
    write("E", to: &output) { body in
      func field(_ letter: Unicode.Scalar, _ value: String?) {
        guard let value else { return }
        body.append(UInt8(ascii: letter))
        append(value, to: &body)
      }
      field("S", severity)
      field("V", severity)
      field("C", state(of: error))
      field("M", error.category == .interrupted && !isState(error.code) ? cancelled : error.message)
      field("D", error.detail)
      field("H", error.hint)
      if let start = error.span?.start, start < text.count {
        let before = String(decoding: text[..<start], as: UTF8.self)
        field("P", "\(before.unicodeScalars.count + 1)")
      }
      field("W", error.context)
      if error.category == .constraint {
        // Programs ask which one it was, and the message is where the engine says it.
        field(
          "t",
          name(behind: "relation", in: error.message) ?? name(behind: "table", in: error.message))
        field("c", name(behind: "column", in: error.message))
        field("n", name(behind: "constraint", in: error.message))
      }
      // Its SQLSTATE is a general one, so drivers recognize it by the function that reports it.
      if error.message == stalePlan { field("R", "RevalidateCachedQuery") }
      body.append(0)
    }
  }

  static let stalePlan = "cached plan must not change result type"
  static let cancelled = "canceling statement due to user request"

  /// `constraint "shop_pkey"`: what stands in the quotes.
  private static func name(behind word: String, in message: String) -> String? {
    let words = message.split(separator: "\"", omittingEmptySubsequences: false)
    for (index, before) in words.enumerated() where index + 1 < words.count && index % 2 == 0 {
      if before.hasSuffix(word + " ") { return String(words[index + 1]) }
    }
    return nil
  }

  private static func isState(_ code: String) -> Bool {
    code.utf8.count == 5
      && code.utf8.allSatisfy { (48...57).contains($0) || (65...90).contains($0) }
  }

  /// The error's own code, or what PostgreSQL says of such things.
  private static func state(of error: EngineError) -> String {
    if isState(error.code) { return error.code }
    return switch error.category {
    case .syntax: "42601"
    case .reference: "42704"
    case .constraint: "23000"
    case .conflict: "40001"
    case .corruption: "XX001"
    case .device: "58030"
    case .limit: "54000"
    case .unsupported: "0A000"
    case .interrupted: "57014"
    case .usage: "XX000"
    }
  }

  /// Those that drivers tell by their codes.
  private static let warnings = [
    "there is already a transaction in progress": "25001",
    "there is no transaction in progress": "25P01",
  ]

  static func write(notice: String, to output: inout [UInt8]) {
    let remark = Notice(notice)
    write("N", to: &output) { body in
      let fields: [(Unicode.Scalar, String?)] = [
        ("S", remark.severity), ("V", remark.severity),
        ("C", warnings[remark.message] ?? (remark.severity == "WARNING" ? "01000" : "00000")),
        ("M", remark.message),
        ("D", remark.detail), ("H", remark.hint),
      ]
      for case (let letter, let text?) in fields {
        body.append(UInt8(ascii: letter))
        append(text, to: &body)
      }
      body.append(0)
    }
  }
}
