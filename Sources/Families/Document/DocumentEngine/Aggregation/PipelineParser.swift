import EngineAPI

/// Compiles an aggregation pipeline into a chain of stages.
///
///     [{$match: …}, {$group: …}]  ─►  $match ─► $group ─► results
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Stages".
struct PipelineParser {
  /// Creates a stage that sends its output to `next`.
  typealias StageFactory = (_ next: any Stage) throws(EngineError) -> any Stage

  let context: CommandContext
  let expressions: ExpressionParser
  let scope: ExpressionScope
  /// The writer for `$out` and `$merge`, or nil if the pipeline is not allowed to write.
  let writer: DocumentWriter?
  let namespace: Namespace

  init(
    _ context: CommandContext, _ scope: (parser: ExpressionParser, scope: ExpressionScope),
    writer: DocumentWriter?, _ namespace: Namespace
  ) {
    self.context = context
    expressions = scope.parser
    self.scope = scope.scope
    self.writer = writer
    self.namespace = namespace
  }

  static let stageCountMax = 1000

  /// Builds `stages` into a chain that feeds `last`, and returns its first stage.
  /// - Parameter report: counts each stage's output, for `explain`.
  func build(_ stages: [BSONValue], into last: any Stage, report: PipelineReport? = nil)
    throws(EngineError) -> any Stage
  {
    guard stages.count <= Self.stageCountMax else {
      throw .server(7_749_501, "Pipeline length must be no longer than 1000 stages.")
    }
    try context.checkDepth()
    try context.spend()
    var factories: [StageFactory] = []
    var (index, isTrimmed) = (0, false)
    let entries = report?.add(stages)
    while index < stages.count {
      defer { if let entry = entries?[max(0, index - 1)] { factories.append(counting(entry)) } }
      let (name, value) = try Self.stage(stages[index])
      if !isTrimmed, Self.copyingNames.contains(name) {
        isTrimmed = true
        if let names = FieldUsage.names(in: stages[index...]) {
          factories.append(trimming(to: names))
        }
      }
      index += 1
      if name == "$sort", index < stages.count,
        let limit = stages[index].document?["$limit"]?.integer,
        limit > 0
      {
        // A `$sort` followed by `$limit` needs to keep only the top documents.
        factories.append(try sorting(value, limit: limit))
        continue
      }
      if name == "$lookup", let target = value.document?["as"]?.text,
        let shape = MatchShape(target, stages[index...])
      {
        // Validate the merged `$unwind`, so that it reports the same errors as a standalone one.
        _ = try stageFactory("$unwind", stages[index].document?["$unwind"] ?? .null)
        if value.document?["pipeline"] == nil {
          factories.append(admitting(try lookup(value, shape)))
          index += 1
          continue
        }
      }
      let isLast = index == stages.count
      if name == "$out" || name == "$merge", !isLast {
        throw .server(40601, "\(name) can only be the final stage in the pipeline")
      }
      let isUnwound = name == "$lookup" && !isLast && stages[index].document?.firstName == "$unwind"
      let made = try isUnwound ? lookup(value, isLimited: false) : stageFactory(name, value)
      factories.append(Self.passingNames.contains(name) ? made : admitting(made))
    }
    var next = last
    for maker in factories.reversed() { next = try maker(next) }
    return next
  }

  /// Stages that copy their input. The first of them gets only the fields that the pipeline reads.
  private static let copyingNames = [
    "$unwind", "$lookup", "$sort", "$sample", "$addFields", "$set", "$bucketAuto",
    "$setWindowFields",
  ]

  private func counting(_ entry: PipelineReport.Entry) -> StageFactory {
    { (next) throws(EngineError) in entry.counting(next) }
  }

  private func trimming(to names: [String]) -> StageFactory {
    { (next) throws(EngineError) in TrimStage(keeping: names, next) }
  }

  /// Stages that only pass input documents through and never build new ones.
  private static let passingNames = ["$match", "$sort", "$limit", "$skip", "$sample"]

  /// Wraps a stage so that its output documents are checked against the limits and the budget.
  private func admitting(_ maker: @escaping StageFactory) -> StageFactory {
    { [context] (next) throws(EngineError) in try maker(AdmittingStage(context, next)) }
  }

  /// Splits a stage specification into its name and its argument.
  static func stage(_ value: BSONValue) throws(EngineError) -> (name: String, value: BSONValue) {
    guard let document = value.document else {
      throw .server(
        .typeMismatch, "Each element of the 'pipeline' array must be an object")
    }
    guard document.count == 1, let (name, value) = document.first(where: { _ in true }) else {
      throw .server(
        40323, "A pipeline stage specification object must contain exactly one field.")
    }
    return (name, value)
  }

  static let names = [
    "$match", "$project", "$addFields", "$set", "$unset", "$replaceRoot", "$replaceWith", "$sort",
    "$limit", "$skip", "$unwind", "$group", "$bucket", "$bucketAuto", "$sortByCount", "$count",
    "$facet", "$lookup", "$graphLookup", "$unionWith", "$sample", "$redact", "$out", "$merge",
    "$densify", "$fill", "$setWindowFields", "$geoNear", "$documents", "$indexStats", "$collStats",
    "$currentOp", "$changeStream",
  ]

  /// Stages that produce their own documents, and so must come first.
  static let sourceNames = [
    "$geoNear", "$documents", "$indexStats", "$collStats", "$currentOp", "$changeStream",
    "$planCacheStats", "$listSessions", "$listLocalSessions",
  ]

