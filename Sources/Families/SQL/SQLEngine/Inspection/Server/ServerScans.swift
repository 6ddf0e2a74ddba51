import EngineAPI
import SQLSyntax

/// Names the columns that a real server's plan tests in sequential scans. No index is tried there,
/// because even a build that is rolled back would block writes.
struct ServerScans {
  /// One sentence for each such scan of a table that is not small.
  private(set) var sentences: [String] = []

  init(_ nodes: [PlanViewModel.Node], _ reader: PostgresReader) throws(EngineError) {
    let joins = nodes.filter { !$0.label.contains("Scan") }.flatMap {
      Self.columns(in: $0.condition)
    }
    for node in nodes {
      guard node.label.contains("Seq Scan on "),
        let start = node.label.firstRange(of: " on ")?.upperBound
      else { continue }
      let names = Self.columns(in: String(node.label[start...])).map(\.name)
      guard let table = names.first, let alias = names.last else { continue }
      let filtered = Self.columns(in: node.condition).filter { $0.table ?? alias == alias }
      let tested = (filtered + joins.filter { $0.table == alias }).map(\.name).unique
      guard !tested.isEmpty else { continue }
      let known = try reader.rows(
        "SELECT attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE relname = "
          + "\(PostgresReader.literal(table)) AND attnum > 0 AND (reltuples < 0 OR relpages >= "
          + "\(IndexCandidates.scanPageCountMin))"
      ).map { $0[0] }
      let columns = tested.filter(known.contains)
      if !columns.isEmpty { sentences.append("'\(node.label)' tests \(columns.inProse)") }
    }
  }

  /// The names in a text of EXPLAIN, with their qualifiers. Some are types or functions.
  private static func columns(in text: String) -> [(table: String?, name: String)] {
    let names = /'[^']*'|(?:("[^"]+"|\w+)\.)?("[^"]+"|\w+)/
    func plain(_ name: Substring) -> String { name.filter { $0 != "\"" } }
    return text.matches(of: names).compactMap { match in
      match.2.map { (match.1.map(plain), plain($0)) }
    }
  }
}
