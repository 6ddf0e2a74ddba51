import EngineAPI
import SQLSyntax

/// The built-in trigger functions.
///
/// **Source:** PostgreSQL 15, manual, "Triggers for Automatic Updates" and "Trigger Functions".
enum BuiltinTrigger: String, CaseIterable {
  case searchUpdate = "tsvector_update_trigger"
  case searchUpdateByColumn = "tsvector_update_trigger_column"
  case suppressRedundant = "suppress_redundant_updates_trigger"

  /// The function's OID, which matches PostgreSQL's.
  private var id: ObjectID {
    switch self {
    case .searchUpdate: 3752
    case .searchUpdateByColumn: 3753
    case .suppressRedundant: 1291
    }
  }

  static let routines: [CatalogObject] = allCases.map { trigger in
    .routine(
      Routine(
        id: trigger.id, schema: Catalog.systemSchema, name: trigger.rawValue, kind: .function,
        parameters: [], result: SQLType(.trigger), language: .internal, body: .builtin(trigger),
        source: trigger.rawValue))
  }
}
