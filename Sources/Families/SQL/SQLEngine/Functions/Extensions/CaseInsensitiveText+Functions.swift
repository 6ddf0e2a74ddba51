import EngineAPI

/// The citext functions that are aliases of its operators or of text functions.
extension CaseInsensitiveText {
  static let derivedFunctions: [FunctionDefinition] =
    operatorFunctions + orderFunctions + conversions + regularExpressions + [splitPart, translate]

  /// Compares the folded bytes, as the ordinary operators do.
  static let patternOrder: [OperatorDefinition] = ["<", "<=", ">", ">="].map { symbol in
    typedOperation("citext ~\(symbol)~ citext = bool", .immutable, body(of: symbol, .citext))
  }

  private static func body(of symbol: String, _ right: TypeID) -> TypedScalarBody {
    { a, types, context throws(EngineError) in
      let found = (patterns + OperatorRegistry.overloads(of: symbol)).first {
        $0.name == symbol && $0.left == .citext && $0.right == right
      }
      return try found?.body(a, types, &context) ?? .null
    }
  }

  private static var operatorFunctions: [FunctionDefinition] {
    let order = [("lt", "<"), ("le", "<="), ("gt", ">"), ("ge", ">=")]
    let comparisons = order + [("eq", "="), ("ne", "<>")] + order.map { ("pattern_\($0)", $1) }
    let matches = [("like", "~~"), ("nlike", "!~~"), ("regexeq", "~"), ("regexne", "!~")]
    return comparisons.map {
      typedFunction("citext_\($0)(citext, citext) bool", .immutable, body(of: $1, .citext))
    }
      + matches.flatMap { name, symbol in
        [
          typedFunction(
            "textic\(name)(citext, citext) bool", .immutable, body(of: symbol, .citext)),
          typedFunction("textic\(name)(citext, text) bool", .immutable, body(of: symbol, .text)),
        ]
      }
  }

  private static func order(_ a: [SQLValue]) -> Int { ValueOrder.compare(a[0], a[1], as: .citext) }

  private static let orderFunctions: [FunctionDefinition] = [
    function("citext_cmp(citext, citext) int4") { a, _ in .int(order(a)) },
    function("citext_pattern_cmp(citext, citext) int4") { a, _ in .int(order(a)) },
    function("citext_larger(citext, citext) citext") { a, _ in order(a) > 0 ? a[0] : a[1] },
    function("citext_smaller(citext, citext) citext") { a, _ in order(a) < 0 ? a[0] : a[1] },
    function("citext_hash(citext) int4") { a, _ in
      .int(Int64(Int32(truncatingIfNeeded: Lookup3.hash(CaseMapping.folded(a[0].bytes), seed: 0))))
    },
    function("citext_hash_extended(citext, int8) int8") { a, _ in
      let seed = UInt64(bitPattern: a[1].integer)
      return .int(Int64(bitPattern: Lookup3.hash(CaseMapping.folded(a[0].bytes), seed: seed)))
    },
  ]

  private static let conversions: [FunctionDefinition] = ["bool", "bpchar", "inet"].map { type in
    typedFunction("citext(\(type)) citext") { a, types, context throws(EngineError) in
      try Casts.convert(a[0], types.arguments[0], SQLType(.citext), true, &context)
    }
  }

  /// Looks up the built-in text function with this name and argument count.
  private static func builtin(_ name: String, _ count: Int) -> FunctionDefinition.Implementation? {
    [RegularExpressionFunctions.functions, StringFunctions.functions].joined().first {
      $0.name == name && $0.arguments == Array(repeating: .text, count: count)
    }?.implementation
  }

  /// The flag `i` comes first, so that the caller's `c` overrides it.
  private static func ignoringCase(_ a: [SQLValue], count: Int) -> [SQLValue] {
    a.prefix(count) + [.text([UInt8(ascii: "i")] + (a.count > count ? a[count].bytes : []))]
  }

  private static let regularExpressions: [FunctionDefinition] = ["", ", text"].flatMap { flags in
    let scalars = [
      ("regexp_match", "", "text[]"), ("regexp_split_to_array", "", "text[]"),
      ("regexp_replace", ", text", "text"),
    ].map { name, replacement, result in
      function("\(name)(citext, citext\(replacement)\(flags)) \(result)") {
        a, context throws(EngineError) in
        let arguments = ignoringCase(a, count: replacement.isEmpty ? 2 : 3)
        guard case .scalar(let body)? = builtin(name, arguments.count) else { return .null }
        return try body(arguments, &context)
      }
    }
    let sets = [("regexp_matches", "text[]"), ("regexp_split_to_table", "text")].map {
      name, result in
      setFunction("\(name)(citext, citext\(flags)) setof \(result)") {
        a, types, context throws(EngineError) in
        guard case .set(let body)? = builtin(name, 3) else { return ListProducer([]) }
        return try body(ignoringCase(a, count: 2), types, &context)
      }
    }
    return scalars + sets
  }

  private static let splitPart = function("split_part(citext, citext, int4) text") { a, _ in
    let (text, separator) = (CaseMapping.folded(a[0].bytes), CaseMapping.folded(a[1].bytes))
    var parts: [Range<Int>] = []
    var start = 0
    if separator.isEmpty { parts = text.indices.map { $0..<$0 + 1 } }
    while !separator.isEmpty, let end = StringFunctions.offset(of: separator, in: text, from: start)
    {
      parts.append(start..<end)
      start = end + separator.count
    }
    if !separator.isEmpty { parts.append(start..<text.count) }
    let index = Int(a[2].integer) - 1
    guard parts.indices.contains(index) else { return .null }
    guard separator.isEmpty else { return .text(Array(a[0].bytes[parts[index]])) }
    let characters = UTF8Text.scalars(a[0].bytes)
    return index < characters.count ? .text(UTF8Text.bytes(characters[index...index])) : .null
  }

  private static let translate = function("translate(citext, citext, text) text") {
    a, context throws(EngineError) in
    guard case .scalar(let body)? = builtin("translate", 3) else { return .null }
    let lower = try body([a[0], .text(CaseMapping.folded(a[1].bytes)), a[2]], &context)
    return try body([lower, .text(a[1].bytes.map { ASCII.uppercased($0) }), a[2]], &context)
  }
}
