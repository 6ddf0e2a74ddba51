import EngineAPI

/// Parses stages that read other collections or process the same input several times.
extension PipelineParser {
  /// Reads `from`: the name of a collection, or `{db: …, coll: …}`.
  private func source(_ options: Options) throws(EngineError) -> Namespace? {
    guard let value = options.value("from") else { return nil }
    if let text = value.text { return try joined(text) }
    return try context.readOptions(value, of: options.owner + ".from", errors: .custom()) {
      (inner) throws(EngineError) in
      Namespace(
        database: try inner.requiredString("db"), collection: try inner.requiredString("coll"))
    }
  }

  /// Resolves a foreign collection in this database. A view must have the same collation as the
  /// pipeline.
  private func joined(_ name: String) throws(EngineError) -> Namespace {
    let other = Namespace(database: context.database, collection: name)
    if !context.parsesStoredDefinition, let view = context.catalog.collection(other), view.isView {
      try view.checkCollation(context.collation)
    }
    return other
  }

  /// The variables in scope for this pipeline, with their values.
  private var outerVariables: [(name: String, value: BSONValue?)] {
    expressions.variables.sorted { $0.value < $1.value }.map { ($0.key, scope.variable($0.value)) }
  }

  /// Runs a pipeline over another collection.
  /// - Parameter lets: additional variables and their values, visible along with this pipeline's.
  func run(
    _ stages: [BSONValue], over namespace: Namespace?,
    lets: [(name: String, value: BSONValue?)] = []
  ) throws(EngineError) -> [BSONDocument] {
    let inner = PipelineParser(
      context, variables(lets), writer: nil, namespace ?? self.namespace)
    // The stages were checked when the outer pipeline was parsed, which may have been a view's.
    return try context.parsingStoredDefinition { () throws(EngineError) in
      try inner.stream(stages, nil)
    }.all()
  }

  private func variables(_ lets: [(name: String, value: BSONValue?)])
    -> (parser: ExpressionParser, scope: ExpressionScope)
  {
    let all = outerVariables + lets
    return (
      ExpressionParser(context, variables: all.map(\.name)),
      ExpressionScope(context, variables: all.map(\.value))
    )
  }

  // MARK: - $lookup

  /// - Parameter shape: the output form, which depends on whether an `$unwind` follows.
  /// - Parameter isLimited: false before an `$unwind`, for which MongoDB builds no array.
  func lookup(_ value: BSONValue, _ shape: MatchShape = MatchShape(), isLimited: Bool = true)
    throws(EngineError)
    -> StageFactory
  {
    let (namespace, target, paths, stages, definitions) = try lookupOptions(value)
    _ = try FieldPath(target)
    var lets: [(name: String, value: Expression)] = []
    for (name, value) in definitions {
      try ExpressionParser.checkName(name)
      lets.append((name, try expressions.parse(value)))
    }
    let join = try paths.map { (paths) throws(EngineError) in
      try Join(
        self, from: namespace ?? self.namespace, local: paths.local, foreign: paths.foreign,
        leading: namespace == nil ? Array(stages?.prefix(1) ?? []) : [])
    }
    if let stages { try check(stages, variables: lets.map(\.name)) }
    let field = target.contains(".") ? nil : FieldName(target)
    func attaching(_ found: [BSONDocument], to document: UnsafeRawPointer) throws(EngineError)
      -> BSONDocument
    {
      if isLimited { try context.check(.lookup, documents: found) }
      let matches = BSONValue.array(found.map { .document($0) })
      return try Unwinding.set(target, matches, in: BSONDocument(copying: document))
    }
    return { [self] (next) throws(EngineError) in
      // Caches the result of an uncorrelated pipeline, so that it runs only once.
      var fixed: [BSONDocument]?
      return MapStage(next) { [self] (document, metadata, next) throws(EngineError) in
        guard let stages, !stages.isEmpty || join == nil else {
          guard let join else { return true }
          if let field {
            return try join.attach(to: document, as: field, shape) { (found) throws(EngineError) in
              try next.take(found, metadata)
            }
          }
          return try next.take(attaching(join.matches(document), to: document), metadata)
        }
        let found: [BSONDocument]
        if let known = fixed {
          found = known
        } else {
          scope.enter(document)
          var values: [(name: String, value: BSONValue?)] = []
          for (name, value) in lets { values.append((name, try value.evaluate(scope))) }
          if let join {
            join.bind(values)
            let rest = Array(stages.dropFirst(namespace == nil ? 1 : 0))
            found = try run(rest, over: try join.matches(document), lets: values)
          } else {
            found = try run(stages, over: namespace, lets: values)
            if values.isEmpty { fixed = found }
          }
        }
        return try next.take(attaching(found, to: document), metadata)
      }
    }
  }

