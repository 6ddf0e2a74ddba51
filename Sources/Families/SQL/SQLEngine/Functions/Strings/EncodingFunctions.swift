import EngineAPI

/// Functions that convert between character encodings or look up their names.
enum EncodingFunctions {
  static let functions: [FunctionDefinition] = [
    function("convert_from(bytea, name) text") { a, _ throws(EngineError) in
      .text(try decoded(a[0].bytes, from: a[1]))
    },
    function("convert_to(text, name) bytea") { a, _ throws(EngineError) in
      .text(try encoded(a[0].bytes, to: a[1]))
    },
    function("convert(bytea, name, name) bytea") { a, _ throws(EngineError) in
      .text(try encoded(try decoded(a[0].bytes, from: a[1]), to: a[2]))
    },
    function("length(bytea, name) int4") { a, _ throws(EngineError) in
      .int(UTF8Text.characterCount(try decoded(a[0].bytes, from: a[1])))
    },
    function("getdatabaseencoding() name", .stable) { _, _ in .text("UTF8") },
    function("pg_client_encoding() name", .stable) { _, context in
      .text(context.catalog.setting("client_encoding") ?? "UTF8")
    },
    function("pg_char_to_encoding(name) int4", .stable) { a, _ in
      .int(ClientEncoding.canonicalName(a[0].string).flatMap(ClientEncoding.names.firstIndex) ?? -1)
    },
    function("pg_encoding_max_length(int4) int4") { a, _ in
      let (names, number) = (ClientEncoding.names, a[0].position)
      guard names.indices.contains(number) else { return .null }
      return .int(ClientEncoding.multibyteLengthMax[names[number]] ?? 1)
    },
    function("pg_encoding_to_char(int4) name") { a, _ in
      let (names, number) = (ClientEncoding.names, a[0].position)
      return .text(names.indices.contains(number) ? names[number] : "")
    },
  ]

  private static func encoding(_ name: SQLValue, side: String) throws(EngineError)
    -> ClientEncoding?
  {
    guard let canonical = ClientEncoding.canonicalName(name.string) else {
      throw .invalidParameter("invalid \(side) encoding name \"\(name.string)\"")
    }
    return try ClientEncoding.named(canonical)
  }

  private static func decoded(_ bytes: [UInt8], from name: SQLValue) throws(EngineError) -> [UInt8]
  {
    let text = try encoding(name, side: "source")?.decoded(bytes.span) ?? bytes
    if let bad = UTF8Text.firstInvalid(text) { throw .invalidUTF8(bad) }
    return text
  }

  private static func encoded(_ text: [UInt8], to name: SQLValue) throws(EngineError) -> [UInt8] {
    try encoding(name, side: "destination")?.encoded(text) ?? text
  }
}
