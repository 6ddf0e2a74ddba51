/// The functions that implement operators, which can also be called by name: `int4pl(1, 2)`,
/// `texteq('a', 'b')`.
///
/// **Source:** PostgreSQL 15, pg_operator.dat: `oprcode`.
enum OperatorFunctions {
  static var functions: [FunctionDefinition] { comparisons + arithmetic + texts + minMaxFunctions }

  /// The function name prefix of each comparable type, including any underscore before the operator
  /// suffix.
  private static let compared: [(prefix: String, type: TypeID)] = [
    ("bool", .bool), ("int2", .int2), ("int4", .int4), ("int8", .int8), ("float4", .float4),
    ("float8", .float8), ("numeric_", .numeric), ("name", .name), ("bpchar", .bpchar),
    ("bytea", .bytea), ("oid", .oid), ("date_", .date), ("time_", .time), ("timetz_", .timetz),
    ("timestamp_", .timestamp), ("timestamptz_", .timestamptz), ("interval_", .interval),
    ("uuid_", .uuid), ("jsonb_", .jsonb), ("text_", .text),
  ]

  private static let orders = [
    ("=", "eq"), ("<>", "ne"), ("<", "lt"), ("<=", "le"), (">", "gt"), (">=", "ge"),
  ]

  private static var comparisons: [FunctionDefinition] {
    compared.flatMap { prefix, type in
      orders.compactMap { symbol, suffix in
        // Unlike `text_lt` and the others, `texteq` and `textne` have no underscore.
        let isPlainText = type == .text && (suffix == "eq" || suffix == "ne")
        return function((isPlainText ? "text" : prefix) + suffix, symbol, type, type)
      }
    }
  }

  private static var arithmetic: [FunctionDefinition] {
    let signs = [("+", "pl"), ("-", "mi"), ("*", "mul"), ("/", "div"), ("%", "mod")]
    let numbers: [(String, TypeID)] = [
      ("int2", .int2), ("int4", .int4), ("int8", .int8), ("float4", .float4), ("float8", .float8),
    ]
    let numeric = [
      ("+", "add"), ("-", "sub"), ("*", "mul"), ("/", "div"), ("%", "mod"),
    ]
    return numbers.flatMap { prefix, type in
      signs.compactMap { function(prefix + $1, $0, type, type) }
    }
      + numeric.compactMap { function("numeric_" + $1, $0, .numeric, .numeric) }
      + [
        function("date_pli", "+", .date, .int4), function("date_mii", "-", .date, .int4),
        function("date_mi", "-", .date, .date), function("interval_pl", "+", .interval, .interval),
        function("interval_mi", "-", .interval, .interval),
        function("timestamp_mi", "-", .timestamp, .timestamp),
        function("timestamptz_mi", "-", .timestamptz, .timestamptz),
        function("timestamp_pl_interval", "+", .timestamp, .interval),
        function("timestamp_mi_interval", "-", .timestamp, .interval),
        function("timestamptz_pl_interval", "+", .timestamptz, .interval),
        function("timestamptz_mi_interval", "-", .timestamptz, .interval),
      ].compactMap { $0 }
  }

  private static let patterns = [
    ("textlike", "~~"), ("textnlike", "!~~"), ("texticlike", "~~*"), ("texticnlike", "!~~*"),
    ("textregexeq", "~"), ("textregexne", "!~"), ("texticregexeq", "~*"), ("texticregexne", "!~*"),
  ]

  /// The collation-dependent operators, keyed by function name.
  static let textOperators: [String: String] = Dictionary(
    uniqueKeysWithValues: patterns
      + orders.flatMap { symbol, suffix in
        ["text", "text_", "bpchar", "name"].map { ($0 + suffix, symbol) }
      })

  private static var texts: [FunctionDefinition] {
    [function("textcat", "||", .text, .text), function("byteacat", "||", .bytea, .bytea)]
      .compactMap { $0 } + patterns.compactMap { function($0, $1, .text, .text) }
  }

  /// The transition functions of `min` and `max`, such as `int4smaller` and `int4larger`.
  private static var minMaxFunctions: [FunctionDefinition] {
    let types: [(String, TypeID)] = [
      ("int2", .int2), ("int4", .int4), ("int8", .int8), ("float4", .float4), ("float8", .float8),
      ("numeric_", .numeric), ("date_", .date), ("timestamp_", .timestamp),
      ("timestamptz_", .timestamptz), ("interval_", .interval), ("text_", .text), ("oid", .oid),
    ]
    return types.flatMap { prefix, type in
      [("smaller", -1), ("larger", 1)].map { suffix, wanted in
        definition("\(prefix)\(suffix)", [type, type], type, .immutable) { values, call, _ in
          let comparedAs = SQLType(type).collated(call.collation).comparedAs
          let order = ValueOrder.compare(values[0], values[1], as: comparedAs)
          return order * wanted > 0 ? values[0] : values[1]
        }
      }
    }
  }

  /// - Returns: nil if there is no such operator.
  private static func function(_ name: String, _ symbol: String, _ left: TypeID, _ right: TypeID)
    -> FunctionDefinition?
  {
    let known = OperatorRegistry.overloads(of: symbol).first {
      $0.left == left && $0.right == right
    }
    guard let known else { return nil }
    var function = definition(name, [left, right], known.result, known.volatility, known.body)
    function.vectorBody = known.vectorBody
    function.isStrict = known.isStrict
    return function
  }

  private static func definition(
    _ name: String, _ arguments: [TypeID], _ result: TypeID, _ volatility: Volatility,
    _ body: @escaping TypedScalarBody
  ) -> FunctionDefinition {
    FunctionDefinition(
      name: name, arguments: arguments, argumentNames: [], isVariadic: false, defaults: [],
      result: result, outputs: [], returnsSet: false, isStrict: true, volatility: volatility,
      implementation: .typedScalar(body))
  }
}
