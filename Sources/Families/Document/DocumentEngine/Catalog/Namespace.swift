import EngineAPI

/// A collection's full name, such as `test.users`.
package struct Namespace: Hashable, Comparable {
  package var database: String
  package var collection: String

  package init(database: String, collection: String) {
    (self.database, self.collection) = (database, collection)
  }

  /// Parses a name such as `test.users`. Returns nil if it has no dot.
  package init?(text: String) {
    guard let dot = text.firstIndex(of: ".") else { return nil }
    self.init(database: String(text[..<dot]), collection: String(text[dot...].dropFirst()))
  }

  package var text: String { database + "." + collection }

  package static func < (a: Namespace, b: Namespace) -> Bool { a.text < b.text }

  /// - Throws: `InvalidNamespace` if this is not a valid collection name.
  func check() throws(EngineError) {
    let (dot, name) = (UInt8(ascii: "."), collection.utf8)
    let isBad =
      name.isEmpty || name.first == dot || name.last == dot
      || name.contains { $0 == UInt8(ascii: "$") || $0 == 0 }
    if isBad { throw .server(.invalidNamespace, "Invalid collection name: \(collection)") }
    if database.utf8.count + 1 + name.count > 255 {
      throw .server(
        .invalidNamespace,
        "Fully qualified namespace is too long. Namespace: \(text)"
          + " Max: 255")
    }
    try Self.check(database: database)
  }

  /// A lookup table of the ASCII characters that are not allowed in a database name.
  private static let forbidden: [Bool] = (0..<128).map { byte in
    "/\\. \"$*<>:|?\0".utf8.contains(UInt8(byte))
  }

  static func check(database: String) throws(EngineError) {
    let isBad =
      database.isEmpty || database.utf8.count > 63
      || database.utf8.contains { $0 < 128 && forbidden[Int($0)] }
    if isBad { throw .server(.invalidNamespace, "Invalid database name: '\(database)'") }
  }
}
