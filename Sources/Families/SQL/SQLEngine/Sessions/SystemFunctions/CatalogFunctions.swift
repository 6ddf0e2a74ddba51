import EngineAPI
import SQLSyntax

/// The system information functions that query the catalog.
///
/// **Source:** PostgreSQL 15, manual, "System Information Functions and Operators".
enum CatalogFunctions {
  private static func id(_ value: SQLValue) -> UInt32 { UInt32(truncatingIfNeeded: value.integer) }

  private static func string(_ value: SQLValue) -> String {
    if case .text(let bytes) = value { return String(decoding: bytes, as: UTF8.self) }
    return ""
  }

  /// Converts a `pretty` argument to a deparser style.
  private static func style(_ value: SQLValue) -> Deparser.Style {
    value.boolean ? .pretty : .catalog
  }

  /// Defines a one-argument function that runs a catalog query.
  private static func unaryLookup(
    _ signature: String, _ makeQuery: @escaping @Sendable (SQLValue) -> CatalogQuery
  ) -> FunctionDefinition {
    lookup(signature) { makeQuery($0[0]) }
  }

  /// Defines a function that builds a catalog query from all of its arguments.
  private static func lookup(
    _ signature: String, volatility: Volatility = .stable,
    _ makeQuery: @escaping @Sendable ([SQLValue]) -> CatalogQuery
  ) -> FunctionDefinition {
    let body: ScalarBody = inSession { a, session, context throws(EngineError) in
      try session.access.evaluate(makeQuery(a), &context)
    }
    return definition(signature, isStrict: true, volatility, .catalogLookup(body))
  }

  private static func viewByName(_ signature: String) -> FunctionDefinition {
    let body: ScalarBody = inSession { a, session, context throws(EngineError) in
      let view = try RegistryNames.id(of: string(a[0]), as: .regclass, &context)
      let makeQuery = CatalogQuery.viewDefinition(view, a.count > 1 ? style(a[1]) : .catalog)
      return try session.access.evaluate(makeQuery, &context)
    }
    return definition(signature, isStrict: true, .stable, .catalogLookup(body))
  }

  private static func expression(_ signature: String) -> FunctionDefinition {
    let body: ScalarBody = inSession { a, session, context throws(EngineError) in
      guard let stored = StoredExpression(string(a[0])) else { return a[0] }
      let makeQuery = CatalogQuery.expression(stored, a.count > 2 ? style(a[2]) : .catalog)
      return try session.access.evaluate(makeQuery, &context)
    }
    return definition(signature, isStrict: true, .stable, .catalogLookup(body))
  }

  static let functions: [FunctionDefinition] =
    definitions + names + PrivilegeFunctions.all

  private static let definitions: [FunctionDefinition] = [
    unaryLookup("pg_get_viewdef(oid) text") { .viewDefinition(id($0), .catalog) },
    lookup("pg_get_viewdef(oid, bool) text") { .viewDefinition(id($0[0]), style($0[1])) },
    lookup("pg_get_viewdef(oid, int4) text") {
      .viewDefinition(id($0[0]), .pretty, wrapColumn: Int($0[1].integer))
    },
    viewByName("pg_get_viewdef(text) text"), viewByName("pg_get_viewdef(text, bool) text"),
    unaryLookup("pg_get_indexdef(oid) text") { .indexDefinition(id($0), column: 0, .catalog) },
    lookup("pg_get_indexdef(oid, int4, bool) text") {
      .indexDefinition(id($0[0]), column: Int($0[1].integer), style($0[2]))
    },
    unaryLookup("pg_get_constraintdef(oid) text") { .constraintDefinition(id($0), .catalog) },
    lookup("pg_get_constraintdef(oid, bool) text") {
      .constraintDefinition(id($0[0]), style($0[1]))
    },
    unaryLookup("pg_get_triggerdef(oid) text") { .triggerDefinition(id($0), .catalog) },
    lookup("pg_get_triggerdef(oid, bool) text") { .triggerDefinition(id($0[0]), style($0[1])) },
    unaryLookup("pg_get_ruledef(oid) text") { .ruleDefinition(id($0), .catalog) },
    lookup("pg_get_ruledef(oid, bool) text") { .ruleDefinition(id($0[0]), style($0[1])) },
    unaryLookup("pg_get_statisticsobjdef(oid) text") {
      .statisticsDefinition(id($0), keysOnly: false)
    },
    unaryLookup("pg_get_statisticsobjdef_columns(oid) text") {
      .statisticsDefinition(id($0), keysOnly: true)
    },
    unaryLookup("pg_relation_is_publishable(regclass) bool") { .isPublishable(id($0)) },
    unaryLookup("pg_get_partkeydef(oid) text") { .partitionKey(id($0)) },
    unaryLookup("pg_get_functiondef(oid) text") { .routineText(id($0), .definition) },
    unaryLookup("pg_get_function_arguments(oid) text") { .routineText(id($0), .arguments) },
    unaryLookup("pg_get_function_identity_arguments(oid) text") {
      .routineText(id($0), .identityArguments)
    },
    unaryLookup("pg_get_function_result(oid) text") { .routineText(id($0), .result) },
    unaryLookup("pg_get_function_sqlbody(oid) text") { .routineText(id($0), .body) },
    lookup("pg_get_function_arg_default(oid, int4) text") {
      .routineText(id($0[0]), .argumentDefault(Int($0[1].integer)))
    },
    expression("pg_get_expr(text, oid) text"), expression("pg_get_expr(text, oid, bool) text"),
    lookup("pg_get_serial_sequence(text, text) text") {
      .serialSequence(table: string($0[0]), column: string($0[1]))
    },
    lookup("col_description(oid, int4) text") {
      .comment(id($0[0]), subID: Int($0[1].integer))
    },
    unaryLookup("obj_description(oid) text") { .comment(id($0), subID: 0) },
    systemFunction("obj_description(oid, name) text", .stable) {
      a, session, context throws(EngineError) in
      let (object, name) = (id(a[0]), a[1].string)
      let table = SystemTables.id(of: name, in: Catalog.systemSchema)
      let builtin = SystemTables.builtinComments.first { $0.id == object && $0.catalog == table }
      if let builtin { return .text(builtin.text) }
      return try session.access.evaluate(
        name == "pg_largeobject" ? .largeObjectComment(object) : .comment(object, subID: 0),
        &context)
    },
  ]

  private static let names: [FunctionDefinition] = [
    unaryLookup("pg_table_is_visible(oid) bool") { .isVisible(id($0)) },
    unaryLookup("pg_statistics_obj_is_visible(oid) bool") { .isVisible(id($0)) },
    unaryLookup("pg_ts_config_is_visible(oid) bool") { .searchObjectIsVisible(id($0)) },
    unaryLookup("pg_ts_dict_is_visible(oid) bool") { .searchObjectIsVisible(id($0)) },
    unaryLookup("pg_type_is_visible(oid) bool") { .typeIsVisible(id($0)) },
    unaryLookup("pg_function_is_visible(oid) bool") { .functionIsVisible(id($0)) },
    unaryLookup("pg_get_userbyid(oid) name") { .roleName(id($0)) },
    unaryLookup("current_schemas(bool) _name") { .schemas(withImplicit: $0.boolean) },
  ]
}
