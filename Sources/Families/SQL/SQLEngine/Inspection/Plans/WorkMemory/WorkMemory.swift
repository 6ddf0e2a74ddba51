/// A model of the memory that PostgreSQL's sorts and hashes need, and of what they would write to
/// temporary files beyond `work_mem`. EXPLAIN ANALYZE reports it; Loupe keeps all rows in memory.
struct WorkMemory {
  private let plan: StatementPlan
  private let meter: PlanMeter
  private let session: SQLSession
  private let limitBytes: Int
  private let hashLimitBytes: Int

  init(_ plan: StatementPlan, _ meter: PlanMeter, _ session: SQLSession) {
    func number(_ name: String) -> Double {
      NumericSetting.value(of: name, session.setting(name)) ?? 1
    }
    (self.plan, self.meter, self.session) = (plan, meter, session)
    limitBytes = Int(number("work_mem")) * 1024
    hashLimitBytes = Int(Double(limitBytes) * number("hash_mem_multiplier"))
  }

  /// Makes the meter record the tuple sizes that the model needs. Call before the plan runs.
  func prepare() {
    func visit(_ node: PlanNode) {
      node.inputs.forEach(visit)
      guard ["Sort", "Hash"].contains(node.detail.name) || Self.isHashAggregate(node) else {
        return
      }
      let needsOutput = node.detail.isTopN || Self.isHashAggregate(node)
      for watched in node.inputs + (needsOutput ? [node] : []) {
        let columns = watched.outputs.map {
          plan.type(of: $0, session).map { ColumnLayout($0, session) }
        }
        let isStored = watched.outputs.contains { plan.columnSources[$0] != nil }
        meter.watch(watched, TupleSizes(columns: columns, isStored: isStored))
      }
    }
    ([plan.node] + plan.subplans.map(\.node)).forEach(visit)
  }

  /// UNION is an Append with group keys.
  private static func isHashAggregate(_ node: PlanNode) -> Bool {
    node.detail.name == "HashAggregate"
      || node.detail.name == "Append" && !node.detail.groupKeys.isEmpty
  }

  private func lengths(of node: PlanNode) -> [Int32] { meter.sizes(of: node)?.lengths ?? [] }

  /// The lines of a Sort or HashAggregate node; empty for other nodes.
  func details(of node: PlanNode) -> [PlanTree.Detail] {
    guard meter.reading(of: node).loops > 0, let input = node.inputs.first,
      let sizes = meter.sizes(of: input)
    else { return [] }
    if Self.isHashAggregate(node) { return aggregateDetails(of: node) }
    guard node.detail.name == "Sort" else { return [] }
    let output = lengths(of: node)
    var sort = SortMemory(
      limitBytes: limitBytes, isDatumSort: sizes.isSingleDatum,
      bound: node.detail.isTopN ? output.count : nil)
    return sort.details(input: sizes.lengths, output: output)
  }

  /// Nil unless the node is a sort that exceeds `work_mem`. Only EXPLAIN ANALYZE measures the rows.
  func spill(of node: PlanNode) -> PlanTree.Spill? {
    guard node.detail.name == "Sort", let input = node.inputs.first else { return nil }
    let width = input.outputs.reduce(0) { $0 + plan.widthBytes(of: $1, session) }
    func lengths(of node: PlanNode) -> [Int32] {
      let reading = meter.reading(of: node)
      return meter.sizes(of: node)?.lengths
        ?? Array(
          repeating: Int32(clamping: 16 + width), count: reading.rows / max(1, reading.loops))
    }
    let (sizes, output) = (meter.sizes(of: input), node.detail.isTopN ? lengths(of: node) : [])
    var sort = SortMemory(
      limitBytes: limitBytes,
      isDatumSort: sizes?.isSingleDatum ?? (input.outputs.count == 1 && width <= 8),
      bound: node.detail.isTopN ? output.count : nil)
    _ = sort.details(input: lengths(of: input), output: output)
    var spill = sort.spill
    spill?.isEstimate = sizes == nil
    return spill
  }

