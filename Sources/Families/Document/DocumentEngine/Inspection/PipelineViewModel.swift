import EngineAPI

/// `\view doc.pipeline`: the documents that pass through each stage of the last aggregation.
struct PipelineViewModel: ViewModel {
  /// The maximum number of documents that enter the pipeline.
  static let inputCountMax = 100_000

  struct Step: Equatable, Sendable {
    var name: String
    var argument: String
    /// Nil for the source of the documents.
    var inputCount: Int?
    var outputCount = 0
    /// Whether a later stage stopped asking for documents.
    var isStopped = false
    /// The first documents of the output.
    var samples: [String] = []
  }

  /// Nil before the first aggregation.
  var namespace: String?
  var stageCount = 0
  var steps: [Step] = []
  /// The stages at the end of the pipeline that were not run again.
  var skippedStages: [String] = []
  /// Whether the input was cut off at ``inputCountMax``.
  var isPartial = false
  /// Whether ``PipelineOptimizer`` changed the stages.
  var isOptimized = false
  var error: String?

  func figure() -> Figure {
    guard let namespace else {
      let example = "db.orders.aggregate([{$group: {_id: \"$status\", n: {$sum: 1}}}])"
      return .panel(
        Figure.Panel(
          title: "pipeline", subject: "doc",
          body: .stack([
            .text("No aggregation has run on this server yet."),
            .notes([FigureNote("try", FigureText(example, .accent))]),
          ]), claim: nil, keys: [.init("a", "aggregate", example, isDraft: true)]))
    }
    var notes = steps.flatMap(notes)
    notes += skippedStages.map { FigureNote($0, FigureText("not run again", .warning)) }
    if let error { notes.append(FigureNote("error", FigureText(error, .bad))) }
    if isOptimized {
      let text = "The optimizer moved conditions and sorts as far toward the source as it could."
      notes.append(FigureNote("order", FigureText(text, .dim)))
    }
    let method =
      "Loupe ran the stages again, without combining them, on "
      + (isPartial ? "the first \(Self.inputCountMax) documents." : "the current committed data.")
    notes.append(FigureNote("note", FigureText(method, .dim)))
    return .panel(
      Figure.Panel(
        title: "pipeline", subject: "doc:\(namespace)", facts: [counted(stageCount, "stage")],
        body: .notes(notes), claim: claim))
  }

  private func notes(of step: Step) -> [FigureNote] {
    let largest = max(1, steps.map(\.outputCount).max() ?? 1)
    let bar = FigureText.bar(Double(step.outputCount) / Double(largest), columns: 10, .good)
    let counts = (step.inputCount.map { "\($0) in → " } ?? "") + "\(step.outputCount) out"
    let stop = step.isStopped ? " (stopped by $limit)" : ""
    return [FigureNote(step.name, "\(bar) \(counts, .accent)\(stop, .warning)  \(step.argument)")]
      + step.samples.map { FigureNote("", FigureText($0, .dim)) }
  }

  var claim: Claim? {
    guard error == nil, !isPartial, steps.count > 1, let first = steps.first, let last = steps.last
    else { return nil }
    var words =
      "\(counted(first.outputCount, "document")) entered the pipeline, and \(last.outputCount) "
      + (skippedStages.first.map { "reached \($0)" } ?? "left it")
    let changes = steps.filter { !$0.isStopped }.compactMap { step in
      step.inputCount.map { (step, $0) }
    }
    if let (step, count) = changes.max(by: { $0.1 - $0.0.outputCount < $1.1 - $1.0.outputCount }),
      count > step.outputCount
    {
      words += "; \(step.name) reduced their number most, from \(count) to \(step.outputCount)"
    }
    return Claim(words, .observation)
  }
}

/// The inputs of an `aggregate` command, from which a view can run it again.
struct LastAggregation {
  let request: AggregateRequest
  let nowMilliseconds: Int64
  let random: SeededRandom
  let collation: Collation?
  let hint: BSONValue?
  /// The view, and the engine's change count when it was computed.
  var cached: (viewModel: PipelineViewModel, changeCounter: Int)?

  init(_ request: AggregateRequest, _ command: Command) {
    self.request = request
    (nowMilliseconds, random) = (command.context.nowMilliseconds, command.context.random)
    (collation, hint) = (command.context.collation, command.hint)
  }
}

