import SQLSyntax

/// The context, besides the catalog, for resolving names in a stored expression or query.
struct DefinitionContext {
  enum Surroundings {
    case none
    /// The columns of a table. `written` is the table's name in the definition.
    case table(Relation, written: String)
    /// The OLD and NEW rows of a table.
    case rowVersions(Relation)
    /// The VALUE of a domain constraint, which has the domain's base type.
    case domainValue(SQLType)
    case parameters(Routine)
  }

  var surroundings = Surroundings.none
  /// The schema of the object that holds the definition.
  var homeSchema: ObjectID
  /// The bound form, if one is stored with the syntax.
  var bound: BoundExpression?
  /// The objects that a view's or policy's names resolved to when it was created.
  var names: NameTable?
  /// The type that an expression is assigned to.
  var type: SQLType?
}

extension DefinitionContext {
  init(table: Relation, _ bound: BoundExpression, as type: SQLType? = nil) {
    self.init(
      surroundings: .table(table, written: table.name), homeSchema: table.schema, bound: bound,
      type: type
    )
  }

  init(table: Relation, _ condition: PolicyCondition, as type: SQLType? = .bool) {
    self.init(
      surroundings: .table(table, written: condition.table ?? table.name), homeSchema: table.schema,
      names: condition.names, type: type)
  }

  init(triggerOn table: Relation) {
    self.init(surroundings: .rowVersions(table), homeSchema: table.schema, type: .bool)
  }

  init(view: Relation) { self.init(homeSchema: view.schema, names: view.view?.names) }

  init(bodyOf routine: Routine) {
    self.init(surroundings: .parameters(routine), homeSchema: routine.schema)
  }

  /// The context for a domain's check, or for its default if `check` is nil.
  init(domain: UserType, _ check: UserType.Domain.Check? = nil) {
    let base = if case .domain(let type) = domain.info.kind { type } else { SQLType.unknown }
    self.init(
      surroundings: check == nil ? .none : .domainValue(base), homeSchema: domain.schema,
      bound: check?.bound, type: check == nil ? base : .bool)
  }
}
