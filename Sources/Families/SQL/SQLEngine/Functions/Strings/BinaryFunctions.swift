import EngineAPI
import SQLSyntax

/// The bytea functions that are not in ``MiscellaneousFunctions``.
enum BinaryFunctions {
  static var functions: [FunctionDefinition] { parts + trims + EncodingFunctions.functions }

  private static func slice(_ bytes: [UInt8], from start: Int, count: Int?)
    throws(EngineError) -> SQLValue
  {
    if let count, count < 0 { throw .sql(.substringError, "negative substring length not allowed") }
    let first = max(start, 1) - 1
    let end = count.map { min(bytes.count, start - 1 + $0) } ?? bytes.count
    return .text(first < end ? Array(bytes[first..<end]) : [])
  }

  private static func overlay(_ a: [SQLValue]) throws(EngineError) -> SQLValue {
    let count = a.count > 3 ? a[3].position : a[1].bytes.count
    if a[2].position <= 0 { throw .sql(.substringError, "negative substring length not allowed") }
    let head = try slice(a[0].bytes, from: 1, count: a[2].position - 1).bytes
    let tail = try slice(a[0].bytes, from: a[2].position + count, count: nil).bytes
    return .text(head + a[1].bytes + tail)
  }

  private static let parts: [FunctionDefinition] = [
    function("substring(bytea, int4) bytea") { a, _ throws(EngineError) in
      try slice(a[0].bytes, from: a[1].position, count: nil)
    },
    function("substr(bytea, int4) bytea") { a, _ throws(EngineError) in
      try slice(a[0].bytes, from: a[1].position, count: nil)
    },
    function("substr(bytea, int4, int4) bytea") { a, _ throws(EngineError) in
      try slice(a[0].bytes, from: a[1].position, count: a[2].position)
    },
    function("overlay(bytea, bytea, int4) bytea") { a, _ throws(EngineError) in try overlay(a) },
    function("overlay(bytea, bytea, int4, int4) bytea") { a, _ throws(EngineError) in
      try overlay(a)
    },
    function("position(bytea, bytea) int4") { a, _ in
      .int(StringFunctions.offset(of: a[1].bytes, in: a[0].bytes, from: 0).map { $0 + 1 } ?? 0)
    },
  ]

  private static func trimmed(_ a: [SQLValue], left: Bool, right: Bool) -> SQLValue {
    let set = Set(a[1].bytes)
    var bytes = a[0].bytes[...]
    if left { bytes = bytes.drop { set.contains($0) } }
    while right, let last = bytes.last, set.contains(last) { bytes.removeLast() }
    return .text(Array(bytes))
  }

  private static let trims: [FunctionDefinition] = [
    function("btrim(bytea, bytea) bytea") { a, _ in trimmed(a, left: true, right: true) },
    function("ltrim(bytea, bytea) bytea") { a, _ in trimmed(a, left: true, right: false) },
    function("rtrim(bytea, bytea) bytea") { a, _ in trimmed(a, left: false, right: true) },
  ]

}

extension UTF8Text {
  /// Returns the first invalid UTF-8 sequence, or nil if all the bytes are valid.
  static func firstInvalid(_ bytes: [UInt8]) -> [UInt8]? {
    var index = 0
    while index < bytes.count {
      let lead = bytes[index]
      let length = lead < 0x80 ? 1 : lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2
      let part = Array(bytes[index..<min(bytes.count, index + length)])
      if lead == 0 || String(validating: part, as: UTF8.self) == nil { return part }
      index += length
    }
    return nil
  }
}
