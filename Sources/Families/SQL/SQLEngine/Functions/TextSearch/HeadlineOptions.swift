import EngineAPI

/// The options of `ts_headline`, such as `MaxWords=7, StartSel='<em>'`.
///
/// **Source:** PostgreSQL 15, manual, "Highlighting Results".
struct HeadlineOptions {
  var startMark = Array("<b>".utf8)
  var endMark = Array("</b>".utf8)
  var delimiter = Array(" ... ".utf8)
  var wordCountMax = 35
  var wordCountMin = 15
  var shortWordSizeBytes = 3
  var fragmentCountMax = 0
  var marksAll = false

  init(parsing text: [UInt8], _ context: inout EvaluationContext) throws(EngineError) {
    var rest = text[...]
    while true {
      rest = rest.drop { ASCII.isSpace($0) || $0 == UInt8(ascii: ",") }
      if rest.isEmpty { break }
      guard let (key, value) = Self.option(from: &rest) else {
        throw .syntax(
          "invalid parameter list format: \"\(String(decoding: text, as: UTF8.self))\"")
      }
      try set(String(decoding: key, as: UTF8.self), to: value, &context)
    }
    guard !marksAll else { return }
    let rules = [
      (wordCountMin < wordCountMax, "MinWords should be less than MaxWords"),
      (wordCountMin > 0, "MinWords should be positive"),
      (shortWordSizeBytes >= 0, "ShortWord should be >= 0"),
      (fragmentCountMax >= 0, "MaxFragments should be >= 0"),
    ]
    for (holds, message) in rules where !holds { throw .invalidParameter(message) }
  }

  private mutating func set(_ key: String, to value: [UInt8], _ context: inout EvaluationContext)
    throws(EngineError)
  {
    func number() throws(EngineError) -> Int {
      Int(try TextForm.parse(value, as: .int4, &context).integer)
    }
    switch key.lowercased() {
    case "startsel": startMark = value
    case "stopsel": endMark = value
    case "fragmentdelimiter": delimiter = value
    case "maxwords": wordCountMax = try number()
    case "minwords": wordCountMin = try number()
    case "shortword": shortWordSizeBytes = try number()
    case "maxfragments": fragmentCountMax = try number()
    case "highlightall":
      let word = String(decoding: value, as: UTF8.self).lowercased()
      marksAll = ["1", "on", "true", "t", "y", "yes"].contains(word)
    default: throw .invalidParameter("unrecognized headline parameter: \"\(key)\"")
    }
  }

  /// Consumes `key = value`.
  private static func option(from rest: inout ArraySlice<UInt8>) -> ([UInt8], [UInt8])? {
    guard let key = word(from: &rest, endingAt: UInt8(ascii: "=")) else { return nil }
    rest = rest.drop(while: ASCII.isSpace)
    guard rest.popFirst() == UInt8(ascii: "=") else { return nil }
    rest = rest.drop(while: ASCII.isSpace)
    if rest.starts(with: "E'".utf8) { rest.removeFirst() }
    return word(from: &rest, endingAt: UInt8(ascii: ",")).map { (key, $0) }
  }

  /// Consumes a bare or quoted word. Doubling escapes a quote, and a backslash in single quotes.
  private static func word(from rest: inout ArraySlice<UInt8>, endingAt end: UInt8) -> [UInt8]? {
    guard let first = rest.popFirst() else { return nil }
    guard first == UInt8(ascii: "'") || first == UInt8(ascii: "\"") else {
      let tail = rest.prefix { $0 != end && !ASCII.isSpace($0) }
      rest = rest.dropFirst(tail.count)
      return [first] + tail
    }
    var word: [UInt8] = []
    while let byte = rest.popFirst() {
      let canDouble = byte == first || byte == UInt8(ascii: "\\") && first == UInt8(ascii: "'")
      if canDouble, rest.first == byte {
        rest.removeFirst()
      } else if byte == first {
        return word
      }
      word.append(byte)
    }
    return nil
  }
}
