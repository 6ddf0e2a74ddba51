import EngineAPI
import SQLSyntax

/// Functions that client tools call incidentally. For features that Loupe lacks, they return what
/// PostgreSQL returns for a database that does not use them.
enum ToolFunctions {
  static let functions: [FunctionDefinition] =
    visibilityFunctions + SearchTokenType.functions + infoFunctions + sizes

  /// The `pg_*_is_visible` functions for object kinds that exist only in the system catalog.
  private static let visibilityFunctions = [
    "operator", "opclass", "opfamily", "conversion", "ts_parser", "ts_template",
  ].map { kind in function("pg_\(kind)_is_visible(oid) bool", .stable) { _, _ in .bool(true) } }

  private static let infoFunctions: [FunctionDefinition] = [
    function("pg_tablespace_location(oid) text", .stable) { _, _ in .text("") },
    function("pg_jit_available() bool", .stable) { _, _ in .bool(false) },
    systemFunction("acldefault(char, oid) aclitem[]", .stable) {
      a, session, context throws(EngineError) in
      let owner = UInt32(truncatingIfNeeded: a[1].integer)
      let name = try session.access.evaluate(.roleName(owner), &context).bytes
      return defaultPrivileges(
        a[0].bytes.first ?? 0, of: AccessControl.itemName(String(decoding: name, as: UTF8.self)))
    },
    setFunction(
      "pg_options_to_table(_text) setof record",
      outputs: [.init(name: "option_name", type: .text), .init(name: "option_value", type: .text)],
      .stable
    ) { a, _, _ in
      ListProducer(
        a[0].array.elements.map { option in
          let parts = option.bytes.split(
            separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
          return [.text(Array(parts[0])), parts.count > 1 ? .text(Array(parts[1])) : .null]
        })
    },
    setFunction(
      "pg_get_keywords() setof record",
      outputs: [
        .init(name: "word", type: .text), .init(name: "catcode", type: .internalChar),
        .init(name: "barelabel", type: .bool), .init(name: "catdesc", type: .text),
        .init(name: "baredesc", type: .text),
      ], .stable
    ) { _, _, _ in ListProducer(keywords) },
    setFunction(
      "_pg_expandarray(anyarray) setof record",
      outputs: [.init(name: "x", type: .anyElement), .init(name: "n", type: .int4)]
    ) { a, _, _ in
      ListProducer(a[0].array.elements.enumerated().map { [$0.element, .int($0.offset + 1)] })
    },
    systemSetFunction(
      "pg_partition_ancestors(regclass) setof regclass",
      outputs: [.init(name: "relid", type: .regclass)], .stable
    ) {
      a, session, context throws(EngineError) in
      let id = UInt32(truncatingIfNeeded: a[0].integer)
      let line = try session.access.evaluate(.partitionAncestors(id), &context)
      return ListProducer(line.array.elements.map { [$0] })
    },
  ]

  /// Returns the default privileges of a new object, for its owner and for PUBLIC.
  ///
  /// **Source:** PostgreSQL 15, acl.c, `acldefault`.
  private static func defaultPrivileges(_ kind: UInt8, of owner: String) -> SQLValue {
    let (own, publicPrivileges) =
      switch kind {
      case UInt8(ascii: "r"): ("arwdDxt", "")
      case UInt8(ascii: "s"): ("rwU", "")
      case UInt8(ascii: "d"): ("CTc", "Tc")
      case UInt8(ascii: "f"): ("X", "X")
      case UInt8(ascii: "l"), UInt8(ascii: "T"): ("U", "U")
      case UInt8(ascii: "n"): ("UC", "")
      case UInt8(ascii: "t"): ("C", "")
      case UInt8(ascii: "L"): ("rw", "")
      case UInt8(ascii: "F"), UInt8(ascii: "S"): ("U", "")
      default: ("", "")
      }
    var items: [String] = []
    if !publicPrivileges.isEmpty { items.append("=\(publicPrivileges)/\(owner)") }
    if !own.isEmpty { items.append("\(owner)=\(own)/\(owner)") }
    return CatalogReader.accessList(of: items)
  }

  private static let keywords: [[SQLValue]] = Keyword.every.map { keyword in
    let (letter, words) =
      switch keyword.category {
      case .unreserved: ("U", "unreserved")
      case .columnName: ("C", "unreserved (cannot be function or type name)")
      case .typeOrFunctionName: ("T", "reserved (can be function or type name)")
      case .reserved: ("R", "reserved")
      }
    return [
      .text(keyword.spelling), .text(letter), .bool(!keyword.needsAs), .text(words),
      .text(keyword.needsAs ? "requires AS" : "can be bare label"),
    ]
  }

  private static let sizes: [FunctionDefinition] = ["oid", "name"].map { type in
    systemFunction("pg_tablespace_size(\(type)) int8", .volatile) {
      _, session, context throws(EngineError) in
      try session.access.evaluate(.databaseSize, &context)
    }
  }
}