  private func lookupOptions(_ value: BSONValue) throws(EngineError) -> (
    from: Namespace?, target: String, paths: (local: String, foreign: String)?,
    stages: [BSONValue]?, lets: BSONDocument
  ) {
    let (from, target, local, foreign, stages, lets) = try context.readOptions(
      value, of: "$lookup", errors: .custom(noun: "argument")
    ) { (options) throws(EngineError) in
      (
        try source(options), try options.requiredString("as"), try options.string("localField"),
        try options.string("foreignField"), try options.array("pipeline", wrongType: .typeMismatch),
        try options.document("let")
      )
    }
    guard (local == nil) == (foreign == nil), stages != nil || local != nil else {
      throw .server(
        .failedToParse,
        "$lookup requires either 'pipeline' or both 'localField' and 'foreignField' to be specified"
      )
    }
    if lets != nil, stages == nil {
      try context.refuseUnlessStored(
        .server(.failedToParse, "$lookup with a 'let' argument must also specify 'pipeline'"))
    }
    if from == nil { try checkHasDocuments(stages, "$lookup") }
    return (from, target, local.map { ($0, foreign ?? "") }, stages, lets ?? [:])
  }

  private func checkHasDocuments(_ stages: [BSONValue]?, _ name: String) throws(EngineError) {
    guard stages?.first?.document?["$documents"] == nil else { return }
    try context.refuseUnlessStored(
      .server(
        .failedToParse,
        "\(name) stage without explicit collection must have a pipeline with $documents as first"
          + " stage"))
  }

  /// Runs a pipeline over documents that are already in memory.
  private func run(
    _ stages: [BSONValue], over documents: [BSONDocument],
    lets: [(name: String, value: BSONValue?)]
  ) throws(EngineError) -> [BSONDocument] {
    let results = ResultList()
    let inner = PipelineParser(context, variables(lets), writer: nil, namespace)
    let first = try context.parsingStoredDefinition { () throws(EngineError) in
      try inner.build(stages, into: results)
    }
    return try DocumentStream(ListProducer(documents), first, results).all()
  }

  /// Validates a subpipeline at parse time, since it may run later or never.
  private func check(_ stages: [BSONValue], variables names: [String] = []) throws(EngineError) {
    let inner = PipelineParser(
      context, variables(names.map { ($0, .null) }), writer: nil, namespace)
    let isSource = stages.first?.document?.firstName.map(Self.sourceNames.contains) ?? false
    _ = try inner.build(isSource ? Array(stages.dropFirst()) : stages, into: ResultList())
  }

  // MARK: - $graphLookup

  func graphLookup(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let errors = Options.Errors.custom(
      noun: "argument", unknown: 40104, missing: 40105, wrongType: 40103)
    let (search, start, target) = try context.readOptions(value, of: "$graphLookup", errors: errors)
    {
      (options) throws(EngineError) in
      let (target, from) = (try options.requiredString("as"), try source(options))
      let start = try expressions.parse(options.required("startWith"))
      let fromField = try options.requiredString("connectFromField")
      let toField = try options.requiredString("connectToField")
      guard let from else {
        throw .server(.failedToParse, "missing 'from' option to $graphLookup stage specification")
      }
      let restriction = try options.document("restrictSearchWithMatch", wrongType: 40185)
      let search = GraphSearch(
        join: try Join(self, from: from, local: fromField, foreign: toField),
        connectFrom: try FieldPath(fromField), depthMax: try Self.depthMax(options),
        depthField: try options.string("depthField"),
        restriction: try restriction.map { (filter) throws(EngineError) in
          try match(.document(filter))
        }, context: context)
      return (search, start, try FieldPath(target).text)
    }
    return { [scope] (next) throws(EngineError) in
      MapStage(next) { (document, metadata, next) throws(EngineError) in
        scope.enter(document)
        let found = try search.run(from: try start.evaluate(scope))
        return try next.take(
          Unwinding.set(target, .array(found), in: BSONDocument(copying: document)), metadata)
      }
    }
  }

