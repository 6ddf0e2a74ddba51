import EngineAPI
import SQLSyntax

/// The operators of the types that system tables use.
enum SystemOperators {
  static let lsn: [OperatorDefinition] = [
    operation("pg_lsn - pg_lsn = numeric") { a, _ throws(EngineError) in try lsnDistance(a) }
  ]

  static let accessItem: [OperatorDefinition] = [
    operation("aclitem = aclitem = bool") { a, _ in .bool(a[0].bytes == a[1].bytes) },
    operation("aclitem[] @> aclitem = bool", .stable) { a, context throws(EngineError) in
      let items = a[0].array.elements.filter { !$0.isNull }.map(\.string)
      return .bool(try context.catalog.accessItems(items, include: a[1].string))
    },
  ]

  static func lsnDistance(_ a: [SQLValue]) throws(EngineError) -> SQLValue {
    .numeric(try Numeric.subtract(Numeric(a[0].integer), Numeric(a[1].integer)))
  }
}
