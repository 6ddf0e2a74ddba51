import EngineAPI

/// Decoding of user-defined types.
extension ObjectReader {
  mutating func userType() throws(RecordError) -> UserType {
    var type = UserType(schema: try bytes.number(), info: try typeInfo())
    type.labels = try bytes.list { (reader) throws(RecordError) in
      UserType.Label(value: try reader.signed(), name: try reader.text())
    }
    type.domain = try optional { (reader) throws(RecordError) in try reader.domain() }
    type.relation = try bytes.optional { (reader) throws(RecordError) in try reader.number() }
    type.comment = try optionalText()
    if case .range = type.info.kind {
      type.range.collation = try sqlType().collation
      type.range.differenceFunction = try optionalText()
      type.range.differenceRoutine = try bytes.optional { (reader) throws(RecordError) in
        try reader.number()
      }
    }
    while !bytes.isAtEnd {
      let name = try bytes.text()
      type.partComments[name] = try bytes.text()
    }
    return type
  }

  private mutating func domain() throws(RecordError) -> UserType.Domain {
    let marks = try bytes.byte()
    let needs = marks & 2 != 0 ? try needs() : DefinitionDependencies()
    let defaultValue = try optional { (reader) throws(RecordError) in try reader.syntax() }
    let checks = try list { (reader) throws(RecordError) -> UserType.Domain.Check? in
      let name = try reader.bytes.text()
      let syntax = try reader.syntax()
      guard !reader.skipsExpressions else {
        _ = try reader.bytes.sized()
        _ = try reader.bytes.flag()
        return nil
      }
      return UserType.Domain.Check(
        name: name, syntax: syntax, bound: try reader.bound(),
        isValidated: try reader.bytes.flag())
    }
    return UserType.Domain(
      isNotNull: marks & 1 != 0, defaultValue: defaultValue, checks: checks.compactMap { $0 },
      needs: needs)
  }

  private mutating func typeInfo() throws(RecordError) -> TypeInfo {
    var id = TypeID(try bytes.number())
    let name = try bytes.text()
    let displayName = try bytes.text()
    guard let letter = try bytes.text().first, let category = TypeInfo.Category(rawValue: letter)
    else { throw bytes.makeError("unknown type category") }
    let isPreferred = try bytes.flag()
    let kind: TypeInfo.Kind
    switch try bytes.byte() {
    case 0: kind = .base
    case 1: kind = .pseudo
    case 2: kind = .array(element: session.access.resolved(TypeID(try bytes.number())))
    case 3: kind = .domain(base: try sqlType())
    case 4: kind = .enumeration
    case 5:
      kind = .composite(
        fields: try bytes.list { (reader) throws(RecordError) in try reader.field() }.map(
          session.access.resolved(field:)))
    case 6:
      kind = .range(
        subtype: session.access.resolved(TypeID(try bytes.number())),
        multirange: TypeID(try bytes.number()))
    case 7: kind = .multirange(range: TypeID(try bytes.number()))
    default: throw bytes.makeError("unknown kind of type")
    }
    if case .domain(let base) = kind { id = TypeID(id.rawValue, over: base.id) }
    return TypeInfo(
      id: id, name: name, displayName: displayName, category: category, isPreferred: isPreferred,
      kind: kind, arrayID: TypeID(try bytes.number()), length: try bytes.number())
  }
}
