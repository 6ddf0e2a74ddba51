import EngineAPI
import SQLSyntax

/// The type information needed to construct and compare range values.
struct RangeType {
  let id: TypeID
  let subtype: SQLType
  /// See ``SQLRange/boundOrder``.
  private let boundOrder: TypeID

  /// A built-in range type.
  init(_ id: TypeID, subtype: TypeID) {
    (self.id, self.subtype, boundOrder) = (id, SQLType(subtype), .none)
  }

  /// - Parameter id: a range type, or a multirange type for its members.
  init(_ id: TypeID, _ catalog: any CatalogAccess) throws(EngineError) {
    var range = id
    if case .multirange(let member)? = catalog.typeInfo(id)?.kind { range = member }
    guard case .range(let subtype, _)? = catalog.typeInfo(range)?.kind else {
      throw .internalError("type \(id.rawValue) is not a range type")
    }
    let collation = catalog.collation(ofRange: range)
    let order = catalog.baseType(of: SQLType(subtype)).collated(collation).comparedAs
    (self.id, self.subtype) = (range, SQLType(subtype))
    boundOrder = order.hasSortKeys || order == .bpchar ? order : .none
  }

  /// The range between two bounds, in its canonical form. A null bound is infinite.
  /// - Throws: 22000 if the bounds are in the wrong order.
  func range(
    from lower: SQLValue, _ lowerIsInclusive: Bool, to upper: SQLValue, _ upperIsInclusive: Bool
  )
    throws(EngineError) -> SQLRange
  {
    let range = SQLRange(
      isEmpty: false, lower: lower.isNull ? nil : lower, upper: upper.isNull ? nil : upper,
      lowerIsInclusive: lowerIsInclusive && !lower.isNull,
      upperIsInclusive: upperIsInclusive && !upper.isNull, boundOrder: boundOrder)
    // Only a canonical function makes a range discrete, and user-defined types have none.
    let isDiscrete = id == .int4range || id == .int8range || id == .daterange
    return try range.canonical(discreteSubtype: isDiscrete ? subtype.id : nil)
  }

  /// The constructor of ranges.
  /// - Parameter arguments: the two bounds, and optionally flags such as `(]`.
  func range(_ arguments: [SQLValue]) throws(EngineError) -> SQLValue {
    let flags = arguments.count > 2 ? arguments[2] : .text("[)")
    guard case .text(let text) = flags else {
      throw .sql(.dataException, "range constructor flags argument must not be null")
    }
    guard text.count == 2, "[(".utf8.contains(text[0]), "])".utf8.contains(text[1]) else {
      throw .sql(
        .syntaxError, "invalid range bound flags",
        hint: "Valid values are \"[]\", \"[)\", \"(]\", and \"()\".")
    }
    return .range(
      try range(
        from: arguments[0], text[0] == UInt8(ascii: "["), to: arguments[1],
        text[1] == UInt8(ascii: "]")))
  }

  /// The constructor of multiranges.
  /// - Parameter arguments: nothing, one range or an array of ranges.
  static func multirange(_ arguments: [SQLValue]) throws(EngineError) -> SQLValue {
    var members = arguments
    if case .array(let array)? = arguments.first {
      guard array.dimensions.count <= 1 else {
        throw .sql(
          .cardinalityViolation, "multiranges cannot be constructed from multidimensional arrays")
      }
      members = array.elements
    }
    guard !members.contains(where: \.isNull) else {
      throw .sql(.nullValueNotAllowed, "multirange values cannot contain null members")
    }
    return .multirange(SQLRange.merged(members.map(\.range)))
  }
}
