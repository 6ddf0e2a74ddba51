import Core
@_spi(_Unicode) import Swift

/// `normalize` and `IS NORMALIZED`, in the forms that keep what a letter is.
///
/// **Source:** Unicode Standard Annex 15.
enum NormalFormFunctions {
  static let functions: [FunctionDefinition] = [
    function("normalize(text) text") { a, _ throws(EngineError) in .text(try normal(a[0], "NFC")) },
    function("normalize(text, text) text") { a, _ throws(EngineError) in
      .text(try normal(a[0], name(a[1])))
    },
    function("is_normalized(text) bool") { a, _ throws(EngineError) in
      .bool(try normal(a[0], "NFC") == bytes(a[0]))
    },
    function("is_normalized(text, text) bool") { a, _ throws(EngineError) in
      .bool(try normal(a[0], name(a[1])) == bytes(a[0]))
    },
  ]

  private static func bytes(_ value: SQLValue) -> [UInt8] {
    if case .text(let bytes) = value { bytes } else { [] }
  }

  private static func name(_ value: SQLValue) -> String {
    String(decoding: bytes(value), as: UTF8.self).uppercased()
  }

  private static func normal(_ value: SQLValue, _ form: String) throws(EngineError) -> [UInt8] {
    let bytes = bytes(value)
    if bytes.allSatisfy({ $0 < 0x80 }) { return bytes }
    let text = String(decoding: bytes, as: UTF8.self)
    var result: [UInt8] = []
    func add(_ scalar: Unicode.Scalar) { result += Array(UTF8.encode(scalar) ?? .init()) }
    switch form {
    case "NFC": for scalar in text._nfc { add(scalar) }
    case "NFD": for scalar in text._nfd { add(scalar) }
    case "NFKC", "NFKD": throw .unsupported("the normalization form \(form)")
    default: throw .sql("22023", "invalid normalization form: \(form)")
    }
    return result
  }
}
