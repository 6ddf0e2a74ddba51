import Containers
import EngineAPI
import Geo

/// Reads a geospatial index outward from a point: a best-first search of its quadrants.
///
/// Distances are in the unit of the coordinates, which is degrees on the sphere.
///
/// Invariant: no record yet to be returned is nearer than ``distanceMin``.
///
/// **Source:** Hjaltason and Samet, *Distance Browsing in Spatial Databases*, 1999.
struct GeoSearch {
  /// The maximum number of keys in a quadrant before it is split.
  private static let leafCountMax = 8

  /// A search queue entry: a quadrant or a single key.
  private struct Item {
    var distanceMin: Double
    var cell: UInt64
    var step: Int
    var record: Int?
  }

  private struct NearestFirst: HeapOrder {
    func precedes(_ a: Item, _ b: Item) -> Bool { a.distanceMin < b.distanceMin }
  }

  private let tree: KeyTree
  private let grid: GeoGrid
  private let center: GeoPoint
  /// The center as a point on the sphere, or nil for a planar search.
  private let sphereCenter: SpherePoint?
  private let minimum: Double
  private let maximum: Double
  private var heap = BinaryHeap(NearestFirst())
  private(set) var keysExamined = 0

  /// - Returns: nil if the index has no cells for the path, or omits documents.
  init?(_ index: Index, path: String, within circle: GeoCircle, isSphere: Bool, minimum: Double = 0)
  {
    let definition = index.definition
    guard definition.fields.first(where: \.isGeo)?.path == path, definition.partialFilter == nil,
      !definition.fields.contains(where: { $0.kind == .wildcard })
    else { return nil }
    (tree, grid, center) = (index.tree, GeoGrid(definition), circle.center)
    sphereCenter = isSphere ? SpherePoint(center) : nil
    (self.minimum, maximum) = (minimum, circle.radius)
    var sizeClass = GeoGrid.pointClass
    while let entry = KeyCursor(tree, from: Self.key(sizeClass << GeoGrid.hashBitCount)).entry {
      sizeClass = entry.prefix >> GeoGrid.hashBitCount
      heap.insert(Item(distanceMin: 0, cell: sizeClass << GeoGrid.hashBitCount, step: 0))
      sizeClass += 1
    }
  }

  /// A lower bound on the distance of the remaining records, or nil at the end of the search.
  var distanceMin: Double? { heap.first?.distanceMin }

  /// Processes the nearest entry in the search queue.
  /// - Returns: a record that may be within the bounds, or nil if the step only expanded a
  ///   quadrant.
  mutating func advance(_ context: CommandContext) throws(EngineError) -> Int? {
    guard let item = heap.popFirst() else { return nil }
    if item.record == nil { try open(item, context) }
    return item.record
  }

  private mutating func open(_ quadrant: Item, _ context: CommandContext) throws(EngineError) {
    let end = quadrant.cell + Self.cellCount(step: quadrant.step)
    var cursor = KeyCursor(tree, from: Self.key(quadrant.cell))
    guard let first = cursor.entry?.prefix, first < end else { return }
    var ahead = cursor
    for _ in 0..<Self.leafCountMax where ahead.entry != nil { ahead.next() }
    if let beyond = ahead.entry?.prefix, beyond < end,
      let last = KeyCursor(tree, below: Self.key(end)).entry?.prefix, last != first
    {
      // Levels at which all keys share a quadrant are skipped.
      let step = ((first ^ last).leadingZeroBitCount - 8) / 2 + 1
      let size = Self.cellCount(step: step)
      let start = first & ~(4 * size - 1)
      for child: UInt64 in 0..<4 { add(start + child * size, step: step, record: nil) }
      return
    }
    while let entry = cursor.entry, entry.prefix < end {
      keysExamined += 1
      try context.spend(bytes: MemoryLayout<Item>.stride)
      add(entry.prefix, step: GeoGrid.stepMax, record: entry.record)
      cursor.next()
    }
  }

  private mutating func add(_ cell: UInt64, step: Int, record: Int?) {
    var item = Item(distanceMin: 0, cell: cell, step: step, record: record)
    if let circle = grid.bounds(of: cell, step: step) {
      let distance =
        sphereCenter.map { GeoPoint.degrees($0.angle(to: SpherePoint(circle.center))) }
        ?? center.planarDistance(to: circle.center)
      // The factors allow for rounding errors.
      item.distanceMin = max(0, distance * (1 - 1e-12) - circle.radius)
      if item.distanceMin > maximum || distance * (1 + 1e-12) + circle.radius < minimum { return }
    }
    heap.insert(item)
  }

  /// The number of cells in a quadrant.
  private static func cellCount(step: Int) -> UInt64 { 1 << UInt64(2 * (GeoGrid.stepMax - step)) }

  private static func key(_ cell: UInt64) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(bigEndian: cell)
    return bytes
  }
}
