import EngineAPI

/// What a lesson needs of a family to judge a query, and to find the data on which it fails.
package struct GradingSupport: Sendable {
  /// A table, a collection, or another list of stored items.
  package struct Table: Sendable {
    /// Nil if every query can read it.
    package var name: String?
    package var title: String
    /// Lists the items.
    package var query: String
    /// Deletes the items at these positions of the list.
    package var removal: @Sendable (Range<Int>) -> String

    package init(
      name: String?, title: String, query: String,
      removal: @escaping @Sendable (Range<Int>) -> String
    ) {
      (self.name, self.title, self.query, self.removal) = (name, title, query, removal)
    }
  }

  /// Lists the names of the tables; nil if they are always the same.
  package var namesQuery: String?
  package var tables: @Sendable (_ names: [String]) -> [Table] = { _ in [] }
  /// Set if a removal can be tried in a transaction, which is faster than on a copy.
  package var transaction: (begin: String, commit: String, rollback: String)?
  /// The rows in an HTTP response, without statistics such as the time that it took.
  package var rows: @Sendable (JSON) -> [JSON] = { [$0] }

  package init() {}
}
