import Core

/// What flows: a table or a collection, with what is known of its columns.
struct FlowShape: Equatable {
  struct Column: Equatable {
    var name: String
    /// PostgreSQL's, without what stands in parentheses: `numeric`.
    var type: String
    var isKey: Bool
  }

  /// As it was typed.
  var table: String
  /// Empty for documents, which have no columns.
  var columns: [Column] = []
  /// Changes whenever rows may have changed without a record of each: ALTER TABLE, a partition that
  /// is attached or dropped, a new table under the same name.
  var version = ""

  /// The members of a key in the order of the columns, whatever order their source gave them.
  func ordered(_ key: [JSON.Member]) -> [JSON.Member] {
    let known = columns.compactMap { column in key.first { $0.name == column.name } }
    return known.count == key.count ? known : key
  }

  /// Letters, digits, `_` and `-` only: what every family takes for a name.
  var plainName: String {
    String(
      String.UnicodeScalarView(
        table.unicodeScalars.map {
          $0.isASCII && ($0.properties.isAlphabetic || $0.properties.numericType != nil)
            || $0 == "_" || $0 == "-" ? $0 : "_"
        }))
  }
}
