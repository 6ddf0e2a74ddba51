import EngineAPI

/// The result of a query: its rows as text and its update counters.
struct GraphQueryResult {
  private let columns: [Column]?
  private let batch: RowBatch
  let counts: GraphTransaction.Counts
  /// The rows encoded as PackStream for a driver, used instead of `batch`.
  let packedRows: [UInt8]
  var notices: [String]
  /// The nodes, relationships and paths in the result, for graph visualization.
  private let entities: [GraphValue]
  private let store: GraphStore

  init(of plan: PlanCache.Plan, _ context: QueryContext, packing form: PackStreamWriter.Form?)
    throws(EngineError)
  {
    let run = plan.takeRun(context.store)
    run.rows.packer = form.map { PackStreamWriter(context.store, $0) }
    let frame = Frame(slotCount: plan.slotCount, context)
    let isComplete = try run.flow.push(frame)
    try run.flow.finish(frame)
    (batch, entities) = (run.rows.batch, run.rows.entities)
    packedRows = run.rows.packer?.bytes ?? []
    columns = plan.query.columns.map { columns in
      zip(columns, run.rows.kinds).map { $1.column(named: $0.name) }
    }
    store = context.store
    counts = context.transaction.counts
    notices = context.notices
    if isComplete { plan.recycle(run) }
  }

  var outcome: Outcome {
    let (words, notices) = (counts.summary, notices.map { Notice($0) })
    guard let columns else { return .tag(words.isEmpty ? "OK" : words, notices: notices) }
    let rows = RowList(columns: columns, batch: batch, tag: words.isEmpty ? nil : words)
    rows.notices = notices
    if !entities.isEmpty { rows.makeDrawing = { GraphDrawing(of: entities, store)?.figure() } }
    return .rows(rows)
  }
}

/// Collects and formats result rows as the query produces them.
final class ResultCollector {
  /// The maximum number of entities kept for graph visualization.
  private static let entityCountMax = 500

  private let slots: [Int]
  private let hasColumns: Bool
  private var writer: ValueWriter
  /// The estimated size of the rows so far. `admittedSizeBytes` is the size already checked against
  /// the memory budget.
  private var sizeBytes = 0
  private var admittedSizeBytes = 0
  /// Set for a driver, which receives typed values instead of text.
  var packer: PackStreamWriter?
  private(set) var batch: RowBatch
  private(set) var kinds: [ColumnKind]
  /// Nodes, relationships and paths, for graph visualization.
  private(set) var entities: [GraphValue] = []

  init(of query: CompiledQuery, _ store: GraphStore) {
    slots = query.columns?.map(\.slot) ?? []
    hasColumns = query.columns != nil
    writer = ValueWriter(store: store)
    batch = RowBatch(columnCount: slots.count)
    kinds = slots.map { _ in ColumnKind() }
  }

  func append(_ frame: Frame) throws(EngineError) -> Bool {
    guard hasColumns else { return true }
    if sizeBytes == 0, let node = frame.firstNode { frame.context.noteUse(of: node.number) }
    try admit(frame)
    if packer != nil { return try pack(frame) }
    for (index, slot) in slots.enumerated() {
      let value = frame.slots[slot]
      if value.isNull {
        batch.append(nil as [UInt8]?)
        continue
      }
      kinds[index].add(value)
      if kinds[index].kind == .other, entities.count < Self.entityCountMax {
        switch value {
        case .node, .relationship, .path, .list: entities.append(value)
        default: break
        }
      }
      writer.clear()
      writer.write(value)
      batch.append(writer.bytes)
    }
    if batch.rowCount & 0x3FF == 0 { try frame.context.poll(taking: 64 << 10) }
    return true
  }

  /// Checks that there is memory for one more row, also when the buffer has to double for it.
  private func admit(_ frame: Frame) throws(EngineError) {
    for slot in slots {
      let value = frame.slots[slot]
      sizeBytes +=
        16 + (value.isContainer ? try frame.context.measure(value) : value.shallowSizeBytes)
    }
    guard sizeBytes > admittedSizeBytes else { return }
    try frame.context.charge(2 * sizeBytes)
    admittedSizeBytes = sizeBytes + sizeBytes / 4
  }

  private func pack(_ frame: Frame) throws(EngineError) -> Bool {
    guard var writer = packer else { return true }
    // Drop the other reference to the buffer so that appending does not copy it.
    packer = nil
    let sizeBefore = writer.bytes.count
    let start = writer.begin()
    writer.beginList(slots.count)
    for slot in slots { writer.write(frame.slots[slot]) }
    writer.end(start)
    let size = writer.bytes.count
    packer = writer
    if size >> 16 != sizeBefore >> 16 {
      try frame.context.poll(taking: max(64 << 10, size - sizeBefore))
    }
    return true
  }

  func reset() {
    (sizeBytes, admittedSizeBytes) = (0, 0)
    packer = nil
    batch = RowBatch(columnCount: slots.count)
    for index in kinds.indices { kinds[index] = ColumnKind() }
    entities = []
  }
}

/// Derives a result column's description from its values.
struct ColumnKind {
  private(set) var kind: Column.Kind?
  private var constructor: String?

  /// A column is numeric or Boolean only if all its values are.
  mutating func add(_ value: GraphValue) {
    var own = Column.Kind.other
    constructor = nil
    switch value {
    case .integer, .float: own = .number
    case .boolean: own = .boolean
    case .temporal(let temporal): constructor = temporal.kind?.name ?? "duration"
    default: break
    }
    kind = kind == nil || kind == own ? own : .other
  }

  func column(named name: String) -> Column {
    var column = Column(name, type: "", kind: kind ?? .other)
    column.holdsLiterals = column.kind == .other
    column.constructor = constructor
    return column
  }
}

extension GraphTransaction.Counts {
  /// The counters in cypher-shell's format: `Added 2 nodes, Set 3 properties`.
  var summary: String {
    if self == Self() { return "" }
    return
      [
        (nodesCreated, "Added", "nodes"), (nodesDeleted, "Deleted", "nodes"),
        (relationshipsCreated, "Created", "relationships"),
        (relationshipsDeleted, "Deleted", "relationships"), (propertiesSet, "Set", "properties"),
        (labelsAdded, "Added", "labels"), (labelsRemoved, "Removed", "labels"),
      ].filter { $0.0 > 0 }.map { "\($0.1) \($0.0) \($0.2)" }.joined(separator: ", ")
  }
}

extension GraphValue {
  /// Converts a JSON query parameter supplied by a client.
  init(_ json: JSON) {
    switch json {
    case .null: self = .null
    case .bool(let value): self = .boolean(value)
    case .number(let text):
      self = Int64(text).map { .integer($0) } ?? Double(text).map { .float($0) } ?? .null
    case .string(let text): self = .text(text)
    case .array(let values): self = .list(values.map { GraphValue($0) })
    case .object(let members):
      self = .map(
        GraphMap(merging: members.map { ($0.name, GraphValue($0.value)) }))
    }
  }
}
