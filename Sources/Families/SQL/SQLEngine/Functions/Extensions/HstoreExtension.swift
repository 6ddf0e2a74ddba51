import EngineAPI
import SQLSyntax

/// hstore: sets of key/value pairs stored in a single value.
///
/// **Source:** PostgreSQL 15, manual, "hstore".
enum HstoreExtension {
  static let bundle = BundledExtension(
    name: "hstore", version: "1.8", comment: "data type for storing sets of (key, value) pairs",
    functions: constructors + accessors + setReturningFunctions + operatorAliases,
    operators: operators + comparisons,
    types: [.hstore] + BuiltinTypes.indexKeyTypes(prefix: "ghstore"))

  private static func store(_ value: SQLValue) throws(EngineError) -> HstoreText {
    try HstoreText(parsing: value.bytes)
  }

  private static func value(_ store: HstoreText) -> SQLValue { .text(store.text) }

  private static func text(_ bytes: [UInt8]?) -> SQLValue { bytes.map { .text($0) } ?? .null }

  private static func texts(_ values: [SQLValue]) -> SQLValue {
    .array(SQLArray(values, of: .text))
  }

  private static func bytes(_ value: SQLValue) -> [UInt8]? {
    if case .text(let bytes) = value { bytes } else { nil }
  }

  /// Builds an hstore from an array of alternating keys and values.
  static func value(ofPairs array: SQLArray) throws(EngineError) -> SQLValue {
    let parts = array.elements
    guard parts.count % 2 == 0 else {
      throw .sql(.arraySubscriptError, "array must have even number of elements")
    }
    return value(
      HstoreText(
        stride(from: 0, to: parts.count, by: 2).compactMap { index in
          bytes(parts[index]).map { HstoreText.Pair(key: $0, value: bytes(parts[index + 1])) }
        }))
  }

  private static let constructors: [FunctionDefinition] = [
    function("hstore(text, text) hstore", strict: false) { a, _ in
      guard let key = bytes(a[0]) else { return .null }
      return value(HstoreText([HstoreText.Pair(key: key, value: bytes(a[1]))]))
    },
    function("hstore(text[], text[]) hstore") { a, _ throws(EngineError) in
      let (keys, values) = (a[0].array.elements, a[1].array.elements)
      guard keys.count == values.count else {
        throw .sql(.arraySubscriptError, "arrays must have same bounds")
      }
      return value(
        HstoreText(
          zip(keys, values).compactMap { key, value in
            bytes(key).map { HstoreText.Pair(key: $0, value: bytes(value)) }
          }))
    },
    function("hstore(text[]) hstore") { a, _ throws(EngineError) in
      try value(ofPairs: a[0].array)
    },
    function("hstore(record) hstore") { a, context throws(EngineError) in
      var pairs: [HstoreText.Pair] = []
      for (field, cell) in zip(a[0].record.fields, a[0].record.values) {
        let text = cell.isNull ? nil : try TextForm.printed(cell, as: field.type, &context)
        pairs.append(HstoreText.Pair(key: Array(field.name.utf8), value: text))
      }
      return value(HstoreText(pairs))
    },
  ]

  private static let accessors: [FunctionDefinition] = [
    function("akeys(hstore) text[]") { a, _ throws(EngineError) in
      texts(try store(a[0]).pairs.map { .text($0.key) })
    },
    function("avals(hstore) text[]") { a, _ throws(EngineError) in
      texts(try store(a[0]).pairs.map { text($0.value) })
    },
    function("hstore_to_array(hstore) text[]") { a, _ throws(EngineError) in
      .array(try flattened(a[0], isMatrix: false))
    },
    function("hstore_to_matrix(hstore) text[]") { a, _ throws(EngineError) in
      .array(try flattened(a[0], isMatrix: true))
    },
    typedFunction(
      "populate_record(anyelement, hstore) anyelement", strict: false, .stable, populate),
    function("defined(hstore, text) bool") { a, _ throws(EngineError) in
      .bool(try store(a[0])[a[1].bytes]?.value != nil)
    },
    function("slice(hstore, text[]) hstore") { a, _ throws(EngineError) in
      let keys = a[1].array.elements.compactMap(bytes)
      return value(HstoreText(try store(a[0]).pairs.filter { keys.contains($0.key) }))
    },
    function("hstore_to_json(hstore) json") { a, _ throws(EngineError) in
      .text(JSONText.printed(try json(a[0])))
    },
    function("hstore_to_jsonb(hstore) jsonb") { a, _ throws(EngineError) in
      .jsonb(try json(a[0]))
    },
  ]

  /// The functions that are aliases of operators.
  private static let operatorAliases: [FunctionDefinition] = [
    ("exist(hstore, text) bool", "?"), ("exists_any(hstore, text[]) bool", "?|"),
    ("exists_all(hstore, text[]) bool", "?&"), ("fetchval(hstore, text) text", "->"),
    ("slice_array(hstore, text[]) text[]", "->"), ("delete(hstore, text) hstore", "-"),
    ("delete(hstore, text[]) hstore", "-"), ("delete(hstore, hstore) hstore", "-"),
  ].compactMap { signature, symbol in
    var result = function(signature) { _, _ in .null }
    let found = operators.first { $0.name == symbol && [$0.left, $0.right] == result.arguments }
    guard let found else { return nil }
    result.implementation = .typedScalar(found.body)
    return result
  }

  private static func flattened(_ value: SQLValue, isMatrix: Bool) throws(EngineError) -> SQLArray {
    let pairs = try store(value).pairs
    var array = SQLArray(pairs.flatMap { [.text($0.key), text($0.value)] }, of: .text)
    if isMatrix, !pairs.isEmpty {
      array.dimensions = [pairs.count, 2].map { SQLArray.Dimension(lowerBound: 1, count: $0) }
    }
    return array
  }