  private static func depthMax(_ options: Options) throws(EngineError) -> Int {
    guard let depth = try options.double("maxDepth", wrongType: 40100) else { return .max }
    guard depth >= 0 else { throw .server(40101, "maxDepth requires a nonnegative argument") }
    guard depth == depth.rounded() else {
      throw .server(40102, "maxDepth could not be represented as a long long: \(depth)")
    }
    return Int(exactly: depth) ?? .max
  }

  // MARK: - $unionWith, $facet

  func union(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let (name, stages) = try context.readOptions(
      value.text == nil ? value : ["coll": value], of: "$unionWith"
    ) { (options) throws(EngineError) in
      (try options.string("coll"), try options.array("pipeline") ?? [])
    }
    if name == nil { try checkHasDocuments(stages, "$unionWith") }
    try check(stages)
    let namespace = try name.map(joined)
    return { [self] (next) throws(EngineError) in
      AppendingStage(next) { (next) throws(EngineError) in
        for document in try run(stages, over: namespace) where try !next.take(document) { return }
      }
    }
  }

  func facets(_ value: BSONValue) throws(EngineError) -> StageFactory {
    guard let document = value.document, !document.isEmpty else {
      throw .server(40169, "the $facet specification must be a non-empty object")
    }
    var parts: [(name: String, stages: [BSONValue])] = []
    for (name, value) in document {
      guard let stages = value.array else {
        throw .server(
          40170, "arguments to $facet must be arrays, \(name) is type \(value.type.name)")
      }
      if name.hasPrefix("$") || name.contains(".") {
        throw .server(16410, "FieldPath field names may not start with '$' or contain '.'.")
      }
      for stage in stages {
        guard let word = stage.document?.firstName else {
          throw .server(40171, "elements of arrays in $facet spec must be non-empty objects")
        }
        if (["$facet", "$out", "$merge"] + Self.sourceNames).contains(word) {
          throw .server(40600, "\(word) is not allowed to be used within a $facet stage")
        }
      }
      _ = try build(stages, into: ResultList())
      parts.append((name, stages))
    }
    return { [self] (next) throws(EngineError) in
      CollectingStage(context, next) { [self] (documents, next) throws(EngineError) in
        var result = BSONDocument()
        for (name, stages) in parts {
          let results = ResultList()
          let first = try context.parsingStoredDefinition { () throws(EngineError) in
            try build(stages, into: results)
          }
          let found = try DocumentStream(ListProducer(documents), first, results).all()
          try context.check(.facet, sizeBytes: found.reduce(result.sizeBytes) { $0 + $1.sizeBytes })
          let value = BSONValue.array(found.map { .document($0) })
          try context.admit(value)
          result.append(name, value)
          try ValueLimits.check(sizeBytes: result.sizeBytes)
        }
        _ = try next.take(result)
      }
    }
  }
}

/// A stage that passes all documents through and then emits more at the end.
private final class AppendingStage: Stage {
  private let next: any Stage
  private let body: (any Stage) throws(EngineError) -> Void
  private var wantsMore = true

  init(_ next: any Stage, _ body: @escaping (any Stage) throws(EngineError) -> Void) {
    self.next = next
    self.body = body
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    wantsMore = try next.take(document, metadata)
    return wantsMore
  }

  func finish() throws(EngineError) {
    if wantsMore { try body(next) }
    try next.finish()
  }
}
