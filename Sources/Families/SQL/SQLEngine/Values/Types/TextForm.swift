import EngineAPI
import SQLSyntax

/// The text input and output of values, used to parse literals and print results.
enum TextForm {
  /// Parses a value from its text form, for untyped literals, COPY and casts from text.
  /// - Throws: 22P02, 22003, 22007, 22008 and others, as PostgreSQL's input functions do.
  static func parse(_ text: [UInt8], as type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    if let value = try parseBase(text, type, &context) { return value }
    guard let info = context.catalog.typeInfo(type.id) else {
      throw .sql(.undefinedObject, "type with OID \(type.id.rawValue) does not exist")
    }
    switch info.kind {
    case .array(let element) where type.id.isVector:
      var numbers: [SQLValue] = []
      for word in text.split(separator: UInt8(ascii: " ")) {
        numbers.append(try parse(Array(word), as: SQLType(element), &context))
      }
      return .array(SQLArray(vector: numbers, of: element))
    case .array(let element):
      return .array(
        try ArrayText.parse(
          text, element: SQLType(element, modifier: type.modifier), &context))
    case .domain(let base):
      let value = try parse(text, as: base, &context)
      try context.catalog.checkDomain(value, type: type.id, &context)
      return value
    case .enumeration:
      let label = String(decoding: text, as: UTF8.self)
      guard let value = context.catalog.enumValue(of: label, in: type.id) else {
        throw .sql(
          .invalidTextRepresentation,
          "invalid input value for enum \(info.displayName): \"\(label)\"")
      }
      try context.catalog.requireCommitted(value, ofEnum: type.id)
      return .int(value)
    case .composite(let fields):
      return .record(try RecordText.parse(text, type: type.id, fields: fields, &context))
    case .range:
      return .range(try RangeText.parse(text, as: RangeType(type.id, context.catalog), &context))
    case .multirange:
      let members = try RangeType(type.id, context.catalog)
      return .multirange(try RangeText.parseMultirange(text, of: members, &context))
    case .pseudo where type.id == .record:
      throw .sql(.featureNotSupported, "input of anonymous composite types is not implemented")
    case .base, .pseudo:
      throw .sql(.featureNotSupported, "cannot accept a value of type \(info.displayName)")
    }
  }

