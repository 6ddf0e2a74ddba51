import EngineAPI

/// Serializes the objects in a session's temporary schema, including table rows.
///
/// The format has four parts: the objects in dependency order (``ObjectCodec``); the state of each
/// sequence; each heap's counters (``VacuumMark``), visible row versions (index, xmin and values)
/// and pages; and the pages of each index.
struct TemporaryObjects {
  private let session: SQLSession
  let objects: [CatalogObject]

  init(_ session: SQLSession) {
    self.session = session
    let (schema, catalog) = (session.temporarySchema, session.catalog)
    // A gateway has one session, and stores the privileges of its temporary objects nowhere else.
    let isGateway = session.gateway != nil
    objects =
      catalog.objects[schema] == nil
      ? []
      : catalog.sorted.filter {
        $0.id == schema || $0.schemaID == schema || isGateway && catalog.isTemporaryAccess($0)
      }
  }

  private var storageIDs: [ObjectID] {
    objects.compactMap {
      if case .relation(let relation) = $0, relation.heap != 0 { relation.heap } else { nil }
    }
  }

  var heaps: [Heap] { storageIDs.compactMap { session.database.heaps[$0] } }

  /// An object that needs one that the catalog no longer has.
  var firstOrphan: CatalogObject? {
    let catalog = session.catalog
    return objects.first { object in
      !catalog.isTemporaryAccess(object)
        && catalog.dependencies(of: object).map(\.referenced.object).contains {
          $0 >= Catalog.firstUserID && catalog.objects[$0] == nil
        }
    }
  }

  /// Whether a permanent object needs a temporary one, as a domain over a temporary table's row
  /// type does. Recovery drops such an object, so a disk image would lose it.
  var hasPermanentDependents: Bool {
    let ids = Set(objects.map(\.id)).subtracting([session.temporarySchema])
    guard !ids.isEmpty else { return false }
    let catalog = session.catalog
    return catalog.sorted.contains { object in
      // An ordinary temporary table can have an owner, which must not prevent images.
      if case .entry(let entry) = object, entry.kind == .access { return false }
      return object.id >= Catalog.firstUserID && object.isLogged
        && catalog.dependencies(of: object).contains {
          ids.contains($0.referenced.object) && !ids.contains($0.dependent.object)
        }
    }
  }

  func append(to bytes: inout [UInt8]) {
    let encoded = objects.map(ObjectCodec.encoded)
    let order = encoded.indices.sorted {
      let orders = [$0, $1].map { ObjectCodec.loadOrder(of: encoded[$0]) }
      return orders[0] != orders[1] ? orders[0] < orders[1] : $0 < $1
    }
    bytes.append(list: order) { $0.append(sized: encoded[$1]) }
    let sequences = session.database.sequences
    bytes.append(list: storageIDs.filter { sequences[$0] != nil }) { bytes, id in
      bytes.append(number: id)
      bytes.append(number: sequences[id]?.last ?? 0)
      bytes.append(flag: sequences[id]?.isCalled ?? false)
    }
    bytes.append(list: heaps) { append($1, to: &$0) }
    let indexes = objects.compactMap(\.storageID).compactMap { storage in
      session.database.indexes[storage]?.pages.map { (storage: storage, pages: $0.structure) }
    }
    bytes.append(list: indexes) { bytes, index in
      bytes.append(number: index.storage)
      index.pages.append(to: &bytes)
    }
  }

  private func append(_ heap: Heap, to bytes: inout [UInt8]) {
    bytes.append(number: heap.id)
    bytes.append(count: heap.versionCount)
    bytes.append(count: heap.deletedCount)
    bytes.append(heap.vacuumMark)
    let visibility = session.visibility()
    let live = (0..<heap.versionCount).filter { visibility.sees(heap.version($0)) }
    bytes.append(list: live) { bytes, index in
      bytes.append(count: index)
      bytes.append(number: heap.version(index).xmin)
      bytes.append(list: heap.row(index)) { ValueCodec.append($1, to: &$0) }
    }
    bytes.append(optional: heap.layout.encoded) { $0.append(sized: $1) }
  }

  static func restore(to session: SQLSession, _ reader: inout RecordReader, hasPages: Bool)
    throws(RecordError)
  {
    let encoded = try reader.list { (reader) throws(RecordError) in try reader.array() }
    // The first pass skips domain constraints, which may call functions that are restored later.
    for isSecondPass in [false, true] {
      for bytes in encoded where !isSecondPass || ObjectCodec.loadOrder(of: bytes) == 1 {
        session.catalogEditor.put(
          try ObjectReader.object(bytes, session, skipsExpressions: !isSecondPass))
      }
    }
    let database = session.database
    // A gateway's engine knows neither the object IDs nor the transactions of the earlier engine.
    let isNewEngine = session.gateway != nil
    for object in TemporaryObjects(session).objects
    where isNewEngine && object.id != session.temporarySchema {
      database.catalog.numbers.skip(to: max(object.id, object.storageID ?? 0) + 1)
    }
    for _ in 0..<(try reader.count()) {
      database.setSequence(
        try reader.number(), SequenceState(last: try reader.signed(), isCalled: try reader.flag()),
        isTemporary: true)
    }
    for _ in 0..<(try reader.count()) {
      let heap = try heap(&reader, hasPages: hasPages, isFrozen: isNewEngine)
      database.heaps[heap.id] = heap
      heap.recorder = database.itemRecorder
      heap.layout.file.cache = database.localBuffers
    }
    for relation in session.catalog.relations where relation.schema == session.temporarySchema {
      if relation.onCommit != .preserve { session.hasCommitActions = true }
      session.access.resolveValues(of: relation, in: database.heaps[relation.heap])
      session.completeLayout(of: relation)
      for id in relation.indexes {
        guard let index = session.catalog.index(id) else { continue }
        do throws(EngineError) {
          try session.indexBuilder.restore(index, relation)
        } catch {
          throw reader.makeError("index \(index.name) can't be built: \(error.message)")
        }
      }
    }
    for _ in 0..<(hasPages ? try reader.count() : 0) {
      let (storage, structure) = (try reader.number(ObjectID.self), try IndexStructure(&reader))
      database.indexes[storage]?.pages?.restore(structure)
    }
  }

  private static func heap(_ reader: inout RecordReader, hasPages: Bool, isFrozen: Bool)
    throws(RecordError) -> Heap
  {
    let heap = Heap(id: try reader.number())
    let versionCount = try reader.index()
    let endedCount = try reader.index()
    let mark = try reader.vacuumMark()
    for _ in 0..<(try reader.count()) {
      let index = try reader.index()
      guard index >= heap.versionCount else {
        throw reader.makeError("a version that is there already")
      }
      heap.skip(to: index)
      let writer: TransactionID = try reader.number()
      heap.insert(
        try reader.list { (reader) throws(RecordError) in try reader.value() },
        by: isFrozen ? TransactionManager.frozen : writer,
        command: 0)
    }
    heap.skip(to: versionCount)
    heap.restore(deletedCount: endedCount, mark)
    if hasPages, try reader.flag() { heap.layout.restore(try reader.array()) }
    return heap
  }
}

extension Catalog {
  /// Whether an entry holds the owner and privileges of a temporary object.
  func isTemporaryAccess(_ object: CatalogObject) -> Bool {
    guard case .entry(let entry) = object, entry.kind == .access else { return false }
    return objects[entry.container].map { Self.isTemporary($0.schemaID) } ?? false
  }
}
