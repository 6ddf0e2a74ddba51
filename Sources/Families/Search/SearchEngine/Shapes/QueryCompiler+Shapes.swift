import EngineAPI
import Geo

extension QueryCompiler {
  /// Compiles `geo_shape`, which matches shapes and points by their spatial relation to a query
  /// shape.
  ///
  /// Shapes are not indexed. Each query parses them from `_source`, which is adequate for a few
  /// thousand documents.
  func geoShape(_ outer: Options, _ boost: Float) throws(SearchError) -> Plan {
    let ignoresUnmapped = try outer.flag("ignore_unmapped") ?? false
    let (name, json) = try Self.field(in: outer, "geo_shape")
    let (shape, relation) = try Options.read(json, of: .query("geo_shape")) {
      (options) throws(SearchError) in
      // The strategies belong to prefix trees. Elasticsearch ignores them for other fields too.
      _ = try options.choice("strategy", ["recursive", "term"])
      let relations = ["intersects", "disjoint", "within", "contains"]
      return (try queryShape(options), try options.choice("relation", relations) ?? "intersects")
    }
    guard let field = mapping.field(name) else {
      if ignoresUnmapped { return .nothing }
      throw queryError(.illegalArgument("failed to find type for field [\(name)]"))
    }
    guard field.type == .geoShape || field.type == .geoPoint else {
      throw queryError(
        .illegalArgument(
          "Field [\(field.name)] is of unsupported type [\(field.type.rawValue)] for "
            + "[geo_shape] query"))
    }
    let (path, budget) = (mapping.sourcePath(of: field), context.budget)
    return filter(boost) { (reader) throws(SearchError) in
      guard let index = reader.segment.fields[field.name] else { return [] }
      var checkedCount = 0
      return try index.documents.typedFilter { (document) throws(SearchError) in
        if checkedCount % 256 == 0 { try PlanRunner.poll(budget) }
        checkedCount += 1
        let own = Self.shapes(of: document, field, index, reader.segment, path)
        switch relation {
        case "disjoint": return !own.contains { $0.intersects(shape) }
        case "within": return !own.isEmpty && own.allSatisfy { $0.isWithin(shape) }
        case "contains": return own.contains { shape.isWithin($0) }
        default: return own.contains { $0.intersects(shape) }
        }
      }
    }
  }

  /// Returns the query shape: an inline `shape`, or an `indexed_shape` stored in a document.
  private func queryShape(_ options: Options) throws(SearchError) -> GeoShape {
    if let json = options.json("shape") { return try GeoShape(json) }
    let json = try options.nested("indexed_shape", of: .query("geo_shape")) {
      (options) throws(SearchError) in
      try options.hint(.text, "type")
      let (id, name) = (try options.requiredText("id"), try options.text("index") ?? "shapes")
      let source = try context.source(of: id, in: name, routing: try options.text("routing"))
      guard let json = source?.value(at: try options.text("path") ?? "shape") else {
        throw .illegalArgument("Shape with ID [\(id)] not found")
      }
      return json
    }
    guard let json else { throw .illegalArgument("either shape or indexedShapeId is required") }
    return try GeoShape(json)
  }

  func geoDistance(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    // Like Elasticsearch, always use the great-circle distance, regardless of `distance_type`.
    _ = try options.choice("distance_type", ["arc", "plane"])
    guard let text = try options.text("distance") else {
      throw .parsing("geo_distance requires 'distance' to be specified")
    }
    let unit = try options.text("unit") ?? ""
    guard let radius = Distance.meters(Double(text) == nil ? text : text + unit), radius > 0 else {
      throw .illegalArgument("distance must be a length greater than zero, but was [\(text)]")
    }
    return try points("geo_distance", options, boost) { (json, coerces) throws(SearchError) in
      guard let center = GeoPoint(json, normalizes: coerces) else {
        throw .parsing(
          "failed to parse [geo_distance] query: [\(json.serialized())] is not a point")
      }
      return { $0.distance(to: center) <= radius }
    }
  }

  func geoBox(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    _ = try options.choice("type", ["memory", "indexed"])
    return try points("geo_bounding_box", options, boost) { (json, coerces) throws(SearchError) in
      try GeoBox(json, normalizes: coerces).contains
    }
  }

  private func points(
    _ kind: String, _ options: Options, _ boost: Float,
    _ region: (JSON, _ coerces: Bool) throws(SearchError) -> (GeoPoint) -> Bool
  ) throws(SearchError) -> Plan {
    let coerces = try options.coercesCoordinates()
    let ignoresUnmapped = try options.flag("ignore_unmapped") ?? false
    let (name, json) = try Self.field(in: options, kind)
    let isInside = try region(json, coerces)
    guard let field = mapping.field(name) else {
      if ignoresUnmapped { return .nothing }
      throw shardError("failed to find geo field [\(name)]")
    }
    guard field.type == .geoPoint else {
      throw shardError("field [\(name)] is not a geo_point field")
    }
    return filter(boost) { reader in
      guard let index = reader.segment.fields[field.name] else { return [] }
      return index.documents.filter { document in
        index.numbers?[document].contains { isInside(GeoPoint(stored: $0)) } ?? false
      }
    }
  }

  private static func shapes(
    of document: UInt32, _ field: Field, _ index: FieldIndex, _ segment: Segment, _ path: [String]
  ) -> [GeoShape] {
    if field.type == .geoPoint {
      return (index.numbers?[document] ?? []).compactMap { stored in
        let point = GeoPoint(stored: stored)
        return try? GeoShape(
          ["type": "point", "coordinates": [.double(point.longitude), .double(point.latitude)]])
      }
    }
    guard let stored = segment.stored[Int(segment.roots[Int(document)])],
      let source = try? JSON(parsing: stored.source)
    else { return [] }
    return HitWriter.values(source, path[...]).compactMap { try? GeoShape($0) }
  }
}
