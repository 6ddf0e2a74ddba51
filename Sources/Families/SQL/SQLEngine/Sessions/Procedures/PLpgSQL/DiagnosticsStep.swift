import EngineAPI
import SQLSyntax

/// A GET DIAGNOSTICS statement.
final class DiagnosticsStep: PLpgSQLStep {
  private let items: [(target: PLpgSQLTargetCode, item: String)]
  private let isStacked: Bool

  private static let fields: [String: DiagnosticFields.Field] = [
    "column_name": .column, "constraint_name": .constraint, "pg_datatype_name": .dataType,
    "table_name": .table, "schema_name": .schema,
  ]

  init(_ items: [(PLpgSQLTargetCode, String)], isStacked: Bool) {
    self.items = items.map { (target: $0.0, item: $0.1) }
    self.isStacked = isStacked
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    if isStacked, frame.handled.isEmpty {
      throw .sql(
        .stackedDiagnosticsAccessedWithoutActiveHandler,
        "GET STACKED DIAGNOSTICS cannot be used outside an exception handler")
    }
    for item in items {
      switch item.item {
      case "row_count":
        try item.target.assign(.int(Int64(frame.rowCount)), of: .int8, frame)
      default:
        try item.target.assign(.text(text(item.item, frame)), of: .text, frame)
      }
    }
    return .next
  }

  private func text(_ item: String, _ frame: PLpgSQLFrame) -> String {
    guard isStacked, let handled = frame.handled.last else {
      return frame.session.routines.callStack
    }
    switch item {
    case "returned_sqlstate": return handled.error.code
    case "message_text": return handled.error.message
    case "pg_exception_detail": return handled.error.detail ?? ""
    case "pg_exception_hint": return handled.error.hint ?? ""
    case "pg_exception_context": return handled.context
    default: return Self.fields[item].flatMap { handled.error.fields[$0] } ?? ""
    }
  }
}
