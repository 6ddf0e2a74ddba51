import EngineAPI

/// Decodes the output of ``ExpressionCodec``, resolving functions and operators again.
struct ExpressionReader {
  let session: SQLSession
  var reader: RecordReader
  /// Whether a call that needs a missing function or type becomes a call to that object's ID.
  /// ``OrphanCleanup`` then drops the definition.
  var allowsOrphans = false

  init(_ reader: RecordReader, _ session: SQLSession) {
    self.reader = reader
    self.session = session
  }

  private mutating func sqlType() throws(RecordError) -> SQLType {
    session.access.resolved(type: try reader.type())
  }

  mutating func expression() throws(RecordError) -> BoundExpression {
    if session.stack.isExhausted { throw reader.makeError("expressions are nested too deeply") }
    let tag = try reader.byte()
    switch tag {
    case 0: throw reader.makeError("an expression that is not stored")
    case 1:
      let type = try sqlType()
      return .constant(session.access.resolved(value: try reader.value()), type)
    case 2:
      let type = try sqlType()
      return .column(try reader.number(), type)
    case 3:
      let type = try sqlType()
      return .parameter(try reader.number(), type)
    case 4: return .call(try call())
    case 5:
      let type = try sqlType()
      let isExplicit = try reader.flag()
      return .cast(try expression(), to: type, isExplicit: isExplicit)
    case 6:
      let type = try sqlType()
      return .domain(try expression(), type)
    case 7: return .and(try list())
    case 8: return .or(try list())
    case 9: return .not(try only(try list()))
    case 10:
      let isNegated = try reader.flag()
      return .isNull(try expression(), isNegated: isNegated)
    case 11:
      let truth = try reader.byte()
      let isNegated = try reader.flag()
      return .isTruth(
        try expression(), truth == 0 ? nil : truth == 2, isNegated: isNegated)
    case 12:
      let isNegated = try reader.flag()
      return .distinct(try expression(), try expression(), isNegated: isNegated)
    default: return try composite(tag)
    }
  }

  private mutating func composite(_ tag: UInt8) throws(RecordError) -> BoundExpression {
    if tag == 17 {
      let isAll = try reader.flag()
      let test = BoundQuantified(
        left: try expression(), array: try expression(), call: try call(), isAll: isAll)
      return test.call.routineID.map(session.catalog.lacks) == true
        ? .call(test.call) : .quantified(test)
    }
    let type = try sqlType()
    switch tag {
    case 13:
      var branches: [BoundExpression.Branch] = []
      for _ in 0..<(try reader.count()) {
        branches.append(
          BoundExpression.Branch(condition: try expression(), result: try expression()))
      }
      return .conditional(branches, otherwise: try expression(), type)
    case 14: return .coalesce(try list(), type)
    case 15:
      let isGreatest = try reader.flag()
      return .extreme(isGreatest: isGreatest, try list(), type)
    case 16: return .nullIf(try expression(), try expression(), type)
    case 18:
      let fields = try reader.list { (reader) throws(RecordError) in try reader.field() }.map(
        session.access.resolved(field:))
      return .row(try list(), fields, type)
    case 19:
      let isNested = try reader.flag()
      return .array(try list(), type, isNested: isNested)
    case 20:
      let value = try expression()
      var subscripts: [BoundExpression.Subscript] = []
      for _ in 0..<(try reader.count()) { subscripts.append(try subscriptPart()) }
      return .subscripts(value, subscripts, type)
    case 21:
      let index: Int = try reader.number()
      return .field(try expression(), index, type)
    default: throw reader.makeError("unknown expression tag \(tag)")
    }
  }

  private mutating func list() throws(RecordError) -> [BoundExpression] {
    var parts: [BoundExpression] = []
    for _ in 0..<(try reader.count()) { parts.append(try expression()) }
    return parts
  }

  private func only(_ parts: [BoundExpression]) throws(RecordError) -> BoundExpression {
    guard parts.count == 1, let part = parts.first else {
      throw reader.makeError("one part was expected")
    }
    return part
  }

