import EngineAPI
import SQLSyntax

/// Large objects in `\dump`.
extension DumpScript {
  private static let chunkSizeBytes = 16_384

  /// Creates each object and writes its contents, which are read when the dump reaches them.
  func largeObjects() throws(EngineError) -> [DumpSource.Part] {
    let objects = session.largeObjects
    var parts: [DumpSource.Part] = []
    for (id, _) in objects.all {
      let size = try objects.store.size(of: id)
      parts.append(.text("SELECT pg_catalog.lo_create(\(id));"))
      parts.append(
        .query(
          "SELECT 'SELECT pg_catalog.lo_put(\(id), ' || n || E', ''\\\\x' "
            + "|| encode(lo_get(\(id), n, \(Self.chunkSizeBytes)), 'hex') || ''');' "
            + "FROM generate_series(0::int8, \(size - 1), \(Self.chunkSizeBytes)) AS n"))
    }
    return parts
  }

  /// Dumps the owners, privileges and comments of large objects.
  mutating func largeObjectAccess() {
    for (id, owner) in session.largeObjects.all {
      let entry = session.largeObjects.existingEntry(of: id)
      if let entry {
        access(to: .entry(entry))
      } else if owner != Role.superuserID {
        add("ALTER LARGE OBJECT \(id) OWNER TO \(role(owner))")
      }
      if let text = entry?.comment {
        add("COMMENT ON LARGE OBJECT \(id) IS \(Deparser.literal(text))")
      }
    }
  }
}
