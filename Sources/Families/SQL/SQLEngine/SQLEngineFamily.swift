import EngineAPI

/// The `sql` family: an in-process engine for PostgreSQL 15's dialect.
public let sqlEngineFamily = Family(
  sqlNames, system: "PostgreSQL 15",
  summary: "tables, SQL queries and MVCC transactions",
  manual: { SQLManual.manual },
  open: { environment throws(EngineError) in try SQLEngine(environment: environment) })