extension DocumentEngine {
  func pipelineViewModel() -> PipelineViewModel {
    guard let aggregation = lastAggregation else { return PipelineViewModel() }
    if let cached = aggregation.cached, cached.changeCounter == changeCounter {
      return cached.viewModel
    }
    var viewModel = PipelineViewModel(
      namespace: aggregation.request.namespace.text, stageCount: aggregation.request.stages.count)
    do throws(EngineError) { try trace(aggregation, into: &viewModel) } catch {
      viewModel.error = error.message
      if error.category == .interrupted { return viewModel }
    }
    lastAggregation?.cached = (viewModel, changeCounter)
    return viewModel
  }

  /// Runs a pipeline with a probe after each stage. It has no writer and no JavaScript, so it
  /// changes nothing.
  private func trace(_ aggregation: LastAggregation, into viewModel: inout PipelineViewModel)
    throws(EngineError)
  {
    let (request, namespace) = (aggregation.request, aggregation.request.namespace)
    let context = CommandContext(
      nowMilliseconds: aggregation.nowMilliseconds, clusterTime: operations.last,
      random: aggregation.random, budget: environment.budget, scriptRunner: nil, engine: self,
      database: namespace.database, catalog: catalog, stackSizeBytes: environment.stackSizeBytes)
    (context.collation, context.countsIndexUse) = (aggregation.collation, false)
    let parser = PipelineParser(
      context, try Query.scope(request.lets, context), writer: nil, namespace)
    let optimized = PipelineOptimizer.optimized(request.stages)
    viewModel.isOptimized = optimized != request.stages
    let stages = optimized.prefix {
      !mayRunScripts($0) && !["$out", "$merge"].contains($0.document?.firstName)
    }
    let firstName = stages.first?.document?.firstName ?? ""
    // A leading `$match` chooses the access path, so it runs as part of the source.
    let isFiltered = firstName == "$match" && catalog.collection(namespace)?.isView == false
    let head = stages.prefix(isFiltered || PipelineParser.sourceNames.contains(firstName) ? 1 : 0)
    var probes: [Probe] = []
    var next: any Stage = CountingStage()
    for stage in stages.dropFirst(head.count).reversed() {
      let probe = Probe(stage, next)
      probes.insert(probe, at: 0)
      next = try parser.build([stage], into: probe)
    }
    let source = Probe(head.first, next, countMax: PipelineViewModel.inputCountMax)
    let command = Command(self, ClientSession(name: "", id: 0), name: "aggregate", [:], context)
    command.hint = aggregation.hint
    let (stream, query) = try parser.prepare(Array(head), command, into: source)
    _ = try stream.all()
    viewModel.steps = [source.step] + probes.map(\.step)
    let access = query.map { ExplainedPlan.stageNames($0.plan).reversed().joined(separator: ", ") }
    if isFiltered, let counts = query?.counts {
      let count = max(counts.documentsExamined, source.step.outputCount)
      viewModel.steps.insert(
        .init(name: "source", argument: access ?? "", outputCount: count), at: 0)
    } else if head.isEmpty, catalog.collection(namespace)?.isView != true {
      viewModel.steps[0].argument = access ?? ""
    }
    for index in viewModel.steps.indices.dropFirst() {
      viewModel.steps[index].inputCount = viewModel.steps[index - 1].outputCount
    }
    viewModel.isPartial = source.isCutOff
    viewModel.skippedStages = optimized.dropFirst(stages.count).compactMap {
      $0.document?.firstName
    }
  }
}

/// Counts the documents that a stage emits, and keeps the first few.
private final class Probe: Stage {
  private static let sampleCountMax = 2

  private(set) var step = PipelineViewModel.Step(name: "source", argument: "")
  private(set) var isCutOff = false
  private let next: any Stage
  private let countMax: Int

  init(_ stage: BSONValue?, _ next: any Stage, countMax: Int = .max) {
    (self.next, self.countMax) = (next, countMax)
    guard let (name, value) = stage.flatMap({ try? PipelineParser.stage($0) }) else { return }
    (step.name, step.argument) = (name, ShellText.line(value, lengthMax: 80))
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    isCutOff = step.outputCount == countMax
    guard !isCutOff else { return false }
    step.outputCount += 1
    if step.samples.count < Self.sampleCountMax {
      step.samples.append(ShellText.line(BSONView(.document, document), lengthMax: 120))
    }
    step.isStopped = try !next.take(document, metadata)
    return !step.isStopped
  }

  func finish() throws(EngineError) { try next.finish() }
}
