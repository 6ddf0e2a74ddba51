import EngineAPI

/// **Source:** MongoDB 7.0 manual, "$geoNear (aggregation)".
extension PipelineParser {
  private struct GeoNearStage {
    var near: BSONValue?
    var distanceField: String?
    var locationField: String?
    var key: String?
    var isSpherical = false
    var minimum: Double?
    var maximum: Double?
    var multiplier = 1.0
    var query: BSONDocument?
  }

  private func readGeoNear(_ value: BSONValue) throws(EngineError) -> GeoNearStage {
    try Options.read(value: value, of: "$geoNear", errors: .custom(wrongType: .typeMismatch)) {
      (options) throws(EngineError) in
      for name in ["num", "limit", "start"] where options.has(name) {
        throw .server(
          name == "num" ? 50857 : name == "limit" ? 50858 : 50856,
          "$geoNear no longer supports the '\(name)' parameter. Use a $limit stage instead.")
      }
      if options.has("collation") {
        try context.refuseUnlessStored(
          .server(
            40227, "$geoNear does not accept the 'collation' parameter.",
            hint: "Specify a collation for the entire aggregation command."))
      }
      let stage = GeoNearStage(
        near: options.value("near"),
        distanceField: try options.string("distanceField", wrongType: 16606),
        locationField: try options.string("includeLocs", wrongType: 16607),
        key: try options.string("key"), isSpherical: options.value("spherical")?.isTrue ?? false,
        minimum: try options.double("minDistance"), maximum: try options.double("maxDistance"),
        multiplier: try options.double("distanceMultiplier") ?? 1,
        query: try options.document("query"))
      // MongoDB 7.0 accepts unknown fields in this stage.
      _ = options.remainder()
      return stage
    }
  }

  /// The documents of a `$geoNear` stage.
  func geoNear(_ value: BSONValue) throws(EngineError) -> any DocumentProducer {
    let stage = try readGeoNear(value)
    guard let near = stage.near else {
      throw .server(5_860_400, "$geoNear requires a 'near' argument")
    }
    guard let distanceField = stage.distanceField else {
      throw .server(16606, "$geoNear requires a 'distanceField' option as a String")
    }
    guard let point = try expressions.parse(near).evaluate(scope),
      point.array != nil || point.document != nil
    else {
      throw .server(
        5_860_401,
        "$geoNear requires near argument to be a GeoJSON object or a legacy point(array)")
    }
    guard stage.multiplier >= 0 else {
      throw .server(.badValue, "distanceMultiplier must be nonnegative")
    }
    guard stage.key != "" else {
      throw .server(.badValue, "$geoNear parameter 'key' cannot be the empty string")
    }
    var query = try NearQuery(around: point, isSphere: stage.isSpherical)
    try query.bound(minimum: stage.minimum, maximum: stage.maximum)
    let test = try stage.query.map { (filter) throws(EngineError) in try match(.document(filter)) }
    guard let collection = context.catalog.collection(namespace) else { return ListProducer([]) }
    if let key = stage.key { query.path = key } else { query.path = try geoField(of: collection) }
    let producer = try NearProducer(query, collection, context, test, ExecutionCounts())
    producer.transform = { [context] (document, match) throws(EngineError) in
      try context.spend(bytes: document.sizeBytes)
      let result = try Unwinding.set(
        distanceField, .double(match.distance * stage.multiplier), in: document)
      guard let name = stage.locationField else { return result }
      return try Unwinding.set(name, match.location, in: result)
    }
    return producer
  }

  /// The field of the only `2d` index or, without one, of the only `2dsphere` index.
  private func geoField(of collection: Collection) throws(EngineError) -> String {
    for (kind, name) in [(IndexDefinition.Kind.plane, "2d"), (.sphere, "2dsphere")] {
      let fields = collection.indexes.flatMap(\.definition.fields).filter { $0.kind == kind }
      guard fields.count <= 1 else {
        throw .server(
          .indexNotFound,
          "There is more than one \(name) index on \(collection.name); unsure which to use for"
            + " $geoNear", hint: "Name the field with the option 'key'.")
      }
      if let field = fields.first { return field.path }
    }
    throw .server(.indexNotFound, "$geoNear requires a 2d or 2dsphere index, but none were found")
  }
}
