import EngineAPI

/// A set of indexes, stored as ascending ranges.
struct IndexRanges: Equatable, Sendable {
  private(set) var ranges: [Range<Int>] = []

  init(_ indexes: consuming [Int]) {
    if indexes.count > 1 { indexes.sort() }
    for index in indexes {
      if let last = ranges.last, last.upperBound >= index {
        ranges[ranges.count - 1] = last.lowerBound..<(index + 1)
      } else {
        ranges.append(index..<(index + 1))
      }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) { ranges = try reader.ranges() }

  var isEmpty: Bool { ranges.isEmpty }
  var count: Int { ranges.reduce(0) { $0 + $1.count } }

  func contains(_ index: Int) -> Bool { overlaps(index..<(index + 1)) }

  func overlaps(_ range: Range<Int>) -> Bool {
    let first = BTreeIndex.partitionPoint(count: ranges.count, guess: nil) {
      ranges[$0].upperBound > range.lowerBound
    }
    return first < ranges.count && ranges[first].lowerBound < range.upperBound
  }
}

/// A WAL record that changes the page model of one table or index. It belongs to no transaction.
///
/// | first byte | meaning | payload |
/// | --- | --- | --- |
/// | 0 | the table's definition | ``HeapShape`` |
/// | 1 | pruning | first page, page count, dead versions, versions whose deletion aborted |
/// | 2 | VACUUM | flags for dead line pointers and truncation, pages that became all-visible |
/// | 3 | `pg_class` figures | ``HeapLayout/Statistics`` |
/// | 4 | all heap pages | ``HeapLayout/encoded`` |
/// | 5 | all index pages | ``IndexStructure`` |
/// | 6 | leaf split | the new leaf's lowest entry |
enum LayoutRecord: Equatable {
  case shape(HeapShape)
  case prune(blocks: Range<Int>, dead: IndexRanges, revived: IndexRanges)
  case vacuum(removesDeadLines: Bool, truncates: Bool, visible: IndexRanges)
  case statistics(HeapLayout.Statistics)
  case heapPages([UInt8])
  case indexPages(IndexStructure)
  case split(TreeKey)

  init(_ reader: inout RecordReader) throws(RecordError) {
    switch try reader.byte() {
    case 0: self = .shape(try HeapShape(&reader))
    case 1:
      let first = try reader.index()
      self = .prune(
        blocks: first..<(first + (try reader.index())), dead: try IndexRanges(&reader),
        revived: try IndexRanges(&reader))
    case 2:
      self = .vacuum(
        removesDeadLines: try reader.flag(), truncates: try reader.flag(),
        visible: try IndexRanges(&reader))
    case 3: self = .statistics(try HeapLayout.Statistics(&reader))
    case 4: self = .heapPages(try reader.array())
    case 5: self = .indexPages(try IndexStructure(&reader))
    case 6: self = .split(try TreeKey(&reader))
    default: throw reader.makeError("unknown kind of page record")
    }
  }

  func append(to bytes: inout [UInt8]) {
    switch self {
    case .shape(let shape):
      bytes.append(0)
      shape.append(to: &bytes)
    case .prune(let blocks, let dead, let revived):
      bytes.append(1)
      bytes.append(count: blocks.lowerBound)
      bytes.append(count: blocks.count)
      bytes.append(ranges: dead.ranges)
      bytes.append(ranges: revived.ranges)
    case .vacuum(let removesDeadLines, let truncates, let visible):
      bytes += [2, removesDeadLines ? 1 : 0, truncates ? 1 : 0]
      bytes.append(ranges: visible.ranges)
    case .statistics(let statistics):
      bytes.append(3)
      statistics.append(to: &bytes)
    case .heapPages(let encoded):
      bytes.append(4)
      bytes.append(sized: encoded)
    case .indexPages(let structure):
      bytes.append(5)
      structure.append(to: &bytes)
    case .split(let key):
      bytes.append(6)
      key.append(to: &bytes)
    }
  }

  /// The operation and its details, for `\view sql.wal`.
  var summary: (operation: String, change: String) {
    switch self {
    case .shape(let shape): ("PAGES", "fillfactor \(shape.fillFactor)")
    case .prune(_, let dead, _): ("PRUNE", "\(counted(dead.count, "tuple")) freed")
    case .vacuum(_, _, let visible): ("VISIBLE", "\(counted(visible.count, "page")) all-visible")
    case .statistics(let statistics): ("PAGES", "relpages \(statistics.pageCount)")
    case .heapPages: ("PAGES", "copied")
    case .indexPages(let structure): ("PAGES", counted(structure.pageCount, "index page"))
    case .split: ("SPLIT", "a leaf page")
    }
  }
}

extension HeapLayout {
  /// Logs a change and applies it.
  func commit(_ record: LayoutRecord) {
    if case .statistics = record {} else { logShape() }
    heap.changes?.log.append(record, of: heap.id)
    logCleanup(record)
    apply(record)
  }

  /// Logs the shape if the WAL lacks it. From then on, recovery assigns pages as it goes.
  func logShape() {
    catchUp()
    guard !isShapeLogged, let shape else { return }
    heap.changes?.log.append(.shape(shape), of: heap.id)
    isShapeLogged = heap.changes != nil
  }

  func apply(_ record: LayoutRecord) {
    switch record {
    case .shape(let new):
      catchUp()
      (shape, isShapeLogged) = (new, true)
      catchUp()
    case .prune(let blocks, let dead, let revived):
      catchUp()
      applyPruning(of: blocks, dead: dead, revived: revived)
    case .vacuum(let removesDeadLines, let truncates, let visible):
      catchUp()
      applyVacuum(removesDeadLines: removesDeadLines, visible: visible, truncates: truncates)
    case .statistics(let new): statistics = new
    case .heapPages(let encoded):
      restore(encoded)
      isShapeLogged = true
    case .indexPages, .split: break
    }
  }
}
