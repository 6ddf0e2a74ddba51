import EngineAPI

/// Stages that look at other collections, or at the same documents several times.
extension PipelineParser {
  /// A collection of the same database.
  private func other(_ value: BSONValue?, _ name: String) throws(EngineError) -> Namespace {
    if let document = value?.document, let database = document["db"]?.text,
      let collection = document["coll"]?.text
    {
      return Namespace(database: database, collection: collection)
    }
    guard let text = value?.text else {
      throw .server(
        .failedToParse,
        "\(name) argument 'from' must be a string, is type "
          + ExpressionLibrary.typeName(value))
    }
    return Namespace(database: context.database, collection: text)
  }

  /// The variables that this pipeline sees, with their values.
  private var outerVariables: [(name: String, value: BSONValue?)] {
    expressions.variables.sorted { $0.value < $1.value }.map { ($0.key, scope.variable($0.value)) }
  }

  /// Runs a pipeline over another collection.
  /// - Parameter lets: variables that it sees besides this one's, with their values.
  func run(
    _ stages: [BSONValue], over namespace: Namespace?,
    lets: [(name: String, value: BSONValue?)] = []
  ) throws(EngineError) -> [BSONDocument] {
    let inner = PipelineParser(
      context, variables(lets), writer: nil, namespace ?? self.namespace)
    return try inner.stream(stages, nil).all()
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

  /// - Parameter shape: what the stages behind it want.
  func lookup(_ value: BSONValue, _ shape: MatchShape = MatchShape()) throws(EngineError) -> Maker {
    guard let document = value.document else {
      throw .server(.failedToParse, "the $lookup specification must be an Object")
    }
    try Self.checkLookup(document)
    guard let target = document["as"]?.text else {
      throw .server(.failedToParse, "must specify 'as' field for a $lookup")
    }
    _ = try FieldPath(target)
    let stages = document["pipeline"]?.array
    let namespace =
      document["from"] == nil && stages != nil ? nil : try other(document["from"], "$lookup")
    var lets: [(name: String, value: Expression)] = []
    for (name, value) in document["let"]?.document ?? [:] {
      try ExpressionParser.checkName(name)
      lets.append((name, try expressions.parse(value)))
    }
    let join = try document["localField"]?.text.map { (local) throws(EngineError) in
      try Join(
        self, from: namespace ?? self.namespace, local: local,
        foreign: document["foreignField"]?.text ?? "")
    }
    if let stages { _ = try build(checkOnly: stages, lets.map(\.name)) }
    let field = target.contains(".") ? nil : FieldName(target)
    return { [self] (next) throws(EngineError) in
      // What depends on no document is worked out once.
      var fixed: [BSONDocument]?
      return MapStage(next) { [self] (document, _, next) throws(EngineError) in
        guard let stages, !stages.isEmpty || join == nil else {
          guard let join else { return true }
          if let field {
            return try join.attach(to: document, as: field, shape) { (found) throws(EngineError) in
              try next.take(found, DocumentMetadata())
            }
          }
          let found = try join.matches(document).map { BSONValue.document($0) }
          return try next.take(
            Unwinding.set(target, .array(found), in: BSONDocument(copying: document)))
        }
        let found: [BSONDocument]
        if let known = fixed {
          found = known
        } else {
          scope.enter(document)
          var values: [(name: String, value: BSONValue?)] = []
          for (name, value) in lets { values.append((name, try value.evaluate(scope))) }
          if let join {
            found = try run(stages, over: try join.matches(document), lets: values)
          } else {
            found = try run(stages, over: namespace, lets: values)
            if values.isEmpty { fixed = found }
          }
        }
        return try next.take(
          Unwinding.set(
            target, .array(found.map { .document($0) }), in: BSONDocument(copying: document)))
      }
    }
  }

  private static func checkLookup(_ document: BSONDocument) throws(EngineError) {
    let known = ["from", "as", "localField", "foreignField", "let", "pipeline"]
    for name in document.names where !known.contains(name) {
      throw .server(.failedToParse, "unknown argument to $lookup: \(name)")
    }
    let (local, foreign) = (document["localField"] != nil, document["foreignField"] != nil)
    guard document["pipeline"]?.array != nil || local && foreign else {
      throw .server(
        .failedToParse,
        "$lookup requires either 'pipeline' or both 'localField' and 'foreignField' to be specified"
      )
    }
    guard local == foreign else {
      throw .server(
        .failedToParse,
        "$lookup with 'pipeline' may not specify 'localField' without 'foreignField', or the other"
          + " way round")
    }
  }

  /// Runs a pipeline over documents that are there.
  private func run(
    _ stages: [BSONValue], over documents: [BSONDocument],
    lets: [(name: String, value: BSONValue?)]
  ) throws(EngineError) -> [BSONDocument] {
    let results = ResultList()
    let inner = PipelineParser(context, variables(lets), writer: nil, namespace)
    let first = try inner.build(stages, into: results)
    return try DocumentStream(ListProducer(documents), first, results).all()
  }

  /// Finds mistakes in a pipeline that runs later, if at all.
  private func build(checkOnly stages: [BSONValue], _ names: [String]) throws(EngineError)
    -> any Stage
  {
    let inner = PipelineParser(
      context, variables(names.map { ($0, nil) }), writer: nil, namespace)
    let first = stages.first?.document?.names.first
    let isSource = first == "$documents" || first == "$geoNear"
    return try inner.build(isSource ? Array(stages.dropFirst()) : stages, into: ResultList())
  }

  // MARK: - $graphLookup

  func graphLookup(_ value: BSONValue) throws(EngineError) -> Maker {
    let fields = try SpecialExpressions.fields(
      value, "$graphLookup",
      required: ["from", "as", "startWith", "connectFromField", "connectToField"],
      optional: ["maxDepth", "depthField", "restrictSearchWithMatch"])
    guard let target = fields["as"]?.text, let from = fields["connectFromField"]?.text,
      let to = fields["connectToField"]?.text
    else { throw .server(40103, "expected string as argument for 'as' and the connected fields") }
    let start = try expressions.parse(fields["startWith"] ?? .null)
    let depthField = fields["depthField"]?.text
    var depthMax = Int.max
    if let value = fields["maxDepth"] {
      guard let depth = value.integer, depth >= 0 else {
        throw .server(40101, "maxDepth requires a nonnegative argument")
      }
      depthMax = depth
    }
    let restriction = try fields["restrictSearchWithMatch"].map { (value) throws(EngineError) in
      try match(value)
    }
    let join = try Join(
      self, from: try other(fields["from"], "$graphLookup"), local: from, foreign: to)
    let fromPath = try FieldPath(from)
    let (context, scope) = (context, scope)
    return { (next) throws(EngineError) in
      MapStage(next) { (document, _, next) throws(EngineError) in
        scope.enter(document)
        let first = try start.evaluate(scope) ?? .null
        var frontier = first.array ?? [first]
        var (visited, found) = (ValueSet(), [BSONValue]())
        var (seen, depth) = (ValueSet(), 0)
        while !frontier.isEmpty, depth <= depthMax {
          var reached: [BSONValue] = []
          for value in frontier where visited.insert(value) {
            for match in try join.matches(value: value) {
              if let restriction,
                try !match.withView({ (view) throws(EngineError) in
                  try restriction(view.start)
                })
              {
                continue
              }
              guard seen.insert(match["_id"] ?? .document(match)) else { continue }
              try context.poll(taking: match.sizeBytes)
              let next = match.withView { fromPath.value(in: $0.start) }
              reached += next?.array ?? next.map { [$0] } ?? []
              found.append(
                .document(depthField.map { match.setting($0, .int64(Int64(depth))) } ?? match))
            }
          }
          frontier = reached
          depth += 1
        }
        return try next.take(
          Unwinding.set(target, .array(found), in: BSONDocument(copying: document)))
      }
    }
  }

  // MARK: - $unionWith, $facet

  func union(_ value: BSONValue) throws(EngineError) -> Maker {
    let fields =
      value.text != nil
      ? ["coll": value]
      : try SpecialExpressions.fields(
        value, "$unionWith", required: [], optional: ["coll", "pipeline"])
    let stages = fields["pipeline"]?.array ?? []
    guard fields["coll"] != nil || !stages.isEmpty else {
      throw .server(.failedToParse, "$unionWith needs a 'coll' or a 'pipeline'")
    }
    if fields["coll"] == nil, stages.first?.document?["$documents"] == nil {
      throw .server(
        .failedToParse,
        "$unionWith stage without explicit collection must have a pipeline with"
          + " $documents as first stage")
    }
    let namespace = try fields["coll"].map { (value) throws(EngineError) in
      try other(value, "$unionWith")
    }
    return { [self] (next) throws(EngineError) in
      AppendingStage(next) { (next) throws(EngineError) in
        for document in try run(stages, over: namespace) where try !next.take(document) { return }
      }
    }
  }

  func facets(_ value: BSONValue) throws(EngineError) -> Maker {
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
        let word = stage.document?.names.first ?? ""
        if [
          "$facet", "$out", "$merge", "$geoNear", "$indexStats", "$collStats", "$changeStream",
          "$documents",
        ].contains(word) {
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
          let found = try DocumentStream(
            ListProducer(documents), try build(stages, into: results), results
          ).all()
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

/// Hands everything on, and something more at the end.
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
