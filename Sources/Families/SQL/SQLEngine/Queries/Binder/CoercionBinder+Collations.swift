import Collations
import EngineAPI
import SQLSyntax

/// Derives the collation of each expression from those of its operands.
///
/// A COLLATE clause is bound as a cast that changes only the collation in the type.
///
/// **Source:** PostgreSQL 15, manual, "Collation Support: Concepts".
extension CoercionBinder {
  func bindCollation(_ operand: Expression, _ name: QualifiedName) throws(EngineError)
    -> BoundExpression
  {
    try collate(try resolvingUnknown(try binder.bind(operand)), name)
  }

  /// `value COLLATE name`.
  func collate(_ value: BoundExpression, _ name: QualifiedName?) throws(EngineError)
    -> BoundExpression
  {
    guard let name else { return value }
    try session.collations.requireCollatable(value.type, at: name.span)
    // A view keeps the collation that the name resolved to when the view was created.
    let key = NameTable.collationKey(name)
    let kept = binder.lookup.storedNames?.types[key].flatMap {
      session.collations.definition($0.rawValue)
    }
    let definition = if let kept { kept } else { try session.collations.require(name) }
    var collation = session.collations.collation(definition)
    if binder.lookup.storedNames == nil, collation.id >= Catalog.firstUserID {
      binder.lookup.resolvedNames.types[key] = TypeID(collation.id)
    }
    collation.derivation = .explicit
    return .cast(value, to: value.type.collated(collation), isExplicit: false)
  }

  /// The type of an entry in a function's column definition list.
  func type(of column: FunctionColumn) throws(EngineError) -> SQLType {
    let value = BoundExpression.constant(.null, try binder.lookup.type(named: column.type))
    return try collate(value, column.collation).type.asColumn
  }

  /// The rows of a recursive query are compared under the collation of its non-recursive term.
  func checkCollation(ofRecursive name: String, _ number: Int, _ base: SQLType, _ step: SQLType)
    throws(EngineError)
  {
    let overall = derived(base, from: try commonCollation([base, step]))
    let ids = [base, overall].map(session.collations.id(of:))
    guard ids[0] != ids[1] else { return }
    let names = ids.map(session.collations.plainName)
    throw .sql(
      .collationMismatch,
      "recursive query \"\(name)\" column \(number) has collation \"\(names[0])\" in "
        + "non-recursive term but collation \"\(names[1])\" overall",
      hint: "Use the COLLATE clause to set the collation of the non-recursive term.")
  }

  /// The collation of an operation on values of the given types; nil if it compares bytes.
  func commonCollation(_ types: some Sequence<SQLType>) throws(EngineError) -> Collation? {
    let collations = session.collations
    var result: Collation?
    var hasDefault = false
    for type in types {
      guard let next = collations.defaulted(type).collation else { continue }
      guard !next.isDefault else {
        hasDefault = true
        continue
      }
      if let result, result.derivation == .explicit, next.derivation == .explicit,
        result.id != next.id
      {
        throw .sql(.collationMismatch, mismatch("explicit", result.id, next.id))
      }
      result = result?.merged(with: next) ?? next
    }
    return result ?? (hasDefault ? collations.databaseDefault : nil)
  }

  /// The type of a result that is computed from values with a collation.
  func derived(_ type: SQLType, from collation: Collation?) -> SQLType {
    guard collation != nil || type.id >= .firstUserDefined, session.collations.isCollatable(type)
    else { return session.collations.defaulted(type) }
    return session.collations.defaulted(
      type.collated(session.collations.inherent(in: type) ?? collation))
  }

  /// Gives a call the collation of its arguments.
  func collated(_ call: BoundCall) throws(EngineError) -> BoundCall {
    var call = call
    let collation = try commonCollation(call.arguments.lazy.map(\.type))
    call.types.result = derived(call.types.result, from: collation)
    guard let collation else { return call }
    for index in call.arguments.indices
    where session.collations.isCollatable(call.arguments[index].type) {
      call.types.arguments[index].collation = collation
      // Joins and index scans take the collation of a comparison from either operand.
      guard call.isComparison else { continue }
      call.arguments[index] = call.arguments[index].collated(collation.ofColumn)
    }
    call.applyCollation()
    return call
  }

  /// Derives the collation of the kinds of expression that are neither calls nor unified.
  func withCollation(_ bound: BoundExpression, for syntax: Expression) throws(EngineError)
    -> BoundExpression
  {
    switch (bound, syntax.kind) {
    case (.column(let id, let type), .column) where type.collation != nil:
      return .column(id, type.asColumn)
    case (.array(let parts, let type, let isNested), _):
      let collation = try commonCollation(parts.lazy.map(\.type))
      return .array(parts, derived(type, from: collation), isNested: isNested)
    case (.subscripts(let base, let parts, let type), _):
      return .subscripts(base, parts, derived(type, from: base.type.collation))
    default: return defaulted(bound)
    }
  }

  /// See ``CollationNames/defaulted(_:)``.
  func defaulted(_ bound: BoundExpression) -> BoundExpression {
    guard session.collations.databaseDefault != nil else { return bound }
    let type = session.collations.defaulted(bound.type)
    if case .column(let id, _) = bound { return .column(id, type) }
    return bound.collated(type.collation)
  }

  /// Sorting, grouping and duplicate elimination need one collation.
  func requireCollation(of type: SQLType, at span: SyntaxSpan) throws(EngineError) {
    guard let collation = type.collation, case .conflict(let other) = collation.derivation else {
      return
    }
    throw .sql(
      .collationMismatch, mismatch("implicit", collation.id, other), at: span,
      hint: "You can choose the collation by applying the COLLATE clause to one or both "
        + "expressions.")
  }

  private func mismatch(_ derivation: String, _ a: ObjectID, _ b: ObjectID) -> String {
    let names = [a, b].map(session.collations.plainName)
    return "collation mismatch between \(derivation) collations \"\(names[0])\" and \"\(names[1])\""
  }

  /// `COLLATION FOR (value)`.
  func collationName(of value: BoundExpression) throws(EngineError) -> BoundExpression {
    try session.collations.requireCollatable(value.type, at: .none)
    let id = value.type.id == .unknown ? 0 : session.collations.id(of: value.type)
    return .constant(id == 0 ? .null : .text(session.collations.qualifiedName(id)), .text)
  }
}

extension IndexElement {
  /// The same key, with `(a COLLATE b)` written as `a COLLATE b`.
  var hoistingCollation: IndexElement {
    var element = self
    while case .collate(let operand, let name) = element.expression.kind {
      element.expression = operand
      element.collation = element.collation ?? name
    }
    return element
  }
}

extension NameTable {
  /// The key under which ``types`` holds the ID of a collation.
  static func collationKey(_ name: QualifiedName) -> String { "COLLATE " + key(name) }
}

extension Expression {
  var withoutCollation: Expression {
    if case .collate(let operand, _) = kind { operand.withoutCollation } else { self }
  }
}
