import Containers
import EngineAPI
import Geo

/// Produces the documents of a ``NearQuery`` that pass a test: nearest first, and in insertion
/// order at equal distances. It reads only as far from the center as its consumer needs.
final class NearProducer: DocumentProducer {
  /// A document that is within the bounds.
  struct Match {
    let record: Int
    let distance: Double
    /// The stored geometry that is nearest.
    let location: BSONValue
  }

  private struct NearestFirst: HeapOrder {
    func precedes(_ a: Match, _ b: Match) -> Bool {
      (a.distance, a.record) < (b.distance, b.record)
    }
  }

  /// Transforms each result. `$geoNear` uses it to add fields.
  var transform: ((BSONDocument, Match) throws(EngineError) -> BSONDocument)?

  private let query: NearQuery
  private let path: MatchPath
  private let collection: Collection
  /// A snapshot of the documents from when the query began, consistent with the index being
  /// searched.
  private let records: RecordStore
  private let context: CommandContext
  private let test: DocumentTest?
  private let counts: ExecutionCounts
  private var search: GeoSearch?
  private var matches = BinaryHeap(NearestFirst())

  init(
    _ query: NearQuery, _ collection: Collection, _ context: CommandContext, _ test: DocumentTest?,
    _ counts: ExecutionCounts
  ) throws(EngineError) {
    (self.query, self.collection, self.context) = (query, collection, context)
    (self.test, self.counts) = (test, counts)
    path = MatchPath(query.path, traversesLeafArray: false)
    records = collection.records
    search = GeoSearch(
      try query.index(in: collection), path: query.path,
      within: GeoCircle(center: query.center, radius: query.maximum / query.scale),
      isSphere: query.isSphere, minimum: query.minimum / query.scale)
    guard search == nil else { return }
    var next = 0
    while let (record, _) = records.next(from: next) {
      next = record + 1
      try examine(record)
    }
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    while let match = try nearest() {
      if isEnough() { return true }
      _ = matches.popFirst()
      guard let document = collection.records.document(match.record) else { continue }
      if collection.records.version != records.version, try test?(document) == false { continue }
      counts.returned += 1
      let metadata = DocumentMetadata(record: match.record, distance: match.distance)
      let wantsMore =
        if let transform {
          try stage.take(try transform(BSONDocument(copying: document), match), metadata)
        } else {
          try stage.take(document, metadata)
        }
      if !wantsMore { return false }
    }
    return false
  }

  /// Searches until no unread document can precede the nearest match.
  private func nearest() throws(EngineError) -> Match? {
    while let distanceMin = search?.distanceMin,
      distanceMin * query.scale <= matches.first?.distance ?? .infinity
    {
      if let record = try search?.advance(context) { try examine(record) }
    }
    counts.keysExamined = search?.keysExamined ?? 0
    return matches.first
  }

  private func examine(_ record: Int) throws(EngineError) {
    guard let document = records.document(record) else { return }
    counts.documentsExamined += 1
    try context.spend(bytes: BSONView(.document, document).sizeBytes)
    var nearest: Match?
    _ = try path.any(in: document) { view in
      for (geometry, value) in GeoShape.geometries(in: view) {
        guard let distance = query.distance(to: geometry), distance < nearest?.distance ?? .infinity
        else { continue }
        nearest = Match(record: record, distance: distance, location: value)
      }
      return false
    }
    guard let nearest, query.allows(nearest.distance), try test?(document) ?? true else { return }
    matches.insert(nearest)
  }
}
