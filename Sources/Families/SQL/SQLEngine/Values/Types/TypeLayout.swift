/// How PostgreSQL stores and converts the values of a type, as pg_type and pg_attribute report it.
/// Loupe's own storage differs; drivers and tools use these facts to classify types.
///
/// **Source:** PostgreSQL 15, the contents of pg_type.
struct TypeLayout {
  /// The kinds of I/O function. The raw value is the suffix of the function's name.
  enum Conversion: String, CaseIterable {
    case input = "in"
    case output = "out"
    case receive = "recv"
    case send
  }

  let info: TypeInfo
  private let lookUp: (TypeID) -> TypeInfo?

  /// - Parameter lookUp: finds the types that this one is made of.
  init(_ info: TypeInfo, lookUp: @escaping (TypeID) -> TypeInfo? = { BuiltinTypes.byID[$0] }) {
    self.info = info
    self.lookUp = lookUp
  }

  /// The base type of a domain, the element type of an array, or the subtype of a range.
  private var inner: TypeLayout? {
    let id: TypeID? =
      switch info.kind {
      case .domain(let base): base.id
      case .array(let id), .range(let id, _), .multirange(let id): id
      default: nil
      }
    return id.flatMap(lookUp).map { TypeLayout($0, lookUp: lookUp) }
  }

  /// The type itself, unless it is a domain.
  var base: TypeLayout { info.isDomain ? inner?.base ?? self : self }

  private var isContainer: Bool { !info.id.isVector && !info.isDomain && inner != nil }

  /// The size of a value in bytes; negative for variable-length types.
  var length: Int { base.info.isEnumeration ? 4 : base.info.length }

  var isPassedByValue: Bool { [1, 2, 4, 8].contains(length) && base.info.id != .macaddr8 }

  var alignment: String {
    if info.isDomain, let inner { return inner.alignment }
    if isContainer { return inner?.alignment == "d" ? "d" : "i" }
    if info.isComposite || info.category == .geometric { return "d" }
    switch info.name {
    case "bool", "char", "name", "uuid", "unknown", "cstring": return "c"
    case "int2", "tid": return "s"
    case "macaddr8": return "i"
    case "interval", "timetz", "pg_snapshot", "txid_snapshot": return "d"
    default: return length == 8 || (info.category == .pseudo && length == -1) ? "d" : "i"
    }
  }

  var storage: String {
    let id = base.info.id
    if length != -1 || id.isVector || id == .tsquery { return "p" }
    return [.numeric, .inet, .cidr].contains(id) ? "m" : "x"
  }

  /// The character that separates array elements in text form.
  var delimiter: String {
    if info.isDomain || info.isArray, let inner { return inner.delimiter }
    return info.id == .box ? ";" : ","
  }

  /// The type that subscripting returns. Some fixed-size types count as arrays for this purpose.
  var element: TypeID {
    switch info.id {
    case .name: .internalChar
    case .point, .line: .float8
    case .lineSegment, .box: .point
    default: info.elementID ?? .none
    }
  }

  /// The name of a conversion function; nil if the type has no binary form.
  func function(for conversion: Conversion) -> String? {
    if info.isDomain, conversion == .output || conversion == .send {
      return inner?.function(for: conversion)
    }
    let hasBinaryForm =
      info.category != .pseudo || info.length < 0 && !info.name.hasSuffix("range")
      || info.id == .void
    let isTextOnly =
      info.id == .aclitem || BuiltinTypes.indexKeyTypes(prefix: "").contains(info.id)
    guard hasBinaryForm && !isTextOnly || conversion == .input || conversion == .output
    else { return nil }
    return functionPrefix + conversion.rawValue
  }

  private var functionPrefix: String {
    switch info.kind {
    case .array where !info.id.isVector: return "array_"
    case .domain: return "domain_"
    case .enumeration: return "enum_"
    case .composite: return "record_"
    case .range: return "range_"
    case .multirange: return "multirange_"
    default: break
    }
    if let prefix = ["polygon": "poly_", "money": "cash_", "refcursor": "text"][info.name] {
      return prefix
    }
    return info.name
      + (Self.unseparated.contains(info.name) || info.name.hasPrefix("reg") ? "" : "_")
  }

  private static let unseparated: Set<String> = [
    "bool", "bytea", "char", "name", "int2", "int4", "int8", "int2vector", "text", "oid", "tid",
    "xid", "xid8", "cid", "oidvector", "float4", "float8", "unknown", "bpchar", "varchar",
    "tsvector", "tsquery", "citext", "aclitem",
  ]

  var takesModifier: Bool {
    [
      .bpchar, .varchar, .time, .timetz, .timestamp, .timestamptz, .interval, .bit, .varbit,
      .numeric,
    ]
    .contains(info.id)
  }

  var analyzeFunction: String? {
    switch base.info.kind {
    case .array where !base.info.id.isVector: "array_typanalyze"
    case .range: "range_typanalyze"
    case .multirange: "multirange_typanalyze"
    default: base.info.id == .tsvector ? "ts_typanalyze" : nil
    }
  }

  var subscriptFunction: String? {
    if info.isArray { return "array_subscript_handler" }
    if info.id == .jsonb || info.id == .hstore { return "\(info.name)_subscript_handler" }
    return element == .none ? nil : "raw_array_subscript_handler"
  }
}
