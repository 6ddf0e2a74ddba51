import EngineAPI
import SQLSyntax

/// Resolves `name(x)` when `name` may also be a type or a field of `x`.
///
/// In order: a function whose parameter has exactly the type of `x`; a cast that needs no function;
/// the best matching function; the field; any other cast, unless `x` is a row.
///
/// **Source:** PostgreSQL 15, manual, "Type Conversion: Functions" and "Using Composite Types in
/// Queries". **Differs:** the last step replaces PostgreSQL's built-in cast functions.
enum CallNotation {
  case function
  case cast(TypeID)
  case field(Int)

  /// - Parameters:
  ///   - fields: the argument's fields, if it is a row and the name is unqualified.
  ///   - type: the type that the name refers to.
  init(
    _ name: String, of argument: TypeID, among functions: [FunctionDefinition],
    fields: [TypeInfo.Field]?, type: TypeID?, _ catalog: any CatalogAccess
  ) {
    self = .function
    let field = fields?.firstIndex { $0.name == name }
    guard field != nil || type != nil, !functions.contains(where: { $0.arguments == [argument] })
    else { return }
    let base = catalog.baseType(of: SQLType(argument)).id
    let isRow = base == .record || catalog.typeInfo(base)?.isComposite == true
    let target = isRow ? nil : type
    let path = target.flatMap {
      CastRegistry.path(from: argument, to: $0, in: .explicit, catalog: catalog)
    }
    switch (target, path) {
    case (let target?, .relabel?), (let target?, .throughText?):
      guard catalog.typeInfo(target)?.isComposite != true || functions.isEmpty else { break }
      self = .cast(target)
      return
    default: break
    }
    do throws(EngineError) {
      _ = try OverloadResolution.function(
        name, among: functions, arguments: [argument], catalog: catalog)
    } catch {
      guard error.sqlState == .undefinedFunction else { return }
      if let field { self = .field(field) }
      if let target, path != nil { self = .cast(target) }
    }
  }
}

extension FunctionCall {
  /// Whether it has the form `name(x)`, without any further clause.
  var isPlainUnary: Bool {
    arguments.count == 1 && arguments[0].name == nil && !isVariadic && !isDistinct
      && orderBy.isEmpty && filter == nil && over == nil && !isSpecialSyntax
  }
}