  /// Replaces each field of a record whose name is a key in the hstore.
  private static let populate: TypedScalarBody = { a, types, context throws(EngineError) in
    var row: SQLRecord
    let type = context.catalog.baseType(of: types.arguments[0]).id
    if case .record(let given) = a[0] {
      row = given
    } else if case .composite(let fields)? = context.catalog.typeInfo(type)?.kind {
      row = SQLRecord(type: type, fields: fields, values: fields.map { _ in .null })
    } else {
      throw .sql(.datatypeMismatch, "first argument must be a rowtype")
    }
    guard !a[1].isNull else { return a[0] }
    let changes = try store(a[1])
    for (index, field) in row.fields.enumerated() {
      guard let pair = changes[Array(field.name.utf8)] else { continue }
      row.values[index] = try TextForm.parsed(pair.value, as: field.type, &context)
    }
    return .record(row)
  }

  static func json(_ stored: SQLValue) throws(EngineError) -> JSONNode {
    JSONNode(
      members: try store(stored).pairs.map { pair in
        JSONNode.Member(key: pair.key, value: pair.value.map { .string($0) } ?? .null)
      })
  }

  private static let setReturningFunctions: [FunctionDefinition] = [
    setFunction("skeys(hstore) setof text") { a, _, _ throws(EngineError) in
      ListProducer(try store(a[0]).pairs.map { [.text($0.key)] })
    },
    setFunction("svals(hstore) setof text") { a, _, _ throws(EngineError) in
      ListProducer(try store(a[0]).pairs.map { [text($0.value)] })
    },
    setFunction(
      "each(hstore) setof record",
      outputs: [.init(name: "key", type: .text), .init(name: "value", type: .text)]
    ) { a, _, _ throws(EngineError) in
      ListProducer(try store(a[0]).pairs.map { [.text($0.key), text($0.value)] })
    },
  ]

  private static func contains(_ a: SQLValue, _ b: SQLValue) throws(EngineError) -> SQLValue {
    let outer = try store(a)
    return .bool(
      try store(b).pairs.allSatisfy { pair in
        outer[pair.key].map { $0.value == pair.value } ?? false
      })
  }

  /// The B-tree sort order of hstore values, which is otherwise meaningless.
  private static func precedes(_ a: SQLValue, _ b: SQLValue) -> Bool {
    a.bytes.lexicographicallyPrecedes(b.bytes)
  }

  /// An hstore is stored as its canonical text, so equal values have equal bytes.
  private static let comparisons: [OperatorDefinition] = [
    operation("hstore = hstore = bool") { a, _ in .bool(a[0].bytes == a[1].bytes) },
    operation("hstore <> hstore = bool") { a, _ in .bool(a[0].bytes != a[1].bytes) },
    operation("hstore #<# hstore = bool") { a, _ in .bool(precedes(a[0], a[1])) },
    operation("hstore #<=# hstore = bool") { a, _ in .bool(!precedes(a[1], a[0])) },
    operation("hstore #># hstore = bool") { a, _ in .bool(precedes(a[1], a[0])) },
    operation("hstore #>=# hstore = bool") { a, _ in .bool(!precedes(a[0], a[1])) },
  ]

  private static let operators: [OperatorDefinition] = [
    operation("hstore -> text = text") { a, _ throws(EngineError) in
      text(try store(a[0])[a[1].bytes]?.value)
    },
    operation("hstore -> text[] = text[]") { a, _ throws(EngineError) in
      let found = try store(a[0])
      return texts(a[1].array.elements.map { text(bytes($0).flatMap { found[$0]?.value }) })
    },
    operation("hstore ? text = bool") { a, _ throws(EngineError) in
      .bool(try store(a[0])[a[1].bytes] != nil)
    },
    operation("hstore ?& text[] = bool") { a, _ throws(EngineError) in
      let found = try store(a[0])
      return .bool(a[1].array.elements.compactMap(bytes).allSatisfy { found[$0] != nil })
    },
    operation("hstore ?| text[] = bool") { a, _ throws(EngineError) in
      let found = try store(a[0])
      return .bool(a[1].array.elements.compactMap(bytes).contains { found[$0] != nil })
    },
    operation("hstore || hstore = hstore") { a, _ throws(EngineError) in
      value(HstoreText(try store(a[1]).pairs + (try store(a[0]).pairs)))
    },
    operation("hstore - text = hstore") { a, _ throws(EngineError) in
      value(HstoreText(try store(a[0]).pairs.filter { $0.key != a[1].bytes }))
    },
    operation("hstore - text[] = hstore") { a, _ throws(EngineError) in
      let keys = a[1].array.elements.compactMap(bytes)
      return value(HstoreText(try store(a[0]).pairs.filter { !keys.contains($0.key) }))
    },
    operation("hstore - hstore = hstore") { a, _ throws(EngineError) in
      let removed = try store(a[1])
      let kept = try store(a[0]).pairs.filter { pair in
        removed[pair.key].map { $0.value != pair.value } ?? true
      }
      return value(HstoreText(kept))
    },
    operation("%% hstore = text[]") { a, _ throws(EngineError) in
      .array(try flattened(a[0], isMatrix: false))
    },
    operation("%# hstore = text[]") { a, _ throws(EngineError) in
      .array(try flattened(a[0], isMatrix: true))
    },
    typedOperation("anyelement #= hstore = anyelement", strict: false, .stable, populate),
    operation("hstore @> hstore = bool") { a, _ throws(EngineError) in try contains(a[0], a[1]) },
    operation("hstore <@ hstore = bool") { a, _ throws(EngineError) in try contains(a[1], a[0]) },
  ]
}
