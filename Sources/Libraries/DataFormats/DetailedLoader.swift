import EngineAPI

/// A loader with more to report than the number of rows that it was given.
public protocol DetailedLoader: BulkLoader {
  /// The number of rows that the target received; nil if that is all rows of the file.
  var storedCount: Int? { get }
  /// A sentence about the data that ``abandoning`` cannot remove; nil if it removes everything.
  var remainder: String? { get }
  /// Whether a crash before the end of the import leaves none of its rows.
  var isAtomic: Bool { get }
  /// The additional memory that it takes to finish or roll back the rows so far.
  var reserveBytes: Int { get }
}

extension DetailedLoader {
  public var storedCount: Int? { nil }
  public var remainder: String? { nil }
  public var isAtomic: Bool { false }
  public var reserveBytes: Int { 0 }
}

extension TableShape {
  /// The shape of a file of documents: one unnamed column, each cell a JSON object on one line.
  public init(documentsNamed name: String) {
    self.init(name: name, columns: [Column("", .json)])
  }

  public var holdsDocuments: Bool { columns == [Column("", .json)] }
}
