/// A node of the screen's catalog: a table, collection, label, index, topic or queue, or a column.
public struct DataEntry: Equatable, Sendable {
  /// How to read an entry's data without changing it.
  public enum Contents: Equatable, Sendable {
    /// A statement that returns up to ``DataEntry/rowCountMax`` rows.
    case query(String)
    /// A view's ``ItemList``, where no statement only reads the data.
    case items(topic: String, arguments: [String])
  }

  public static let rowCountMax: Int = 1000

  public var name: String
  /// A column's type, or a kind such as `view`.
  public var detail: String
  /// The number of rows or other items; nil if it is not known.
  public var count: Int?
  public var contents: Contents?
  public var children: [DataEntry]

  public init(
    _ name: String, detail: String = "", count: Int? = nil, contents: Contents? = nil,
    children: [DataEntry] = []
  ) {
    self.name = name
    self.detail = detail
    self.count = count
    self.contents = contents
    self.children = children
  }
}

/// An engine that lists its data for the screen's catalog.
public protocol DataListing: Engine {
  /// The user's data, in any order. Reading it changes nothing.
  var dataEntries: [DataEntry] { get }
}
