import Workbench

/// The statements before which a search for an application's races does not switch.
package var postgresRaces: ProgramRaceSupport {
  ProgramRaceSupport { words, isolation in
    let start = words.prefix(2).map { $0.prefix { $0 != ";" && $0 != "(" }.lowercased() }
    switch (start.first, start.last) {
    case ("commit", _), ("end", _): return .commits
    case ("set", "constraints"): return .shared
    case ("begin", _), ("start", _), ("set", "transaction"):
      // At these levels, preparing the next query takes the snapshot, and that cannot be held.
      let text = words.joined().lowercased() + (isolation ?? "")
      return text.contains("repeatable") || text.contains("serializable") ? .shared : .local
    case ("savepoint", _), ("release", _), ("set", _), ("reset", _),
      ("show", _), ("deallocate", _):
      return .local
    // Frameworks send these on each new connection.
    case ("select", "set_config"), ("select", "pg_catalog.version"), ("select", "current_schema"),
      ("select", "pg_catalog.pg_backend_pid"):
      return words.contains { $0.lowercased() == "from" } ? .shared : .local
    default: return .shared
    }
  }
}
