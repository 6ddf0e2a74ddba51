/// The net effect of statements on an item.
public enum ItemMark: Character, Sendable {
  case read = "›"
  case added = "+"
  case changed = "~"
  case removed = "-"
}

/// Collects the items that statements read and write, so that views can mark and follow them.
///
/// A write is reported with fingerprints of the item before and after it. The first and the last
/// decide the mark, so a write that was rolled back or changed nothing leaves none.
public final class ItemRecorder {
  private struct Write {
    var before: UInt64?
    var after: UInt64?
    var removedCells: [String]?

    var mark: ItemMark? {
      before == after ? nil : before == nil ? .added : after == nil ? .removed : .changed
    }
  }

  private static let writeCountMax = 100_000
  private static let readCountMax = 1000
  private static let comparedCountMax = 64
  /// The size up to which an engine reports the old fields of an item.
  public static let comparedSizeBytesMax: Int = 64 << 10

  private var writes: [ItemID: Write] = [:]
  private var oldFields: [ItemID: [ItemField]] = [:]
  private var reads: Set<ItemID> = []
  /// The keys of each collection, in the order of their first report.
  private var writtenKeys: [String: [String]] = [:]
  private var readKeys: [String: [String]] = [:]
  /// The most recently touched collections, oldest first. ``removeAll()`` keeps them.
  private var collections: [String] = []
  /// Whether writes have gone unrecorded, because there were too many.
  public private(set) var isIncomplete = false

  private var isStale = false

  public init() {}

  /// False once further reads are ignored, so that a scan can stop reporting them.
  public var acceptsReads: Bool { isStale || reads.count < Self.readCountMax }

  /// False once writes to further items are ignored.
  public var acceptsWrites: Bool { isStale || writes.count < Self.writeCountMax }

  /// Reports that a statement used an item, such as a row that its scan returned.
  public func noteRead(_ id: ItemID) {
    noteUse(of: id.collection)
    guard acceptsReads, reads.insert(id).inserted else { return }
    readKeys[id.collection, default: []].append(id.key)
  }

  /// Reports a write.
  /// - Parameters:
  ///   - before: a hash or version number of the old content; nil if the item did not exist.
  ///   - after: the same for the new content; nil if the item was removed.
  ///   - removedCells: the item's row before its removal. It is evaluated only for a removal.
  public func noteWrite(
    _ id: ItemID, before: UInt64?, after: UInt64?, removedCells: @autoclosure () -> [String] = []
  ) {
    noteUse(of: id.collection)
    if writes[id] == nil {
      guard acceptsWrites else { return noteUnrecordedWrites() }
      writes[id] = Write(before: before)
      writtenKeys[id.collection, default: []].append(id.key)
    }
    writes[id]?.after = after
    if after == nil, before != nil { writes[id]?.removedCells = removedCells() }
  }

  /// False once the old fields of further items are ignored.
  public var acceptsOldFields: Bool { isStale || writes.count <= Self.comparedCountMax }

  /// Keeps an item's fields from before the write just reported, so that a view can show which of
  /// them changed.
  public func noteOldFields(of id: ItemID, _ fields: @autoclosure () -> [ItemField]) {
    if acceptsOldFields, oldFields[id] == nil { oldFields[id] = fields() }
  }

  /// An item's fields before its first write; nil if they were not kept.
  public func oldFields(of id: ItemID) -> [ItemField]? { oldFields[id] }

  /// Reports writes that are too many to list, once ``acceptsWrites`` is false.
  public func noteUnrecordedWrites() { isIncomplete = true }

  /// Makes views follow a collection, even if a statement found no item in it.
  public func noteUse(of collection: String) {
    if isStale { removeAll() }
    guard collections.last != collection else { return }
    collections = collections.suffix(16).filter { $0 != collection } + [collection]
  }

  /// Keeps the marks until the next report, for statements that can arrive at any time.
  public func removeAllAtNextReport() { isStale = true }

  /// Clears the marks, before the next statement.
  public func removeAll() {
    (isStale, oldFields) = (false, [:])
    (writes, reads, writtenKeys, readKeys, isIncomplete) = ([:], [], [:], [:], false)
  }

  /// The most recently touched collection among those whose name has a prefix.
  public func lastCollection(withPrefix prefix: String = "") -> String? {
    collections.last { $0.hasPrefix(prefix) }
  }

  /// An item's mark. A write hides a read.
  public func mark(of id: ItemID) -> ItemMark? {
    writes[id]?.mark ?? (reads.contains(id) ? .read : nil)
  }

  /// The keys of a collection's items that have one of some marks, with writes before reads.
  public func keys(in collection: String, marked marks: [ItemMark], countMax: Int = .max)
    -> [String]
  {
    let written = (writtenKeys[collection] ?? []).lazy.filter { [self] in
      writes[ItemID(collection, $0)]?.mark.map(marks.contains) == true
    }
    let read = (marks.contains(.read) ? readKeys[collection] ?? [] : []).lazy.filter { [self] in
      mark(of: ItemID(collection, $0)) == .read
    }
    let keys = Array(written.prefix(countMax))
    return keys + read.prefix(countMax - keys.count)
  }

  /// The last row of an item that has been removed.
  public func removedCells(of id: ItemID) -> [String] { writes[id]?.removedCells ?? [] }

  /// All items that were added, changed or removed.
  public var writeMarks: [ItemID: ItemMark] { writes.compactMapValues(\.mark) }
}
