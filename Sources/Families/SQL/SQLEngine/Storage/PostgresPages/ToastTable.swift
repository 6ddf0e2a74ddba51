/// The model of a table's TOAST table: which values it holds, and how many pages they take.
///
/// A value is split into chunks of about 2 kB, four to a page. An update that leaves a value
/// unchanged shares it with the old row version.
///
/// **Source:** PostgreSQL 15, manual, "TOAST". **Differs:** the model counts bytes, and does not
/// assign chunks to pages. VACUUM shrinks the table only when it is empty.
struct ToastTable: Equatable, Sendable {
  struct Chunks: Equatable, Sendable {
    var count = 0
    /// Includes their tuple headers and line pointers.
    var sizeBytes = 0

    static func + (a: Chunks, b: Chunks) -> Chunks {
      Chunks(count: a.count + b.count, sizeBytes: a.sizeBytes + b.sizeBytes)
    }

    static func - (a: Chunks, b: Chunks) -> Chunks {
      Chunks(count: max(0, a.count - b.count), sizeBytes: max(0, a.sizeBytes - b.sizeBytes))
    }
  }

  /// `TOAST_MAX_CHUNK_SIZE`.
  static let chunkSizeBytes = 1996
  /// A chunk's tuple header, value ID, sequence number and length.
  private static let chunkOverheadBytes = 36
  private static let pageCapacityBytes = 4 * (chunkSizeBytes + chunkOverheadBytes + 4)

  /// The compressed and external values of each row version that has not been pruned.
  var values: [Int: [TupleLayout.ToastedValue]] = [:]
  /// The chunks of those values, and the chunks that wait for VACUUM.
  var used = Chunks()
  var pageCount = 0
  /// The most chunks that the TOAST table's index has held.
  var indexEntryCount = 0

  /// - Parameter shared: the values that the version took over from the one that it replaces.
  mutating func add(
    _ toasted: [TupleLayout.ToastedValue], of version: Int,
    sharing shared: [TupleLayout.ToastedValue] = []
  ) {
    values[version] = toasted
    used = used + Self.chunks(of: toasted) - Self.chunks(of: shared)
    pageCount = max(
      pageCount, (used.sizeBytes + Self.pageCapacityBytes - 1) / Self.pageCapacityBytes)
    indexEntryCount = max(indexEntryCount, used.count)
  }

  /// Makes the space of the pruned versions' chunks reusable.
  mutating func vacuum() {
    guard used.count > 0 else { return }
    // Versions that a snapshot still needs may share values, so the sum can be too high.
    let left = values.values.reduce(Chunks()) { $0 + Self.chunks(of: $1) }
    if left.sizeBytes < used.sizeBytes { used = left }
    if used.count == 0 { pageCount = 0 }
  }

  private static func chunks(of values: [TupleLayout.ToastedValue]) -> Chunks {
    values.filter(\.isExternal).reduce(Chunks()) { total, value in
      let count = (value.sizeBytes + chunkSizeBytes - 1) / chunkSizeBytes
      let tuples = (value.sizeBytes + count * chunkOverheadBytes).aligned(to: 8)
      return total + Chunks(count: count, sizeBytes: tuples + 4 * count)
    }
  }
}
