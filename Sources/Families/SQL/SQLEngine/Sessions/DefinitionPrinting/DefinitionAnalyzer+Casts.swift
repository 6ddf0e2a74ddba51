import EngineAPI
import SQLSyntax

/// Constants and casts.
extension DefinitionAnalyzer {
  func constant(_ literal: Literal, at span: SyntaxSpan) -> TypedExpression {
    switch literal {
    case .null: return TypedExpression(TypedConstant(.null, .unknown))
    case .boolean(let value): return TypedExpression(TypedConstant(.bool(value), .bool))
    case .integer(let value):
      return TypedExpression(
        TypedConstant(.int(value), Int32(exactly: value) == nil ? .int8 : .int4))
    case .string(let text):
      return TypedExpression(
        TypedConstant(.text(text), .unknown, written: text, position: span.start))
    case .numeric(let digits): return parsed(digits, as: .numeric)
    case .bits(let digits): return parsed(digits, as: SQLType(.bit))
    case .hexBits(let digits): return parsed("x" + digits, as: SQLType(.bit))
    }
  }

  private func parsed(_ text: String, as type: SQLType) -> TypedExpression {
    TypedExpression(TypedConstant(value(of: text, as: type), type, written: text))
  }

  private func value(of text: String, as type: SQLType) -> SQLValue? {
    if let id = storedNames.object(literal: text, type.id) { return session.oids.value(of: id) }
    if type.id == .regclass, let stored = references.relation(named: text) { return stored }
    var evaluation = session.evaluation
    return try? TextForm.parse(Array(text.utf8), as: type, &evaluation)
  }

  /// Gives an untyped literal its type. Only an interval is read with its modifier.
  private func resolveType(_ literal: TypedConstant, as type: SQLType) {
    let base = session.access.baseType(of: type)
    literal.type = base.id == .interval ? base : SQLType(base.id)
    guard let text = literal.written else { return }
    literal.value = value(of: text, as: literal.type)
    literals.append(literal)
  }

  /// Assigns a type to a query output after the fact, if it is an untyped literal.
  func resolveLiteralType(_ value: TypedExpression, as type: SQLType) {
    if let literal = value.constant, literal.type.id == .unknown { resolveType(literal, as: type) }
  }

  /// Applies the assignment cast for storing a value in a column or passing it to a parameter.
  func assigned(_ value: TypedExpression, to type: SQLType) -> TypedExpression {
    if type.modifier == SQLType.noModifier { return coerced(value, to: type.id) }
    return cast(value, to: type, isImplicit: true)
  }

  /// Coerces an operand or argument to a type, ignoring the type modifier.
  func coerced(_ expression: TypedExpression, to id: TypeID, isImplicit: Bool = true)
    -> TypedExpression
  {
    let isPseudo = session.access.typeInfo(id)?.kind.isPseudo == true
    guard expression.type.id != id, !isPseudo else { return expression }
    return cast(expression, to: SQLType(id), isImplicit: isImplicit)
  }

  /// Defaults a literal to `text` if its context gives it no type.
  func withDefaultType(_ expression: TypedExpression) -> TypedExpression {
    expression.type.id == .unknown ? coerced(expression, to: .text) : expression
  }

  func cast(_ expression: TypedExpression, to target: SQLType, isImplicit: Bool) -> TypedExpression
  {
    if expression.type == target { return expression }
    switch expression.form {
    case .collate(let inner, let name):
      let value = cast(inner, to: target, isImplicit: isImplicit)
      return session.access.baseType(of: target).isText ? collated(value, name) : value
    case .constant(let literal) where literal.type.id == .unknown:
      let copy = TypedConstant(
        literal.value, .unknown, written: literal.written, position: literal.position)
      resolveType(copy, as: target)
      return cast(TypedExpression(copy), to: target, isImplicit: isImplicit)
    case .row(let parts) where expression.type.id == .record:
      guard case .composite(let fields)? = session.access.typeInfo(target.id)?.kind else { break }
      var result = row(zip(parts, fields).map { cast($0, to: $1.type, isImplicit: isImplicit) })
      if !isImplicit { result.layout += "::\(typeName(target))" }
      result.type = target
      result.fields = nil
      return result
    default: break
    }
    if isImplicit, isForStorage {
      var result = expression
      result.type = target
      return result
    }
    var layout = isPretty ? bareOperand(expression) : "(\(bare(expression)))"
    if let constant = expression.constant, constant.type == SQLType(target.id) {
      layout = Layout(.constant(constant, .never))
    }
    return TypedExpression(
      target, .cast(expression, isImplicit: isImplicit, isCall: isCall(expression.type, target)),
      "\(layout)::\(typeName(target))")
  }

  /// Whether PostgreSQL converts between two types with a function, and not by relabeling the
  /// value, through text, or element by element.
  func isCall(_ source: SQLType, _ target: SQLType) -> Bool {
    guard let info = session.access.typeInfo(target.id), !info.isDomain, !info.isArray else {
      return false
    }
    if target.modifier != SQLType.noModifier { return true }
    let from = session.access.baseType(of: source).id
    switch CastRegistry.path(from: from, to: target.id, in: .explicit, catalog: session.access) {
    case .routine: return true
    case .convert:
      return !Self.sameRepresentation.contains {
        $0.from.contains(from) && $0.to.contains(target.id)
      }
    default: return false
    }
  }

  private static let objectIDs: [TypeID] = [
    .int4, .oid, .regclass, .regtype, .regproc, .regprocedure, .regnamespace, .regrole,
  ]

  private static let sameRepresentation: [(from: [TypeID], to: [TypeID])] = [
    ([.text, .varchar, .citext, .xml], [.text, .varchar, .bpchar, .citext]),
    ([.bit, .varbit], [.bit, .varbit]), ([.cidr], [.inet]), ([.json, .jsonb], [.json, .jsonb]),
    (objectIDs, objectIDs),
  ]

  func collated(_ value: TypedExpression, _ name: Layout) -> TypedExpression {
    TypedExpression(
      value.type, .collate(value, name), enclosed("\(operand(value)) COLLATE \(name)"))
  }

  func explicitCast(_ operand: Expression, to target: SQLType) throws(EngineError)
    -> TypedExpression
  {
    let base = session.access.baseType(of: target)
    guard case .array(let parts) = operand.kind,
      let element = session.access.typeInfo(base.id)?.elementID
    else { return cast(try analyze(operand), to: target, isImplicit: false) }
    var elements: [TypedExpression] = []
    for part in parts {
      if case .array = part.kind {
        elements.append(try explicitCast(part, to: base))
        continue
      }
      let value = try analyze(part)
      let isNested = session.access.typeInfo(value.type.id)?.isArray == true
      let type = isNested ? base : SQLType(element, modifier: base.modifier)
      elements.append(cast(value, to: type, isImplicit: false))
    }
    return cast(array(elements, of: base), to: target, isImplicit: false)
  }

  /// Coerces the branches of CASE, COALESCE and similar expressions to their common type.
  func unified(_ values: [TypedExpression]) throws(EngineError) -> ([TypedExpression], SQLType) {
    let id = try OverloadResolution.commonType(
      values.map(\.type.id), context: "definition", catalog: session.access)
    let result = values.map { coerced($0, to: id) }
    let type = result.first?.type ?? SQLType(id)
    return (result, result.allSatisfy { $0.type == type } ? type : SQLType(id))
  }

  func arrayType(of element: SQLType) -> SQLType? {
    guard let info = session.access.typeInfo(element.id) else { return nil }
    if info.isArray { return element }
    return info.arrayID == .none ? nil : SQLType(info.arrayID, modifier: element.modifier)
  }
}
