import EngineAPI

/// `\view doc.plan` and `\why`: the plan of a query, and what it read.
struct PlanViewModel: ViewModel {
  /// The reads of a stage such as `$lookup` in one collection.
  struct Join: Equatable, Sendable {
    var collection: String
    var field: String?
    var lookupCount: Int
    /// The keys and documents that MongoDB would examine.
    var readCount: Int
    var isScanned: Bool

    var sentence: String {
      "\(counted(lookupCount, "lookup")) in \(collection) examined "
        + (isScanned
          ? counted(readCount, "document") + ", because no index serves \(field ?? "their query")"
          : "\(readCount) keys and documents")
    }
  }

  var namespace: String
  var command: String
  var filter: String
  /// The names of the plan's stages, outermost first.
  var stages: [String]
  var index: String?
  var bounds: [String]
  var rejected: [String]
  var keysExamined: Int
  var documentsExamined: Int
  var returned: Int
  /// Nil on a real server.
  var collectionCount: Int?
  var isCovered: Bool
  /// Whether the documents needed an in-memory sort after they were found.
  var isSorted: Bool
  var isPlanOnly: Bool
  /// Why nothing matched, and why an index was not used. Computed only for `\why`.
  var emptyReason: String?
  var indexReason: String?
  var joins: [Join]
  var hasUpserted = false
  /// The stages of an aggregation. Computed only for `\why`.
  var pipeline: PipelineViewModel?

  init(_ trace: CommandTrace) {
    namespace = trace.namespace
    (command, hasUpserted) = (trace.command, trace.hasUpserted)
    filter = ExtendedJSONWriter.text(of: trace.filter)
    stages = trace.stages
    index = trace.indexName
    bounds = (trace.plan?.path.scans ?? []).prefix(4).flatMap { scan in
      scan.explicitRange != nil
        ? ["from min() to max()"]
        : scan.fields.map {
          $0.path + ": " + scan.boundsText(of: $0, countMax: 4).joined(separator: ", ")
        }
    }
    rejected = trace.plan?.rejected.map { $0.scans.map(\.name).joined(separator: "+") } ?? []
    keysExamined = trace.counts?.keysExamined ?? trace.keysExamined
    documentsExamined = trace.counts?.documentsExamined ?? trace.documentsExamined
    returned = trace.counts?.returned ?? trace.returned
    collectionCount = trace.collectionCount
    isCovered = trace.scan?.isCovered ?? false
    isSorted = stages.contains("SORT")
    isPlanOnly = trace.isPlanOnly
    joins = (trace.reads?.joined ?? []).map {
      Join(
        collection: $0.namespace.collection, field: $0.field, lookupCount: $0.lookupCount,
        readCount: $0.readCount, isScanned: $0.isScanned)
    }
  }

  init(_ trace: CommandTrace, diagnosingIn catalog: Catalog) {
    self.init(trace)
    if let name = trace.missingCollection {
      emptyReason = FilterDiagnosis.absence(of: name, in: trace.namespace, catalog)
    }
    guard trace.plan != nil,
      let collection = catalog.sorted.first(where: { $0.name == trace.namespace })
    else { return }
    var trace = trace
    (trace.keysExamined, trace.returned) = (keysExamined, returned)
    let diagnosis = FilterDiagnosis(trace: trace, collection: collection)
    indexReason = diagnosis.indexReason
    // An upsert or another client may have added a match since the query ran.
    if returned == 0, !isPlanOnly, collection.records.count == collectionCount {
      emptyReason = diagnosis.emptyReason
    }
  }

  func figure() -> Figure { pipeline.map { .stack([planFigure, $0.figure()]) } ?? planFigure }

  private var planFigure: Figure {
    guard stages != ["INSERT"] else {
      let body = Figure.text("insert \(counted(returned, "document"))")
      return .panel(
        Figure.Panel(title: "plan", subject: "doc:\(namespace)", body: body, claim: claim))
    }
    var tree = FigureTree(
      (stages.last ?? "") + (index.map { " " + $0 } ?? ""), children: bounds.map { FigureTree($0) })
    for stage in stages.dropLast().reversed() { tree = FigureTree(stage, children: [tree]) }
    let whole = Double(max(collectionCount ?? 0, 1))
    let bars = [
      Bar(
        "documents read", fraction: min(1, Double(documentsExamined) / whole),
        text: "\(documentsExamined) of \(collectionCount ?? 0)",
        role: documentsExamined > returned ? .warning : .good),
      Bar(
        "keys read", fraction: min(1, Double(keysExamined) / whole), text: "\(keysExamined)",
        role: .accent),
    ]
    return .panel(
      Figure.Panel(
        title: "plan", subject: "doc:\(namespace)",
        facts: [
          isPlanOnly ? "not run" : "\(returned) found"
        ],
        body: .stack(
          [
            .text("\(command) \(Excerpt.of(filter))"), .tree(tree),
          ] + (collectionCount == nil ? [] : [.bars(bars)])
            + joins.filter { $0 != largestJoin }.map { .text($0.sentence) }
            + (rejected.isEmpty
              ? [] : [.text("rejected plans  " + rejected.joined(separator: "  "))])),
        claim: claim))
  }

  /// The join that has read the most, if that is more than the query itself.
  private var largestJoin: Join? {
    joins.filter { $0.readCount > keysExamined + documentsExamined }
      .max { $0.readCount < $1.readCount }
  }

  var claim: Claim? { largestJoin.map { Claim($0.sentence, .observation) } ?? scanClaim }

  private var scanClaim: Claim? {
    if hasUpserted {
      return Claim("nothing matched, so the upsert inserted a document", .observation)
    }
    if let emptyReason { return Claim("nothing matched: \(emptyReason)", .observation) }
    if stages == ["INSERT"] {
      return Claim(
        "an insert needs no plan; it writes to the collection and to its indexes", .observation)
    }
    if let indexReason { return Claim(indexReason, .observation) }
    if isPlanOnly {
      return Claim(
        "the planner chose this plan, and explain() did not run it", .observation)
    }
    if stages.last == "COLLSCAN", let collectionCount, collectionCount > 0 {
      let all = counted(collectionCount, "document")
      let scan = "no index was used, so the query scanned the whole collection (\(all))"
      // `returned` counts the scan's matches, before a limit or a later stage removes any.
      let words =
        if documentsExamined < collectionCount {
          "the collection scan stopped early, after \(documentsExamined) of \(all)"
        } else if isSorted {
          "\(scan) and sorted \(counted(returned, "match", "matches")) in memory"
        } else if filter == "{}" {
          "the query has no filter, so it read the whole collection (\(all))"
        } else { "\(scan) to find \(counted(returned, "match", "matches"))" }
      return Claim(words, .observation)
    }
    if isCovered, documentsExamined == 0 {
      return Claim("the index covers the query: no documents were read", .observation)
    }
    if index != nil || keysExamined > 0 {
      let cost = "\(counted(keysExamined, "key")) and \(counted(documentsExamined, "document"))"
      return Claim(
        "the query examined \(cost) to find \(counted(returned, "match", "matches"))",
        .observation)
    }
    return nil
  }
}
