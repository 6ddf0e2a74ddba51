import EngineAPI

/// The native functions by name. `token`, the JSON functions and the similarity functions are not
/// here, because their types depend on the call.
///
/// Functions are declared by their Cassandra 5 names, such as `to_date`. Each also has its older
/// name, which lacks the underscores.
enum FunctionRegistry {
  static let functions: [String: [Function]] = Dictionary(
    grouping: (times + blobs).flatMap(withOlderName) + aggregates, by: \.name)

  private static func withOlderName(_ function: Function) -> [Function] {
    var older = function
    older.name.removeAll { $0 == "_" }
    return older.name == function.name ? [function] : [function, older]
  }

  /// The names of all native functions, sorted.
  static let names: [String] =
    (Array(functions.keys) + ["from_json", "fromjson", "to_json", "tojson", "token"]
    + VectorSimilarity.allCases.map(\.functionName)).sorted()

  /// The native types for which functions have overloads, in Cassandra's declaration order.
  static let nativeTypes: [CQLType] = [
    .ascii, .bigint, .blob, .boolean, .counter, .date, .decimal, .double, .duration, .float, .inet,
    .int, .smallint, .text, .time, .timestamp, .timeuuid, .tinyint, .uuid, .varint,
  ]

  private static let aggregates: [Function] =
    nativeTypes.flatMap { type in
      [
        Function(
          name: "count", argumentTypes: [type], returnType: .bigint, body: .aggregate(.count)),
        Function(
          name: "max", argumentTypes: [type], returnType: type, body: .aggregate(.maximum(type))),
        Function(
          name: "min", argumentTypes: [type], returnType: type, body: .aggregate(.minimum(type))),
      ]
    }
    + CQLType.numericTypes.flatMap { type in
      [
        Function(
          name: "sum", argumentTypes: [type], returnType: type, body: .aggregate(.sum(type))),
        Function(
          name: "avg", argumentTypes: [type], returnType: type, body: .aggregate(.average(type))),
      ]
    }

  /// `int_as_blob` and `blob_as_int` for each type; text also as varchar.
  private static let blobs: [Function] = nativeTypes.filter { $0 != .blob }.flatMap { type in
    (type == .text ? ["text", "varchar"] : [type.name]).flatMap { name in
      [
        Function(
          name: "\(name)_as_blob", argumentTypes: [type], returnType: .blob,
          body: .scalar { (arguments, _) in arguments[0] }),
        Function(
          name: "blob_as_\(name)", argumentTypes: [.blob], returnType: type,
          body: .scalar { (arguments, _) throws(EngineError) in
            try blob(arguments[0], as: type, function: "blobas\(name)")
          }),
      ]
    }
  }

  private static func blob(
    _ bytes: [UInt8]?, as type: CQLType, function: String
  ) throws(EngineError) -> [UInt8]? {
    guard let bytes else { return nil }
    do throws(EngineError) { try type.validate(bytes) } catch {
      throw .invalidRequest(
        "In call to function system.\(function), value \(CQLType.blob.literal(bytes)) is not a "
          + "valid binary representation for type \(type.name)")
    }
    return bytes
  }
}
