import EngineAPI

/// The table or collection that a flow copies, with its columns if it has a schema.
package struct FlowShape: Equatable {
  package struct Column: Equatable {
    package var name: String
    /// The PostgreSQL type name without modifiers, such as `numeric`.
    package var type: String
    package var isKey: Bool

    package init(name: String, type: String, isKey: Bool) {
      (self.name, self.type, self.isKey) = (name, type, isKey)
    }
  }

  /// The table name as the user typed it.
  package let table: String
  /// The table name reduced to letters, digits, `_` and `-`, which every family accepts.
  package let plainName: String
  /// Empty for documents, which have no columns.
  package var columns: [Column]
  /// Changes whenever rows may have changed without a record of each: ALTER TABLE, a partition that
  /// is attached or dropped, a new table under the same name.
  package var version: String

  package init(table: String, columns: [Column] = [], version: String = "") {
    (self.table, self.columns, self.version) = (table, columns, version)
    plainName = Self.plain(table)
  }

  /// Sorts a key's members into column order, without the others that REPLICA IDENTITY FULL adds.
  func ordered(_ key: [JSON.Member]) -> [JSON.Member] {
    let columns = self.columns.filter(\.isKey)
    let known = columns.compactMap { column in key.first { $0.name == column.name } }
    return !known.isEmpty && known.count == columns.count ? known : key
  }

  /// Whether a change names a column that this shape lacks. ``version`` misses a definition that
  /// was changed and changed back.
  func lacksColumn(of change: Change) -> Bool {
    guard !columns.isEmpty, change.operation != .read else { return false }
    let names = Set(columns.map(\.name))
    return (change.key + (change.row ?? [])).contains { !names.contains($0.name) }
  }

  private static func plain(_ table: String) -> String {
    String(
      String.UnicodeScalarView(
        table.unicodeScalars.map {
          $0.isASCII && ($0.properties.isAlphabetic || $0.properties.numericType != nil)
            || $0 == "_" || $0 == "-" ? $0 : "_"
        }))
  }
}
