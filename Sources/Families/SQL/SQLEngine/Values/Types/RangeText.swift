import EngineAPI
import SQLSyntax

/// The text form of ranges: `[1,5)`, `(,)`, `empty`, and of multiranges: `{[1,5),[7,9)}`.
enum RangeText {
  static func parse(_ text: [UInt8], as type: RangeType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLRange
  {
    let body = Blanks.trimmed(text)
    if String(decoding: body, as: UTF8.self).lowercased() == "empty" { return .empty }
    func malformed(_ detail: String) -> EngineError {
      .sql(
        .invalidTextRepresentation,
        "malformed range literal: \"\(String(decoding: text, as: UTF8.self))\"",
        detail: detail)
    }
    guard let first = body.first, first == UInt8(ascii: "[") || first == UInt8(ascii: "(") else {
      throw malformed("Missing left parenthesis or bracket.")
    }
    var index = body.startIndex + 1
    let lower = try RecordText.item(body, &index, isBound: true, malformed)
    guard index < body.endIndex, body[index] == UInt8(ascii: ",") else {
      throw malformed("Missing comma after lower bound.")
    }
    index += 1
    let upper = try RecordText.item(body, &index, isBound: true, malformed)
    guard index < body.endIndex, body[index] == UInt8(ascii: "]") || body[index] == 41 else {
      throw malformed("Too many commas.")
    }
    let closing = body[index]
    guard index + 1 == body.endIndex else {
      throw malformed("Junk after right parenthesis or bracket.")
    }
    func bound(_ text: [UInt8]?) throws(EngineError) -> SQLValue {
      guard let text else { return .null }
      return try TextForm.parse(text, as: type.subtype, &context)
    }
    return try type.range(
      from: try bound(lower), first == UInt8(ascii: "["), to: try bound(upper),
      closing == UInt8(ascii: "]"))
  }

  static func printed(_ range: SQLRange, subtype: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    if range.isEmpty { return Array("empty".utf8) }
    var result: [UInt8] = [UInt8(ascii: range.lowerIsInclusive ? "[" : "(")]
    if let lower = range.lower {
      RecordText.appendRangeBound(try TextForm.printed(lower, as: subtype, &context), to: &result)
    }
    result.append(UInt8(ascii: ","))
    if let upper = range.upper {
      RecordText.appendRangeBound(try TextForm.printed(upper, as: subtype, &context), to: &result)
    }
    result.append(UInt8(ascii: range.upperIsInclusive ? "]" : ")"))
    return result
  }

  static func printed(_ ranges: [SQLRange], subtype: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    var result: [UInt8] = [UInt8(ascii: "{")]
    for (index, range) in ranges.enumerated() {
      if index > 0 { result.append(UInt8(ascii: ",")) }
      result += try printed(range, subtype: subtype, &context)
    }
    result.append(UInt8(ascii: "}"))
    return result
  }

  static func parseMultirange(
    _ text: [UInt8], of type: RangeType, _ context: inout EvaluationContext
  ) throws(EngineError) -> [SQLRange] {
    let body = Blanks.trimmed(text)
    func malformed(_ detail: String) -> EngineError {
      .sql(
        .invalidTextRepresentation,
        "malformed multirange literal: \"\(String(decoding: text, as: UTF8.self))\"",
        detail: detail)
    }
    guard body.first == UInt8(ascii: "{") else { throw malformed("Missing left brace.") }
    var rest = body.dropFirst().drop(while: Blanks.contains)
    var ranges: [SQLRange] = []
    var separator = rest.first == UInt8(ascii: "}") ? rest.popFirst() : UInt8(ascii: ",")
    while separator == UInt8(ascii: ",") {
      rest = rest.drop(while: Blanks.contains)
      let end = try endOfRange(in: rest, malformed)
      ranges.append(try parse(Array(rest[..<end]), as: type, &context))
      rest = rest[end...].drop(while: Blanks.contains)
      separator = rest.popFirst()
    }
    guard separator != nil else { throw malformed("Unexpected end of input.") }
    guard separator == UInt8(ascii: "}") else {
      throw malformed("Expected comma or end of multirange.")
    }
    guard rest.isEmpty else { throw malformed("Junk after closing right brace.") }
    return SQLRange.merged(ranges)
  }

  /// The index just after the range at the start of the text.
  private static func endOfRange(in text: ArraySlice<UInt8>, _ malformed: (String) -> EngineError)
    throws(EngineError) -> Int
  {
    if text.prefix(5).map({ ASCII.lowercased($0) }) == Array("empty".utf8) {
      return text.startIndex + 5
    }
    if let first = text.first, !"[(".utf8.contains(first) {
      throw malformed("Expected range start.")
    }
    var (isQuoted, isEscaped) = (false, false)
    for index in text.indices {
      if isEscaped || text[index] == UInt8(ascii: "\\") {
        isEscaped.toggle()
      } else if text[index] == UInt8(ascii: "\"") {
        isQuoted.toggle()
      } else if !isQuoted, "])".utf8.contains(text[index]) {
        return index + 1
      }
    }
    throw malformed("Unexpected end of input.")
  }
}

extension RecordText {
  /// Quotes a range bound like a record field, and also if it contains brackets.
  static func appendRangeBound(_ text: [UInt8], to result: inout [UInt8]) {
    if text.contains(UInt8(ascii: "[")) || text.contains(UInt8(ascii: "]")) {
      result.append(UInt8(ascii: "\""))
      for byte in text {
        if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { result.append(byte) }
        result.append(byte)
      }
      result.append(UInt8(ascii: "\""))
    } else {
      appendQuoted(text, to: &result)
    }
  }
}
