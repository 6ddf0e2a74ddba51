import EngineAPI
import SQLSyntax

/// The input, output, receive, send, and support functions listed in pg_type. Their names come from
/// ``TypeLayout``.
///
/// They are built on first use, because few statements call them. As in PostgreSQL, SQL cannot call
/// those with an argument of type `internal`.
enum TypeFunctions {
  static func overloads(of name: String) -> [FunctionDefinition] {
    let suffixes = ["in", "out", "recv", "send", "_typanalyze", "handler"]
    guard suffixes.contains(where: name.hasSuffix) else { return [] }
    return byName[name].map { [$0] } ?? []
  }

  /// Types whose conversions an index may call.
  private static let immutableTypes: Set<String> = [
    "bool", "int2", "int4", "int8", "numeric", "oid", "uuid", "inet", "cidr", "bit", "varbit",
    "jsonb",
  ]

  static var names: [String] { Array(byName.keys) }

  private static let byName: [String: FunctionDefinition] = {
    let types = BuiltinTypes.byID.keys.filter { $0 < .firstBundled }.sorted()
    let handlers =
      [
        "plpgsql_call_handler() language_handler",
        "heap_tableam_handler(internal) table_am_handler",
      ]
      + ["bt", "hash", "gist", "gin", "spg", "brin"].map {
        "\($0)handler(internal) index_am_handler"
      }
    let generic = [
      ("array_", "anyarray"), ("enum_", "anyenum"), ("range_", "anyrange"),
      ("multirange_", "anymultirange"), ("domain_", "any"),
    ].flatMap { prefix, type in
      let conversions: [TypeLayout.Conversion] =
        type == "any" ? [.input, .receive] : TypeLayout.Conversion.allCases
      return conversions.map { conversion(prefix + $0.rawValue, $0, type, extra: ", oid, int4") }
    }
    return Dictionary(
      (generic + functions(of: types) + handlers.map(internalOnly)).map { ($0.name, $0) }
    ) { first, _ in first }
  }()

  static func functions(of types: [TypeID]) -> [FunctionDefinition] {
    types.compactMap { BuiltinTypes.byID[$0] }.map { TypeLayout($0) }.flatMap {
      conversions(of: $0) + support(of: $0)
    }
  }

  private static func conversions(of type: TypeLayout) -> [FunctionDefinition] {
    guard !type.info.isDomain else { return [] }
    let extra = type.takesModifier || type.info.id == .record ? ", oid, int4" : ""
    return TypeLayout.Conversion.allCases.compactMap { stage in
      type.function(for: stage).map { conversion($0, stage, type.info.name, extra: extra) }
    }
  }

  /// - Parameter extra: the additional arguments of an input function: a type OID and a type
  ///   modifier.
  private static func conversion(
    _ name: String, _ stage: TypeLayout.Conversion, _ type: String, extra: String
  ) -> FunctionDefinition {
    let volatility: Volatility = immutableTypes.contains(type) ? .immutable : .stable
    return switch stage {
    case .input:
      typedFunction("\(name)(cstring\(extra)) \(type)", volatility) {
        a, types, context throws(EngineError) in
        let modifier = a.count > 2 ? Int32(truncatingIfNeeded: a[2].integer) : SQLType.noModifier
        let result = SQLType(types.result.id, modifier: try checked(modifier, of: types.result.id))
        return try TextForm.parse(a[0].bytes, as: result, &context)
      }
    case .output:
      typedFunction("\(name)(\(type)) cstring", volatility) {
        a, types, context throws(EngineError) in
        .text(try TextForm.printed(a[0], as: types.arguments[0], &context))
      }
    case .receive: internalOnly("\(name)(internal\(extra)) \(type)")
    case .send:
      typedFunction("\(name)(\(type)) bytea", volatility) { a, types, context throws(EngineError) in
        .text(try BinaryForm.printed(a[0], as: types.arguments[0], &context))
      }
    }
  }

  /// Only varchar and bpchar modifiers are accepted, because any number in range is valid for them.
  private static func checked(_ modifier: Int32, of type: TypeID) throws(EngineError) -> Int32 {
    if modifier < 0 { return SQLType.noModifier }
    guard type == .varchar || type == .bpchar, (5...10_485_764).contains(modifier) else {
      throw .sql(
        .featureNotSupported, "this type modifier is not supported in a call of an input function",
        hint: "Pass -1 and cast the result.")
    }
    return modifier
  }

  private static func support(of type: TypeLayout) -> [FunctionDefinition] {
    var signatures = [
      type.analyzeFunction.map { "\($0)(internal) bool" },
      type.subscriptFunction.map { "\($0)(internal) internal" },
    ]
    if type.takesModifier {
      signatures += [
        "\(type.info.name)typmodin(cstring[]) int4", "\(type.info.name)typmodout(int4) cstring",
      ]
    }
    return signatures.compactMap { $0.map(internalOnly) }
  }

  private static func internalOnly(_ signature: String) -> FunctionDefinition {
    function(signature) { _, _ throws(EngineError) in
      throw .sql(
        .featureNotSupported, "function \(signature.prefix { $0 != "(" }) cannot be called from SQL"
      )
    }
  }
}