  private func stageFactory(_ name: String, _ value: BSONValue) throws(EngineError) -> StageFactory
  {
    switch name {
    case "$match", "$sort", "$limit", "$skip", "$count", "$sample":
      return try simpleStage(name, value)
    case "$project", "$addFields", "$set", "$unset", "$replaceRoot", "$replaceWith", "$redact":
      return try shaping(name, value)
    case "$unwind": return try unwinding(value)
    case "$group", "$bucket", "$bucketAuto", "$sortByCount": return try grouping(name, value)
    case "$facet": return try facets(value)
    case "$lookup": return try lookup(value)
    case "$graphLookup": return try graphLookup(value)
    case "$unionWith": return try union(value)
    case "$out", "$merge": return try writing(name, value)
    case "$densify": return try densifying(value)
    case "$fill": return try filling(value)
    case "$setWindowFields": return try windows(value)
    case "$search", "$searchMeta", "$vectorSearch":
      throw .server(
        .commandNotSupported, "\(name) needs MongoDB Atlas", hint: "use $text with a text index")
    case "$listSearchIndexes":
      throw .server(
        .commandNotSupported, "\(name) is not supported" + MissingFeature.remark(about: name))
    case "$shardedDataDistribution", "$listSampledQueries", "$changeStreamSplitLargeEvent":
      throw .server(
        .commandNotSupported, "\(name) is not supported: Loupe does not implement this stage")
    case _ where Self.sourceNames.contains(name):
      throw .server(40602, "\(name) is only valid as the first stage in a pipeline.")
    default:
      throw .server(
        40324, "Unrecognized pipeline stage name: '\(name)'" + MissingFeature.remark(about: name),
        hint: NearestName.hint(name, among: Self.names))
    }
  }

  private func sorting(_ value: BSONValue, limit: Int) throws(EngineError) -> StageFactory {
    let (context, pattern) = (context, try sortPattern(value))
    return { (next) throws(EngineError) in SortStage(pattern, limit: limit, context, next) }
  }

  func sortPattern(_ value: BSONValue) throws(EngineError) -> SortPattern {
    guard let document = value.document else {
      throw .server(15973, "the $sort key specification must be an object")
    }
    guard !document.isEmpty else {
      throw .server(15976, "$sort stage must have at least one sort key")
    }
    return try SortPattern(document)
  }

  // MARK: - Simple stages

  private func simpleStage(_ name: String, _ value: BSONValue) throws(EngineError) -> StageFactory {
    let (context, scope) = (context, scope)
    switch name {
    case "$match":
      let test = try match(value)
      return { (next) throws(EngineError) in MatchStage(test, next) }
    case "$sort":
      let pattern = try sortPattern(value)
      return { (next) throws(EngineError) in SortStage(pattern, context, next) }
    case "$limit":
      let limit = try Self.count(value, of: name, code: 5_107_201)
      guard limit > 0 else { throw .server(15958, "the limit must be positive") }
      return { (next) throws(EngineError) in SliceStage(skip: 0, limit: limit, next) }
    case "$skip":
      let skip = try Self.count(value, of: name, code: 5_107_200)
      return { (next) throws(EngineError) in SliceStage(skip: skip, limit: .max, next) }
    case "$sample":
      let size = try sampleSize(value)
      return { (next) throws(EngineError) in
        CollectingStage(context, next) { (documents, next) throws(EngineError) in
          var documents = documents
          for index in 0..<min(size, documents.count) {
            let other = index + context.random.below(documents.count - index)
            documents.swapAt(index, other)
            if try !next.take(documents[index]) { return }
          }
        }
      }
    default:
      let field = try countField(value)
      let sum = SumAccumulator(.constant(.int32(1)), isMean: false)
      return { (next) throws(EngineError) in
        GroupStage(
          .constant(.null), [(field, sum)], scope,
          MapStage(next) {
            (document, _, next) throws(EngineError) in
            try next.take(BSONDocument(copying: document).removing("_id"))
          })
      }
    }
  }

  private static func count(_ value: BSONValue, of name: String, code: Int) throws(EngineError)
    -> Int
  {
    if let count = value.integer, count >= 0 { return count }
    throw .server(
      code,
      "invalid argument to \(name) stage: Expected a non-negative integer in: \(name): "
        + ExtendedJSONWriter.text(of: value))
  }

  private func sampleSize(_ value: BSONValue) throws(EngineError) -> Int {
    let errors = Options.Errors.custom(
      noun: "option", unknown: 28748, notObject: 28745, missing: 28749, wrongType: 28746)
    let size = try context.readOptions(value, of: "$sample", errors: errors) {
      (options) throws(EngineError) in try options.requiredInteger("size")
    }
    guard size >= 0 else { throw .server(28747, "size argument to $sample must not be negative") }
    return size
  }

  private func countField(_ value: BSONValue) throws(EngineError) -> String {
    guard let field = value.text, !field.isEmpty else {
      throw .server(value.text == nil ? 40156 : 40157, "the count field must be a non-empty string")
    }
    if field.hasPrefix("$") { throw .server(40158, "the count field cannot be a $-prefixed path") }
    if field.utf8.contains(0) { throw .server(40159, "the count field cannot contain a null byte") }
    if field.contains(".") { throw .server(40160, "the count field cannot contain '.'") }
    if field == "_id" {
      try context.refuseUnlessStored(.server(15948, "a group's _id may only be specified once"))
    }
    return field
  }

  func match(_ value: BSONValue) throws(EngineError) -> DocumentTest {
    guard let document = value.document else {
      throw .server(15959, "the match filter must be an expression in an object")
    }
    let filter = try FilterParser(context, expressions).parse(document)
    if !context.parsesStoredDefinition { try filter.checkIsPlain(allowsText: true) }
    return FilterCompiler(context, scope: scope).compile(filter)
  }
}