  private static func parseBase(
    _ text: [UInt8], _ type: SQLType, _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLValue? {
    switch type.id {
    case .bool: .bool(try ScalarText.parseBoolean(text))
    case .int2: .int(try integer(text, Int64(Int16.min)...Int64(Int16.max), "smallint"))
    case .int4: .int(try integer(text, Int64(Int32.min)...Int64(Int32.max), "integer"))
    case .int8: .int(try integer(text, Int64.min...Int64.max, "bigint"))
    case .oid, .xid, .cid: .int(try ScalarText.parseOID(text))
    case .xid8: try FullTransactionID.parse(text)
    case .money: .int(try Money.parse(text, context))
    case .tid: .int(try TupleID.parse(text))
    case .lsn: .int(try LogSequenceNumber.parse(text))
    case .float4: .double(try ScalarText.parseDouble(text, isReal: true))
    case .float8: .double(try ScalarText.parseDouble(text, isReal: false))
    case .numeric: .numeric(try Numeric(parsing: text).applying(modifier: type.modifier))
    case .text, .unknown, .cstring, .refcursor: .text(text)
    case .varchar:
      .text(
        try ScalarText.fitVarchar(text, modifier: type.modifier, isExplicit: false))
    case .bpchar:
      .text(
        try ScalarText.fitCharacter(text, modifier: type.modifier, isExplicit: false))
    case .name: .text(ScalarText.fitName(text))
    case .internalChar: .text(InternalCharacter.parse(text))
    case .bytea: .text(try ScalarText.parseBytea(text))
    case .uuid: .uuid(try ScalarText.parseUUID(text))
    case .bit, .varbit:
      .bits(
        try ScalarText.parseBits(text, modifier: type.modifier, isVarying: type.id == .varbit))
    case .json: .text(try JSONText.validated(text))
    case .jsonb: .jsonb(try JSONText.parse(text))
    case .jsonpath: .text(JSONPathPrinter.printed(try context.jsonPaths.path(text)))
    case .void: .text([])
    default: try parseOther(text, type, &context)
    }
  }

  private static func parseOther(
    _ text: [UInt8], _ type: SQLType, _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLValue? {
    switch type.id {
    case .date, .time, .timetz, .timestamp, .timestamptz, .interval:
      try DateTimeText.parse(text, as: type, &context)
    case .regclass, .regtype, .regproc, .regprocedure, .regnamespace, .regrole, .regcollation:
      .int(try RegistryNames.parse(text, as: type.id, &context))
    case .vector: try StoredVector.fit(StoredVector(parsing: text).stored, modifier: type.modifier)
    default: try parseTextBacked(text, type.id, &context)
    }
  }

  /// Parses the types that are stored as canonical text.
  private static func parseTextBacked(
    _ text: [UInt8], _ type: TypeID, _ context: inout EvaluationContext
  ) throws(EngineError) -> SQLValue? {
    switch type {
    case .citext: .text(text)
    case .issn, .issn13, .upc: .text(try StandardNumber.parse(text, as: type))
    case .lquery: .text(try LabelQuery(parsing: text).text)
    case .ltxtquery: .text(try LabelTextQuery(parsing: text).text)
    case .ltree: .text(try LabelPath.parse(text))
    case .hstore: .text(try HstoreText(parsing: text).text)
    case .tsvector: try TextVector(parsing: text).checkedValue(context)
    case .tsquery: .text(try TextQuery(parsing: text).text)
    case .regconfig:
      .text(
        try SearchConfigurationName(String(decoding: text, as: UTF8.self), context.catalog).text)
    case .regdictionary: .text(text)
    case .snapshot, .txidSnapshot: .text(try SnapshotText(parsing: text).text)
    case .aclitem:
      .text(try context.catalog.normalized(accessItem: String(decoding: text, as: UTF8.self)))
    case .inet, .cidr:
      .text(try NetworkAddress(parsing: text, isNetwork: type == .cidr).stored)
    case .macaddr: .text(try HardwareAddress.parse(text, byteCount: 6))
    case .macaddr8: .text(try HardwareAddress.parse(text, byteCount: 8))
    case .point, .lineSegment, .path, .box, .polygon, .line, .circle:
      .text(try GeometricText.parse(text, as: type))
    case .xml:
      .text(
        try XMLText.validated(text, isDocument: context.catalog.setting("xmloption") == "document"))
    default: nil
    }
  }

  private static func integer(_ text: [UInt8], _ range: ClosedRange<Int64>, _ name: String)
    throws(EngineError) -> Int64
  { try ScalarText.parseInteger(text, range, typeName: name) }

  /// Prints a non-null value as PostgreSQL's output functions do.
  static func printed(_ value: SQLValue, as type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> [UInt8]
  {
    switch value {
    case .null: return []
    case .bool(let flag): return [UInt8(ascii: flag ? "t" : "f")]
    case .int(let number): return try printInteger(number, as: type.id, &context)
    case .double(let number):
      return ScalarText.printDouble(
        number, isReal: try baseType(type.id, &context) == .float4,
        extraFloatDigits: context.settings.extraFloatDigits)
    case .numeric(let number): return number.text
    case .text(let text) where type.id == .text || type.id == .varchar: return text
    case .text(let text):
      switch try baseType(type.id, &context) {
      case .bytea:
        return ScalarText.printBytea(text, isEscape: context.settings.byteaOutputIsEscape)
      case .internalChar: return InternalCharacter.printed(text)
      case .xml: return XMLText.printed(text)
      case .issn, .issn13, .upc:
        return StandardNumber.printed(text, as: try baseType(type.id, &context))
      case .regconfig:
        return Array(context.catalog.shownName(ofConfiguration: value.string).utf8)
      case .vector: return StoredVector(stored: text).text
      case .inet: return Array(NetworkAddress(stored: text).text(isNetwork: false).utf8)
      case .cidr: return Array(NetworkAddress(stored: text).text(isNetwork: true).utf8)
      default: return text
      }
    case .interval(let span): return IntervalText.printed(span, context.settings.intervalStyle)
    case .timetz(let time): return DateTimeText.printed(time)
    case .uuid(let uuid): return ScalarText.printUUID(uuid)
    case .bits(let bits): return bits.text
    case .jsonb(let node): return JSONText.printed(node)
    case .array(let array) where type.id.isVector:
      return Array(array.elements.map { "\($0.integer)" }.joined(separator: " ").utf8)
    case .array(let array): return try ArrayText.printed(array, &context)
    case .record(let record): return try RecordText.printed(record, &context)
    case .range(let range):
      return try RangeText.printed(range, subtype: subtype(of: type.id, &context), &context)
    case .multirange(let ranges):
      return try RangeText.printed(ranges, subtype: subtype(of: type.id, &context), &context)
    }
  }

  /// The base type of a domain, resolved through any nested domains.
  static func baseType(_ id: TypeID, _ context: inout EvaluationContext) throws(EngineError)
    -> TypeID
  {
    if id < TypeID.firstBundled { return id }
    return context.catalog.baseType(of: SQLType(id)).id
  }

  static func subtype(of id: TypeID, _ context: inout EvaluationContext) -> SQLType {
    let base = context.catalog.baseType(of: SQLType(id)).id
    switch context.catalog.typeInfo(base)?.kind {
    case .range(let subtype, _): return SQLType(subtype)
    case .multirange(let range):
      if case .range(let subtype, _) = context.catalog.typeInfo(range)?.kind {
        return SQLType(subtype)
      }
      return .text
    default: return .text
    }
  }

  private static func printInteger(
    _ number: Int64, as id: TypeID, _ context: inout EvaluationContext
  ) throws(EngineError) -> [UInt8] {
    switch id {
    case .int2, .int4, .int8, .oid:
      var text: [UInt8] = []
      text.append(atMost: 20) { $0.put(decimal: number) }
      return text
    case .tid: return TupleID.printed(number)
    case .lsn: return LogSequenceNumber.printed(number)
    case .xid8: return Array(String(FullTransactionID.id(number)).utf8)
    case .money: return try Money.printed(number, context)
    case .date, .time, .timestamp, .timestamptz:
      return DateTimeText.printed(number, as: id, context.settings)
    case .regclass, .regtype, .regproc, .regprocedure, .regnamespace, .regrole, .regcollation:
      return RegistryNames.printed(number, as: id, &context)
    default: break
    }
    let base = context.catalog.baseType(of: SQLType(id)).id
    if base != id { return try printInteger(number, as: base, &context) }
    guard context.catalog.typeInfo(id)?.isEnumeration == true else {
      if id >= .firstUserDefined, context.catalog.typeInfo(id) == nil { throw .droppedType(id) }
      return Array(String(number).utf8)
    }
    guard let label = context.catalog.enumLabel(of: number, in: id) else {
      throw .sql(.invalidBinaryRepresentation, "invalid internal value for enum: \(number)")
    }
    return Array(label.utf8)
  }
}

extension TypeID {
  var isVector: Bool { self == .int2vector || self == .oidvector }
}

extension SQLArray {
  /// Creates an `int2vector` or `oidvector`, whose subscripts start at 0.
  init(vector numbers: [SQLValue], of element: TypeID) {
    self.init(
      numbers,
      dimensions: numbers.isEmpty ? [] : [Dimension(lowerBound: 0, count: numbers.count)],
      of: element)
  }
}

extension CatalogAccess {
  /// The base type of a domain, resolved through any nested domains, with the innermost modifier.
  func baseType(of type: SQLType) -> SQLType {
    var type = type
    while type.id >= TypeID.firstBundled, case .domain(let base) = typeInfo(type.id)?.kind {
      type = base
    }
    return type
  }

  /// Whether the values are rows, also through a domain.
  func isRow(_ id: TypeID) -> Bool { typeInfo(baseType(of: SQLType(id)).id)?.isComposite == true }

  /// The type's name as format_type prints it, with its modifier.
  func displayName(of type: SQLType) -> String { TypeNames.display(type, self) }
}

extension TextForm {
  static func parsed(_ text: [UInt8]?, as type: SQLType, _ context: inout EvaluationContext)
    throws(EngineError) -> SQLValue
  {
    guard let text else { return .null }
    return try TextForm.parse(text, as: type, &context)
  }
}