  private mutating func subscriptPart() throws(RecordError) -> BoundExpression.Subscript {
    switch try reader.byte() {
    case 0: return .element(try expression())
    case 1:
      let lower = try reader.flag() ? try expression() : nil
      return .slice(lower, try reader.flag() ? try expression() : nil)
    case 2: return .member(try expression())
    default: throw reader.makeError("unknown kind of subscript")
    }
  }

  private mutating func call() throws(RecordError) -> BoundCall {
    var call = try uncollatedCall()
    call.applyCollation()
    return call
  }

  private mutating func uncollatedCall() throws(RecordError) -> BoundCall {
    let name = try reader.text()
    let kind = try reader.byte()
    let routine: ObjectID = kind == 2 ? try reader.number() : 0
    let arguments = try list()
    let types = CallTypes(
      arguments: try reader.list { (reader) throws(RecordError) in try reader.type() }.map(
        session.access.resolved(type:)),
      result: try sqlType(), isVariadicArray: try reader.flag())
    guard types.arguments.count == arguments.count else {
      throw reader.makeError("a call without the types of its arguments")
    }
    if allowsOrphans,
      let id = session.catalog.lacks(routine)
        ? routine : types.arguments.compactMap({ missingType(in: $0.id) }).first
    {
      return BoundCall(
        name: name, body: .routine(id, returnsSet: false), vectorBody: nil, arguments: arguments,
        types: types, isStrict: false, volatility: .immutable)
    }
    switch kind {
    case 0:
      return BoundCall(
        try definition(of: name, types), arguments, types, access: session.access)
    case 1: return try operatorCall(name, arguments, types)
    case 2:
      guard let found = session.catalog.routine(routine) else {
        throw reader.makeError("a call to function \(routine), which does not exist")
      }
      return BoundCall(found.definition, arguments, types, access: session.access)
    default: throw reader.makeError("unknown kind of call")
    }
  }

  private func missingType(in id: TypeID) -> ObjectID? {
    guard id >= .firstUserDefined else { return nil }
    switch session.access.typeInfo(id)?.kind {
    case nil: return id.rawValue
    case .domain(let base): return missingType(in: base.id)
    case .array(let inner), .range(let inner, _), .multirange(let inner):
      return missingType(in: inner)
    default: return nil
    }
  }

  /// Finds the overload with exactly these argument types.
  private func definition(of name: String, _ types: CallTypes) throws(RecordError)
    -> FunctionDefinition
  {
    let candidates =
      FunctionRegistry.overloads(of: name)
      + ExtensionLibrary.functions(named: name).map(\.definition)
    let isVariadic = candidates.contains(where: \.isVariadic)
    // Variadic arguments may already have been packed into one array.
    for isArray in types.isVariadicArray || isVariadic ? [true, false] : [false] {
      let found = try? OverloadResolution.function(
        name, among: candidates, arguments: types.arguments.map(\.id), isVariadicArray: isArray,
        catalog: session.access)
      if let found { return found.definition }
    }
    throw reader.makeError("no function \(name) matches the argument types")
  }

  private func operatorCall(
    _ symbol: String, _ arguments: [BoundExpression], _ types: CallTypes
  ) throws(RecordError) -> BoundCall {
    guard (1...2).contains(arguments.count),
      let found = try? OverloadResolution.binaryOperator(
        symbol, left: arguments.count == 2 ? types.arguments[0].id : nil,
        right: types.arguments[arguments.count - 1].id, catalog: session.access,
        among: ExtensionLibrary.operators(named: symbol).map(\.definition))
    else { throw reader.makeError("no operator \(symbol) matches the argument types") }
    return BoundCall(
      name: symbol, body: .typed(found.definition.body),
      vectorBody: found.definition.vectorBody, arguments: arguments, types: types,
      isStrict: found.definition.isStrict, volatility: found.definition.volatility,
      isOperator: true)
  }
}