  /// The pages that a sort, a hash join or a hash aggregate would write to temporary files, over
  /// all its loops.
  func temporaryPageCount(of node: PlanNode, _ spill: PlanTree.Spill?) -> Int {
    func number(_ name: String, in details: [PlanTree.Detail]) -> Int {
      guard case .number(let value, _)? = details.first(where: { $0.name == name })?.value else {
        return 0
      }
      return Int(value)
    }
    var sizeBytes = spill.map { $0.sizeBytes * $0.passCount } ?? 0
    if Self.isHashAggregate(node) {
      sizeBytes = number("Disk Usage", in: details(of: node)) * 1024
    } else if node.detail.name == "Hash Join", node.inputs.count == 2 {
      let sizes = node.inputs.map { input in
        let reading = meter.reading(of: input)
        let width = input.outputs.reduce(0) { $0 + plan.widthBytes(of: $1, session) }
        return (rowCount: reading.rows / max(1, reading.loops), width: width)
      }
      let estimate = PlanTree.Estimate(
        startCost: 0, cost: 0, rows: Double(sizes[1].rowCount), widthBytes: sizes[1].width)
      let batchCount = HashJoinMemory(
        limitBytes: hashLimitBytes, estimate: estimate, reservesSkew: false
      ).batchCount
      // The first batch stays in memory. A stored row has a header and its hash value.
      let total = sizes.reduce(0) { $0 + $1.rowCount * (20 + $1.width) }
      sizeBytes = total - total / batchCount
    }
    return sizeBytes / Allocation.blockSizeBytes * meter.reading(of: node).loops
  }

  /// The lines of the Hash node below a hash join.
  func hashDetails(of join: PlanNode, estimate: PlanTree.Estimate) -> [PlanTree.Detail] {
    guard let hash = join.inputs.last, let input = hash.inputs.first, meter.sizes(of: input) != nil,
      meter.reading(of: hash).loops > 0
    else { return [] }
    return HashJoinMemory(
      limitBytes: hashLimitBytes, estimate: estimate,
      reservesSkew: join.detail.hashConditions.count == 1
    ).details(tuples: lengths(of: input))
  }

  private func aggregateDetails(of node: PlanNode) -> [PlanTree.Detail] {
    let input = node.inputs.flatMap(lengths)
    let inputSizeBytes = input.reduce(0) { $0 + Int($1) }
    let inputLength = inputSizeBytes / max(1, input.count)
    let inputWidth = node.inputs[0].outputs.reduce(0) { $0 + plan.widthBytes(of: $1, session) }
    let calls = node.outputs.compactMap { id -> AggregateCall? in
      guard !node.inputs[0].outputs.contains(id),
        case .aggregate(let call)? = plan.columnOrigins[id]
      else { return nil }
      return call
    }
    let groups = lengths(of: node)
    let outputLength = groups.reduce(0) { $0 + Int($1) } / max(1, groups.count)
    let resultWidth = calls.reduce(0) { $0 + resultSizeBytes(of: $1) }
    let keyLength = min(max(outputLength - resultWidth, 20), max(inputLength, 20))
    let states = calls.isEmpty ? 0 : Allocation.chunk(16 * calls.count)
    var table = HashAggregateMemory(
      limitBytes: hashLimitBytes, workMemoryBytes: limitBytes,
      groupSizeBytes: calls.reduce(Allocation.chunk(keyLength) + states) {
        $0 + stateSizeBytes(of: $1)
      }, inputWidthBytes: inputWidth)
    // A spilled row is preceded by its hash value.
    return table.details(
      groupCount: groups.count, estimate: node.facts.rows,
      inputSizeBytes: inputSizeBytes + 4 * input.count)
  }

  /// The width of an aggregate's result. A variable one is taken from its argument's statistics.
  private func resultSizeBytes(of call: AggregateCall) -> Int {
    let fixed = ColumnLayout(call.types.result, session).fixedSizeBytes
    guard fixed == 0 else { return fixed }
    guard case .column(let id, _)? = call.arguments.first else { return 32 }
    return max(8, plan.widthBytes(of: id, session))
  }

  /// The memory of a transition state that does not fit in a datum.
  private func stateSizeBytes(of call: AggregateCall) -> Int {
    let argument = call.types.arguments.first?.id
    let isStatistical = ["stddev", "var"].contains(where: call.name.hasPrefix)
    if isStatistical || ["sum", "avg"].contains(call.name) {
      if argument == .numeric { return Allocation.chunk(144) + 2 * Allocation.chunk(16) }
      if isStatistical || call.name == "avg" || argument == .int8 { return Allocation.chunk(48) }
    }
    // These begin with a buffer of 1 kB.
    if call.name.hasSuffix("_agg") { return Allocation.chunk(1024) + Allocation.chunk(48) }
    let isByValue = (1...8).contains(ColumnLayout(call.types.result, session).fixedSizeBytes)
    return isByValue ? 0 : Allocation.chunk(resultSizeBytes(of: call) + 3)
  }
}
